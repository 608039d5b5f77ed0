import { expect, test } from 'vitest';
import { chooseDisk } from './choose-disk.js';
import type { Disk } from './recovery.js';

function disk(host: string, epoch: number, zxid: string, bytes = 1000): Disk {
  return { kind: 'data', host, epoch, last: { zxid, foundIn: 'log', at: 0 }, bytes };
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
  ['the only disk with data', [{ kind: 'empty', host: 'zk1' } as const, disk('zk2', 0, '0x5')], 'zk2'],
])('it takes %s', (_, disks, host) => {
  expect(chooseDisk(disks)).toMatchObject({ kind: 'chosen', disk: { host } });
});

test('it does not choose if a disk with a lower epoch has a later transaction or far more data', () => {
  const good = disk('zk3', 3, '0x300000064', 50 * 1024 ** 2);
  expect(chooseDisk([disk('zk1', 4, '0x100000002'), good])).toMatchObject({
    sign: 'later-transaction',
    rival: good,
  });
  expect(chooseDisk([disk('zk1', 4, '0x400000002'), good])).toMatchObject({ sign: 'more-data', rival: good });
});

test('an unusable disk is no choice', () => {
  expect(chooseDisk([{ kind: 'unusable', host: 'zk1', reason: '' }])).toEqual({ kind: 'no-data' });
});
