// Recordings of real servers must contradict a model with a broken rule.
// @module-tag long

import { afterEach, expect, test, vi } from 'vitest';
import type { ZooKeeperFamily } from '../../../src/model/family.js';
import type { CompiledSchedule } from '../../../src/proof/zookeeper/compiled-schedule.js';
import type { Topology, View } from '../../../src/proof/zookeeper/topology.js';
import { contradictionsOf } from './judge.js';
import { readRecording, recordedVersions } from './recorded.js';
import type { Scenario } from './scenarios/scenario.js';
import { scenarios } from './scenarios/scenarios.js';

const mutation = vi.hoisted(() => ({ ofView: (view: View): View => view, seedsAreEmpty: false }));

vi.mock(import('../../../src/proof/zookeeper/topology.js'), async (original) => {
  const actual = await original();
  return {
    ...actual,
    topologyOf: (transition): Topology => {
      const topology = actual.topologyOf(transition);
      const { from, to } = topology.views;
      return { ...topology, views: { from: mutation.ofView(from), to: mutation.ofView(to) } };
    },
  };
});

vi.mock(import('../../../src/proof/zookeeper/compiled-schedule.js'), async (original) => {
  const actual = await original();
  return {
    ...actual,
    compileSchedule: (script): CompiledSchedule => {
      const compiled = actual.compileSchedule(script);
      return mutation.seedsAreEmpty ? { ...compiled, seeded: 0 } : compiled;
    },
  };
});

afterEach(() => {
  mutation.ofView = (view) => view;
  mutation.seedsAreEmpty = false;
});

const all = (1 << 14) - 1;
const allServers = { from: all, to: all };
const rows = Array.from({ length: 14 }, () => all);
const fromEverybody = { from: rows, to: rows };

const oneLess = (view: View): View => ({ ...view, quorum: Math.max(1, view.quorum - 1) });
const oneMore = (view: View): View => ({ ...view, quorum: view.quorum + 1 });
const hearing = (view: View): View => ({ ...view, hears: fromEverybody, reaches: fromEverybody });
const finding = (view: View): View => ({ ...view, finds: allServers });
const knowing = (view: View): View => ({ ...view, knows: allServers });

test.each([
  ['a quorum is one less', '3.4.8', 'staying-hold-back-leader-first', oneLess],
  ['a quorum is one less', '3.8.0', 'shifting-old-ones-first', oneLess],
  ['a quorum is one more', '3.4.8', 'staying-hold-back', oneMore],
  ['a quorum is one more', '3.8.0', 'shifting-full-stop', oneMore],
  ['all servers hear each other', '3.4.8', 'matrix-id1-leader2', hearing],
  ['all servers find every leader', '3.4.8', 'runbook-shift-order-leader-renumbered', finding],
  ['all servers find every leader', '3.8.0', 'shifting-old-ones-first', finding],
  ['every acknowledgement counts', '3.8.0', 'x1-acknowledged-by-new-members-only', knowing],
] as const)(
  'if in the model %s, the recordings on %s of %s contradict it',
  async (_, version, name, mutate) => {
    expect(await contradictions(version, name)).toEqual([]);
    mutation.ofView = mutate;
    expect(await contradictions(version, name)).not.toEqual([]);
  },
);

test.each([
  ['3.4.8', '3.5.4', 'x1-acknowledged-by-new-members-only'],
  ['3.4.8', '3.5.4', 'matrix-id2-leader4'],
  ['3.8.0', '3.4.13', 'three-id1'],
  ['3.8.0', '3.4.6', 'replace-leader-first'],
] as const)(
  'with %s taken for %s, the recordings of %s contradict the model',
  async (version, family, name) => {
    expect(await contradictions(version, name, { family })).not.toEqual([]);
  },
);

test('the recordings contradict the claim that an emptied disk still had its data', async () => {
  expect(await contradictions('3.8.0', 'e5b-two-empty-alone', { as: keepDisks })).not.toEqual([]);
});

test.each(recordedVersions)(
  'if in the model a seeded member starts empty, the recordings of $exact contradict it',
  async ({ exact }) => {
    expect(await contradictions(exact, 'seed-has-the-writes')).toEqual([]);
    mutation.seedsAreEmpty = true;
    expect(await contradictions(exact, 'seed-has-the-writes')).not.toEqual([]);
  },
);

test.each(recordedVersions)(
  'the recordings of $exact contradict the claim that a stopped seed has all later writes',
  async ({ exact }) => {
    expect(await contradictions(exact, 'seed-lacks-the-writes', { as: keepSeeding })).not.toEqual([]);
  },
);

function keepSeeding({ events, ...rest }: Scenario): Scenario {
  return { ...rest, events: events.filter((event) => event.kind !== 'stop' || event.server !== 'D') };
}

function keepDisks({ events, ...rest }: Scenario): Scenario {
  return { ...rest, events: events.filter(({ kind }) => kind !== 'wipe') };
}

/** Contradictions between the recorded runs and the model. `family` and `as` change what the model is told. */
async function contradictions(
  version: (typeof recordedVersions)[number]['exact'],
  name: string,
  other: { readonly family?: ZooKeeperFamily; readonly as?: (scenario: Scenario) => Scenario } = {},
): Promise<readonly string[]> {
  const scenario = scenarios.find((one) => one.name === name);
  const runs = (await readRecording(version))[name];
  const own = recordedVersions.find(({ exact }) => exact === version)?.family;
  if (scenario === undefined || runs === undefined || own === undefined)
    throw new Error(`${name} is recorded`);
  const told = other.as?.(scenario) ?? scenario;
  return runs.flatMap((run) => contradictionsOf(run, told, other.family ?? own));
}
