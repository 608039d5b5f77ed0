import { expect, test } from 'vitest';
import { type DiskFile, parseFileName } from '../../storage/disk/disk-files.js';
import { historyStart, rankedMembers } from './restore-window.js';

test.for([
  ['100000001-100000050', '100000020 100000040', 'empty-tree'],
  ['100000011-100000050 200000001-200000009', '100000010 100000040', '100000010'],
  ['100000015-100000050', '100000010 100000040', '100000040'],
  ['100000001-100000020 100000041-100000050', '100000010 100000040', '100000040'],
  ['100000001-100000020 200000001-200000009', '100000010 100000040', '100000040'],
  ['100000011-100000030 100000025-100000050', '100000010', '100000010'],
  ['100000015-100000050', '100000010', undefined],
] as const)('the logs %s with the snapshots %s lead back to %s', ([logs, snapshots, expected]) => {
  const start = historyStart(
    logs
      .split(' ')
      .map((range) => ({ first: BigInt(`0x${range.slice(0, 9)}`), last: BigInt(`0x${range.slice(10)}`) })),
    snapshots.split(' ').map((zxid) => parseFileName(`snapshot.${zxid}`) as DiskFile),
  );
  expect(start === 'empty-tree' ? start : start?.zxid.toString(16)).toBe(expected);
});

test.for<[readonly (number | null)[], string]>([
  [[60, 60, 60], '1,2,3'],
  [[50, 60, 70], '2,1,3'],
  [[1, 60, 70], '2,3,1'],
  [[1, 2, 70], '3,2,1'],
  [[null, 60, 70], '2,3,1'],
])('with histories of %j minutes, of which the last is the leader’s, the order is %s', ([minutes, order]) => {
  const candidates = minutes.map((age, index) => ({
    address: `${index + 1}`,
    isLeader: index === 2,
    isDoubted: false,
    reach: age === null ? null : { zxid: BigInt(100 - age), ageMs: age * 60_000 },
  }));
  expect(
    rankedMembers(candidates)
      .map(({ address }) => address)
      .join(),
  ).toBe(order);
});
