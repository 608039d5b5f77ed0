import { expect, test } from 'vitest';
import { chooseDisk, type ReadDisk, recoveryEpoch } from './choose-disk.js';

const files = { oldestZxid: null, hasSnapshot: true };
const choose = (disks: readonly ReadDisk[]) => chooseDisk(disks, []);

function disk(
  host: string,
  epoch: number,
  zxid: string,
  bytes = 1000,
  own: Partial<ReadDisk> = {},
): ReadDisk {
  const last = { zxid, foundIn: 'log', at: 0 } as const;
  return {
    disk: { kind: 'data', host, epoch, last, bytes },
    ...files,
    oldestZxid: BigInt(zxid),
    ...own,
  };
}

function damaged(host: string, epoch: number, zxid: string, kind: 'gap' | 'unproved' = 'gap'): ReadDisk {
  const damage = { kind, reason: '', newest: '0x900000001' } as const;
  const last = { zxid, foundIn: 'log', at: 0 } as const;
  return { disk: { kind: 'damaged', host, epoch, last, bytes: 1, damage }, ...files };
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
    [{ disk: { kind: 'empty', host: 'zk1' } as const, ...files }, disk('zk2', 0, '0x5')],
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
  expect(choose(disks)).toMatchObject({ kind: 'chosen', disk: { host } });
});

test('it does not choose if a disk with a lower epoch has a later transaction or far more data', () => {
  const good = disk('zk3', 3, '0x300000064', 50 * 1024 ** 2);
  expect(choose([disk('zk1', 4, '0x100000002'), good])).toMatchObject({
    sign: 'later-transaction',
    rival: good.disk,
  });
  expect(choose([disk('zk1', 4, '0x400000002'), good])).toMatchObject({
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
  const best = disk('zk1', 4, '0x400000002', ofBest, { oldestZxid: BigInt(oldest) });
  expect(choose([disk('zk3', 3, '0x300000064', bytes), best]).kind).toBe(kind);
});

test('the epoch of a recovery is far above that of each lost member', () => {
  expect(recoveryEpoch(7)).toBe(1007);
});

test('it does not give up later transactions only because they are not proved', () => {
  const disks = [damaged('zk1', 2, '0x200000009', 'unproved'), disk('zk2', 1, '0x100000009')];
  expect(choose(disks)).toMatchObject({ sign: 'later-transaction', rival: { host: 'zk1' } });
});

test('an unusable disk is no choice', () => {
  expect(choose([{ disk: { kind: 'unusable', host: 'zk1', reason: '' }, ...files }])).toEqual({
    kind: 'no-data',
  });
});

test.each([
  ['other-history', null, { sign: 'other-history', evidence: 'why', rival: { host: 'zk3' } }],
  ['unknown', 'times', { sign: 'suspected-history', evidence: 'times', rival: { host: 'zk3' } }],
  ['unknown', null, { kind: 'chosen' }],
  ['unconfirmed', null, { kind: 'chosen' }],
  ['unread', null, { kind: 'chosen' }],
] as const)('the comparison of two disks says %s, with the suspicion %s', (kind, suspicion, choice) => {
  const disks = [disk('zk3', 1, '0x100000009'), disk('zk1', 2, '0x200000002')];
  expect(chooseDisk(disks, [{ host: 'zk3', kind, reason: 'why', suspicion }])).toMatchObject(choice);
});
