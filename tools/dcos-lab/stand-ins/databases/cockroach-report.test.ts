import { expect, test } from 'vitest';
import { nodesDocument, rangeState, statusRows } from './cockroach-report.js';
import type { DatabaseMember } from './zookeeper-members.js';

function member(id: number, changes: Partial<DatabaseMember> = {}): DatabaseMember {
  return {
    id,
    address: `10.0.0.${id}`,
    joinedAtMs: 0,
    state: 'live',
    membership: 'member',
    ...changes,
  };
}

const at = { nowMs: 100_000, fillMs: 60_000 };
const three = [member(1), member(2), member(3)];

test('ranges lack a copy while a member is dead, and while its replacement copies data', () => {
  expect(rangeState(three, 3, at)).toEqual({ ranges: 20, underreplicated: 0, unavailable: 0 });
  const dead = [member(1), member(2), member(3, { state: 'dead' })];
  expect(rangeState(dead, 3, at)).toMatchObject({ underreplicated: 20, unavailable: 0 });
  const joining = member(4, { joinedAtMs: 90_000 });
  expect(rangeState([...dead, joining], 3, at).underreplicated).toBe(20);
  expect(rangeState([...dead, { ...joining, joinedAtMs: 1 }], 3, at).underreplicated).toBe(0);
  expect(rangeState([member(1), member(2, { state: 'dead' })], 3, at).unavailable).toBe(20);
});

test('decommissioned members are visible only with an option', () => {
  const members = [...three, member(4, { membership: 'left', state: 'dead' })];
  const state = rangeState(members, 3, at);
  const plain = statusRows(members, state, { ranges: true, decommission: false }, 'v2.0.7');
  expect(plain).toHaveLength(4);
  expect(plain[1]?.slice(-2)).toEqual(['0', '0']);
  const all = statusRows(members, state, { ranges: false, decommission: true }, 'v2.0.7');
  expect(all.at(-1)).toEqual(expect.arrayContaining(['4', '10.0.0.4:26257', 'false', '0', 'true']));
});

test('the API counts each range once', () => {
  const members = [member(1, { state: 'dead', membership: 'left' }), member(2), member(3)];
  const document = JSON.stringify(nodesDocument(members, rangeState(members, 3, at)));
  expect(document.match(/"ranges.underreplicated":20/g)).toHaveLength(1);
});
