// The model must allow every recorded outcome, and the recordings must match the documented facts.

import { describe, expect, test } from 'vitest';
import { describeVerdict } from './judge.js';
import { knownDifferences } from './known-differences.js';
import { modelOutcome } from './model/model-outcome.js';
import { compareOutcomes, type ModelMoment, wasSplit, wroteInVain } from './outcome.js';
import { readRecording, recordedVersions } from './recorded.js';
import { describeEvent, type Scenario } from './scenarios/scenario.js';
import { scenarios } from './scenarios/scenarios.js';

/** Minimum share of exact predictions. Below it, the model would accept almost anything. */
const minExact = 0.8;

const versions = recordedVersions.map((version) => [version.exact, version] as const);

describe.each(versions)('recorded of ZooKeeper %s', async (version, { family }) => {
  const recording = await readRecording(version);
  const runs = scenarios.flatMap((scenario) =>
    (recording[scenario.name] ?? []).map((outcome) => ({
      scenario,
      outcome,
      model: modelOutcome(scenario, family, outcome.moments),
    })),
  );

  test('contains only scenarios that exist, unchanged', () => {
    const names = new Set(scenarios.map(({ name }) => name));
    expect(Object.keys(recording).filter((name) => !names.has(name))).toEqual([]);
    for (const { scenario, outcome } of runs) {
      expect(outcome.moments.map(({ after }) => after)).toEqual(groupsOf(scenario));
    }
  });

  test('the model allows every outcome, except for known differences', () => {
    const contradictions = runs.flatMap(({ scenario, outcome, model }) =>
      compareOutcomes(outcome, model)
        .filter(({ kind }) => kind === 'contradiction')
        .map(({ text }) => `${scenario.name}: ${text}`),
    );
    const known = knownDifferences
      .filter((difference) => difference.version === version)
      .flatMap(({ scenario, texts }) => texts.map((text) => `${scenario}: ${text}`));
    expect(contradictions).toEqual(known);
  });

  test('the model predicts the serving members exactly in most cases', () => {
    const moments = runs.flatMap(({ model }) => model.moments);
    expect(moments.filter(isExact).length).toBeGreaterThanOrEqual(moments.length * minExact);
  });

  test('no split and no lost write where the facts exclude them', () => {
    const safe =
      /^(matrix|leader-replaced|three|runbook|replace|staying-hold-back|shifting-shift-hold|seeded|shrink-full-stop$)/;
    const bad = runs
      .filter(({ scenario, outcome }) => {
        return safe.test(scenario.name) && (wasSplit(outcome.end) || wroteInVain(outcome.end));
      })
      .map(({ scenario, outcome }) => `${scenario.name}: ${describeVerdict(outcome.end)}`);
    expect(bad).toEqual([]);
  });

  test("the runbook's own expansion loses writes in every run", () => {
    const outcomes = runs.filter(({ scenario }) => scenario.name === 'shifting-followers-first');
    for (const { outcome } of outcomes) expect(describeVerdict(outcome.end)).toMatch(/writes lost$/);
  });
});

test('every scenario has a unique name', () => {
  expect(new Set(scenarios.map(({ name }) => name)).size).toBe(scenarios.length);
});

function isExact({ mustServe, mayServe }: ModelMoment): boolean {
  return mustServe.join() === mayServe.join();
}

function groupsOf(scenario: Scenario): readonly string[] {
  return scenario.events
    .map((event) => describeEvent(event))
    .join(' + ')
    .split(/ \+ settle(?: \+ |$)/)
    .slice(0, -1);
}
