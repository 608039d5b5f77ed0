import { buffer } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { memoryDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import { served } from '../../../../test/support/zookeeper/recorded-histories.js';
import type { DiskFiles } from './disk-files.js';
import { readDisk } from './read-disk.js';
import { diskBefore } from './disk-before-zxid.js';

const cut = 0x2_0000_0003n;

test('a disk ends just before the cut', async () => {
  const disk = await diskBefore(memoryDisk('zk1', served), cut);
  expect(await readDisk(disk, { transfer: 'as-needed' })).toMatchObject({
    damage: null,
    disk: { last: { zxid: '0x200000002' } },
  });
});

test('a copy of its files has no transaction from the cut on', async () => {
  const { listing, open } = await diskBefore<DiskFiles>(memoryDisk('zk1', served), cut);
  const copies = await Promise.all(
    listing.files.map(async (file) => [file.name, await buffer(open(file, 'all'))] as const),
  );
  expect(copies.map(([, bytes]) => bytes.length)).toEqual(listing.files.map(({ size }) => size));
  expect(listing.logStarts.map(({ zxid }) => zxid)).toEqual([0x1_0000_0001n, 0x2_0000_0001n]);
  const copy = memoryDisk('zk2', Object.fromEntries(copies));
  expect(await readDisk(copy, { transfer: 'as-needed' })).toMatchObject({
    disk: { last: { zxid: '0x200000002' } },
  });
});
