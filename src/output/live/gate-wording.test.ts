import { expect, test } from 'vitest';
import { gateLine, type ShownGate } from './gate-wording.js';

type Check = ShownGate['conditions'][number];

function check(code: string, state: Check['state'], seen: string): Check {
  return { code, label: code, state, seen, about: ['zk4'] };
}

const times = { waitedMs: 2100, limitMs: 120_000, heldMs: 0, holdMs: 0 };
const restarting = [check('synced-followers', 'wait', '1 of 2'), check('all-serving', 'wait', '2 of 3')];

test.each([
  [restarting, /^waiting for zk4 to serve \(2\.1 s of at most 2 min 00 s\)$/],
  [[...restarting, check('one-leader', 'wait', 'none')], /^waiting for the election of a leader \(/],
  [[...restarting, check('members-up', 'alarm', 'no connection to zk1')], /^alarm: no connection to zk1;/],
  [
    [...restarting, check('one-leader', 'wait', 'none'), check('members-up', 'wait', 'not known')],
    /^waiting for a connection to zk4 \(/,
  ],
  [[check('of-a-platform', 'wait', '2 of 3')], /^waiting for the check “of-a-platform”: 2 of 3 \(/],
  [[check('writes', 'pass', '')], /^all checks pass$/],
])('a gate names only the first cause of its wait: %#', (conditions, sentence) => {
  expect(gateLine({ ...times, conditions })).toMatch(sentence);
});

test('a gate that holds says for how long it still must', () => {
  expect(gateLine({ ...times, conditions: [], heldMs: 2000, holdMs: 6000 })).toContain('another 4.0 s');
});
