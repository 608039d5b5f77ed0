import { expect, test } from 'vitest';
import { aheadWords, otherHistoryWords } from './newer-data.js';

const leader = { address: 'zk1', mode: 'leader', epoch: 2, zxid: '0x200000005', nodeCount: 5 } as const;

test.each([
  ['a higher currentEpoch', 3, '0x100000009', true],
  ['a later transaction', 2, '0x200000006', true],
  ['the state of the leader', 2, '0x200000005', false],
  ['transactions of an earlier leader that no quorum had', 1, '0x100000099', false],
])('a disk with %s', (_, epoch, zxid, isAhead) => {
  const disk = { kind: 'data', host: 'zk3', epoch, last: { zxid, foundIn: 'log', at: 0 }, bytes: 1 } as const;
  expect(aheadWords(disk, leader) !== null).toBe(isAhead);
  expect(aheadWords(disk, { ...leader, mode: 'follower' })).toBeNull();
});

test.each([
  ['has begun anew', { zxid: 0x100000001n, at: 9000 }, true],
  ['has the same beginning, and its clock was set back', { zxid: 0x100000001n, at: 7000 }, false],
  ['has an older log', { zxid: 0x100000002n, at: 1000 }, false],
  ['has only later logs', { zxid: 0x100000010n, at: 9000 }, false],
])('a leader that %s', (_, first, isOther) => {
  const disk = {
    last: { zxid: '0x100000009', foundIn: 'log', at: 5000 },
    oldest: { zxid: 0x100000001n, at: 7000 },
  } as const;
  expect(otherHistoryWords(disk, 'zk1', first) !== null).toBe(isOther);
});
