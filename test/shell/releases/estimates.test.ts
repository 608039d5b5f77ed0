// The releases of 0.1.0 left out the wait for Exhibitor. Their plans still run, with the corrected times.

import { expect, test } from 'vitest';
import { parsePlanFile } from '../../../src/operations/planning/plan-file.js';
import { planToRun } from '../../../src/operations/planning/plan-to-run.js';
import type { Plan } from '../../../src/planner/plan.js';
import { firstVersionReleases, samplePath } from './samples.js';

/** What `apply` runs for a plan file, and the rules of its findings about the file. */
function toRun(stored: Plan) {
  const rules: string[] = [];
  const emit = (event: { kind: string; finding?: { rule: string } }) => {
    if (event.finding !== undefined) rules.push(event.finding.rule);
  };
  return {
    plan: planToRun({ emit } as unknown as Parameters<typeof planToRun>[0], 'plan.json', stored),
    rules,
  };
}

const samples = firstVersionReleases.flatMap((release) =>
  ['replace-dcos.json', 'outage.json'].map((name) => [release, name] as const),
);

test.each(samples)('%s %s gets the real times, and a warning', async (release, name) => {
  const stored = await parsePlanFile(samplePath(release, 'plans', name));
  const { plan, rules } = toRun(stored);
  expect(plan.stages).toEqual(stored.stages);
  expect(plan.expected.unavailableMs).toBeGreaterThan(stored.expected.unavailableMs);
  expect(plan.expected.ifStartRefused?.unavailableMs).toBeGreaterThanOrEqual(35_000);
  expect(rules).toEqual(['wrong-prediction']);
});
