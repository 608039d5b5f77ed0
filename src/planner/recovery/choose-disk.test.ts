import { expect, test } from 'vitest';
import { chooseDisk, type ReadDisk, recoveryEpoch } from './choose-disk.js';
import type { DiskHistory } from './disk-history.js';

const history: DiskHistory = { transactions: [], oldest: null, firstOfAll: null, hasSnapshot: true };

function disk(
  host: string,
  epoch: number,
  zxid: string,
  bytes = 1000,
  own: Partial<DiskHistory> = {},
): ReadDisk {
  const last = { zxid, foundIn: 'log', at: 0 } as const;
  return {
    disk: { kind: 'data', host, epoch, last, bytes },
    history: { ...history, oldest: BigInt(zxid), ...own },
  };
}

function damaged(host: string, epoch: number, zxid: string, kind: 'gap' | 'unproved' = 'gap'): ReadDisk {
  const damage = { kind, reason: '', newest: '0x900000001' } as const;
  const last = { zxid, foundIn: 'log', at: 0 } as const;
  return { disk: { kind: 'damaged', host, epoch, last, bytes: 1, damage }, history };
}

test.each([
  ['the higher zxid of one epoch', [disk('zk1', 1, '0x100000009'), disk('zk2', 1, '0x100000010')], 'zk2'],
  [
    'the higher epoch with the same zxid',
    [disk('zk1', 1, '0x100000009'), disk('zk2', 2, '0x100000009')],
    'zk2',
  ],
  ['the first of equal disks', [disk('zk1', 1, '0x100000009'), disk('zk2', 1, '0x100000009')], 'zk1'],
  [
    'zxids beyond 2^53',
    [disk('zk1', 2 ** 30, '0x4000000000000001'), disk('zk2', 2 ** 30, '0x4000000000000002')],
    'zk2',
  ],
  [
    'the only disk with data',
    [{ disk: { kind: 'empty', host: 'zk1' } as const, history }, disk('zk2', 0, '0x5')],
    'zk2',
  ],
  [
    'an intact disk before a damaged one',
    [damaged('zk1', 9, '0x200000009'), disk('zk2', 1, '0x100000009')],
    'zk2',
  ],
  [
    'the damaged disk that reaches furthest',
    [damaged('zk1', 9, '0x100000001'), damaged('zk2', 1, '0x100000009')],
    'zk2',
  ],
  [
    'a snapshot before logs alone',
    [disk('zk1', 1, '0x100000009', 1, { hasSnapshot: false }), disk('zk2', 1, '0x100000009')],
    'zk2',
  ],
])('it takes %s', (_, disks, host) => {
  expect(chooseDisk(disks)).toMatchObject({ kind: 'chosen', disk: { host } });
});

test('it does not choose if a disk with a lower epoch has a later transaction or far more data', () => {
  const good = disk('zk3', 3, '0x300000064', 50 * 1024 ** 2);
  expect(chooseDisk([disk('zk1', 4, '0x100000002'), good])).toMatchObject({
    sign: 'later-transaction',
    rival: good.disk,
  });
  expect(chooseDisk([disk('zk1', 4, '0x400000002'), good])).toMatchObject({
    sign: 'more-data',
    rival: good.disk,
  });
});

const mb = 1024 ** 2;

test.each([
  ['ten times the data', 10 * mb, mb, '0x400000002', 'chosen'],
  ['more than that', 10 * mb + 1, mb, '0x400000002', 'in-doubt'],
  ['1 MB beside nearly nothing', mb, 1000, '0x400000002', 'in-doubt'],
  ['less than 1 MB', mb - 1, 1000, '0x400000002', 'chosen'],
  ['far more data, of a time that the best one still has', 50 * mb, 1000, '0x300000064', 'chosen'],
])('an older disk has %s', (_, bytes, ofBest, oldest, kind) => {
  const best = disk('zk1', 4, '0x400000002', ofBest, { oldest: BigInt(oldest) });
  expect(chooseDisk([disk('zk3', 3, '0x300000064', bytes), best]).kind).toBe(kind);
});

test('the epoch of a recovery is far above that of each lost member', () => {
  expect(recoveryEpoch(7)).toBe(1007);
});

test('it does not give up later transactions only because they are not proved', () => {
  const disks = [damaged('zk1', 2, '0x200000009', 'unproved'), disk('zk2', 1, '0x100000009')];
  expect(chooseDisk(disks)).toMatchObject({ sign: 'later-transaction', rival: { host: 'zk1' } });
});

test('an unusable disk is no choice', () => {
  expect(chooseDisk([{ disk: { kind: 'unusable', host: 'zk1', reason: '' }, history }])).toEqual({
    kind: 'no-data',
  });
});

test.each([
  ['began with an empty tree after the other disk', { firstOfAll: 0x2_0000_0001n }, 'in-doubt'],
  ['has the same zxid from a later time', { transactions: [{ zxid: 0x1_0000_0009n, at: 5001 }] }, 'in-doubt'],
  [
    'has an earlier zxid from a later time',
    { transactions: [{ zxid: 0x1_0000_0001n, at: 9000 }] },
    'in-doubt',
  ],
  [
    'has the same past',
    { transactions: [{ zxid: 0x1_0000_0001n, at: 4000 }], firstOfAll: 0x1_0000_0001n },
    'chosen',
  ],
  ['has a later leader with a slow clock', { transactions: [{ zxid: 0x2_0000_0001n, at: 1 }] }, 'chosen'],
])('the best of two small disks %s', (_, own, kind) => {
  const other = disk('zk3', 1, '0x100000009', 1000, { transactions: [{ zxid: 0x1_0000_0009n, at: 5000 }] });
  const best = disk('zk1', 2, '0x200000002', 1000, own);
  expect([chooseDisk([best, other]).kind, chooseDisk([other, best]).kind]).toEqual([kind, kind]);
});
