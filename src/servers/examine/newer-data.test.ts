import { expect, test } from 'vitest';
import { aheadWords } from './newer-data.js';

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
