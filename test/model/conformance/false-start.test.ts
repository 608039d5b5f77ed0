// A new member wins the election after a leader that never served (ZOOKEEPER-4685). The outcomes are constructed:
// the race is rare, and no run with it is recorded.

import { expect, test } from 'vitest';
import { contradictionsOf } from './judge.js';
import type { RealMoment, RealOutcome } from './outcome.js';
import { members, steps, type Scenario } from './scenarios/scenario.js';

const scenario: Scenario = {
  name: 'false-start',
  about: 'one member with data and one without are an exact quorum',
  from: members('1:A 2:B 3:C'),
  to: members('1:A 2:B 3:D'),
  leader: 2,
  events: steps('stop C', 'stop A + stop B', 'update B + install D'),
};

function moment(after: string, serving: string, leaders: string): RealMoment {
  return {
    after,
    serving: serving.split(''),
    leaders: leaders.split(''),
    observing: [],
    silent: [],
    asleep: [],
    restless: false,
  };
}

const outcome: RealOutcome = {
  moments: [
    moment('stop C', 'AB', 'B'),
    moment('stop A + stop B', '', ''),
    moment('update B + install D', 'BD', 'D'),
  ],
  end: { acknowledged: 100, collisions: 0, superseded: 0, twoLeadersMs: 0, lost: {}, differing: {} },
  tookMs: 0,
};

test('from 3.5 on, the new member can lead without a fault', () => {
  expect(contradictionsOf(outcome, scenario, '3.5.4')).toEqual([]);
});

test.each(['3.4.6', '3.4.13'] as const)("in the family %s it can't", (family) => {
  expect(contradictionsOf(outcome, scenario, family)).toEqual([
    "after 'update B + install D' D led, and can't",
  ]);
});

test('it has every write then', () => {
  const lossy = { ...outcome, end: { ...outcome.end, lost: { D: 1 } } };
  expect(contradictionsOf(lossy, scenario, '3.5.4')).toEqual([
    'acknowledged writes were lost, which the model excludes',
  ]);
});

test("it can't take over from a leader that serves", () => {
  const joining = { ...scenario, events: steps('stop C', 'install D') };
  const moments = [moment('stop C', 'AB', 'B'), moment('install D', 'ABD', 'D')];
  expect(contradictionsOf({ ...outcome, moments }, joining, '3.5.4')).toEqual([
    "after 'install D' D led, and can't",
  ]);
});
