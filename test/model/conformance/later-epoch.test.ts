// After a split, the members of the side with the later epoch refuse the other leader. The outcome is too rare for
// `recorded/`, whose runs are replaced.

import { expect, test } from 'vitest';
import { invariant } from '../../../src/model/invariant.js';
import { contradictionsOf } from './judge.js';
import type { RealMoment, RealOutcome } from './outcome.js';
import { scenarios } from './scenarios/scenarios.js';

/**
 * A run on 3.8.0, on an overloaded machine, in which B was cut off just before the crash.
 * C was elected for epoch 2, but needed more than `syncLimit` to start. B left it
 * ("Read timed out"), and elected it again. After their updates, both logged "Leaders epoch, 2 is less than accepted epoch, 3".
 */
const recorded: RealOutcome = {
  moments: [
    moment('install D', 'ABCD', 'C'),
    moment('install E', 'ABCDE', 'C'),
    moment('update A', 'ABCDE', 'C'),
    moment('crash C + start C', 'ABCDE', 'CE', { epochs: { C: 3, E: 2 } }),
    moment('update B', 'ADE', 'E', { asleep: ['B', 'C'] }),
    moment('update C', 'ADE', 'E', { asleep: ['B'] }),
  ],
  end: {
    acknowledged: 4223,
    collisions: 0,
    superseded: 2631,
    twoLeadersMs: 3273,
    lost: { A: 3, D: 3, E: 3 },
    differing: { A: 0, D: 0, E: 0 },
  },
  tookMs: 417_649,
};

test('B and C stay outside if C has led a later epoch than E', () => {
  expect(contradictions(recorded.moments)).toEqual([]);
});

test.each([
  ['the same epoch', { C: 2, E: 2 }],
  ['an earlier epoch', { C: 2, E: 3 }],
  ['an epoch that was not recorded', undefined],
])('they must join if C has led %s', (_, epochs) => {
  const awake = recorded.moments.map((one) => ({ ...one, epochs: one.epochs && epochs, asleep: [] }));
  expect(contradictions(awake)).toEqual([
    "after 'update B' B must serve, and did not",
    "after 'update C' B must serve, and did not",
    "after 'update C' C must serve, and did not",
  ]);
});

test('the later epoch alone explains the run, without a server that is asleep', () => {
  expect(contradictions(recorded.moments.map((one) => ({ ...one, asleep: [] })))).toEqual([]);
});

test("B can't join E after that epoch", () => {
  const joined = recorded.moments.with(4, moment('update B', 'ABDE', 'E'));
  expect(contradictions(joined)).toContain("after 'update B' B served, and can't");
});

function contradictions(moments: readonly RealMoment[]): readonly string[] {
  const scenario = scenarios.find(({ name }) => name === 'x5-followers-first-leader-crashes');
  invariant(scenario !== undefined, 'the scenario of the run exists');
  return contradictionsOf({ ...recorded, moments }, scenario, '3.5.4');
}

function moment(after: string, serving: string, leaders: string, rest: Partial<RealMoment> = {}): RealMoment {
  const usual = { observing: [], silent: [], asleep: [], restless: false };
  return { after, serving: serving.split(''), leaders: leaders.split(''), ...usual, ...rest };
}
