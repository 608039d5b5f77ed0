// Java on a host, the bytes of a host, and a local folder must give the same result for the same files.
// test/servers/withstand/damaged-disks.test.ts compares that result with ZooKeeper itself.

import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { compress } from 'snappyjs';
import { expect, onTestFinished, test } from 'vitest';
import { completeSnapshot, logFile, logRecord } from '../../../../support/zookeeper/data-files.js';
import { stoppedDisk } from '../../../../support/zookeeper/folder-host.js';
import { type DiskFiles, UnreadableFileError } from '../../../../../src/servers/storage/disk/disk-files.js';
import { diskBefore } from '../../../../../src/servers/storage/disk/disk-before-zxid.js';
import { openLocalBackup } from '../../../../../src/servers/backup/open/local-backup.js';
import { lastLogged } from '../../../../../src/servers/storage/disk/last-transaction.js';
import { readDisk } from '../../../../../src/servers/storage/disk/read-disk.js';

const snapshot = completeSnapshot;
const first = 0x1_0000_0001n;
const log = (...zxids: readonly (number | bigint)[]): Buffer =>
  logFile(...zxids.map((zxid) => logRecord(BigInt(zxid))));
const two = log(first, first + 1n);
const recordBytes = logRecord(1n).length;
/** With `value` in place of these bytes. */
const filled = (bytes: Buffer, value: number, from: number, to = from + 1): Buffer =>
  Buffer.from(bytes).fill(value, from, to);
const block = compress(snapshot);
const snappy = Buffer.concat([
  Buffer.from('\u0082SNAPPY\0\0\0\0\u0001\0\0\0\u0001\0\0\0', 'latin1'),
  Buffer.from([block.length]),
  block,
]);
const nested = logFile(
  logRecord(first),
  logRecord(first + 1n, Buffer.concat([logRecord(first + 7n), Buffer.alloc(1_500_000)])),
);

const whole = (zxid: string, foundIn = 'log') => ({ disk: { kind: 'data', last: { zxid, foundIn } } });
const damaged = (zxid: string, kind: string, reason: RegExp, newest: string | null = null) => ({
  disk: {
    kind: 'damaged',
    last: { zxid },
    damage: { kind, reason: expect.stringMatching(reason) as string, newest },
  },
});

type Files = Record<string, Buffer | string>;

const cases: readonly (readonly [string, Files, object, needed: string])[] = [
  [
    'a later log that somebody has compressed',
    { 'log.100000001': two, 'log.200000001.gz': gzipSync(two), 'log.1.bak': two },
    { ...damaged('0x100000002', 'unproved', /log\.200000001\.gz can have later/), highestEpoch: 2 },
    'log.100000001',
  ],
  [
    'a later log without a byte',
    { 'log.100000001': two, 'log.200000001': '' },
    { ...whole('0x100000002'), laterFiles: ['log.200000001 (empty)'] },
    'log.100000001',
  ],
  ['no files', {}, { disk: { kind: 'empty' } }, ''],
  ['a new server', { 'snapshot.0': snapshot, currentEpoch: '4' }, { disk: { kind: 'empty' } }, 'snapshot.0'],
  [
    'the epoch and the time',
    { 'snapshot.0': snapshot, 'log.100000001': two, currentEpoch: '3', acceptedEpoch: '9' },
    {
      disk: { kind: 'data', epoch: 3, last: { zxid: '0x100000002', at: 2000 } },
      highestEpoch: 9,
      brokenFiles: [],
    },
    'snapshot.0 log.100000001',
  ],
  [
    'half a record at the end',
    { 'log.100000001': logFile(logRecord(first), logRecord(first + 1n).subarray(0, 46)) },
    whole('0x100000001'),
    'log.100000001',
  ],
  [
    'a large record that is mostly zeros and contains a log',
    { 'log.100000001': nested },
    { ...whole('0x100000002'), longestBytes: 1_500_032 + recordBytes },
    'log.100000001',
  ],
  [
    'newer logs without a record',
    { 'log.100000001': two, 'log.200000001': logFile(), 'log.300000001': '' },
    { ...whole('0x100000002'), brokenFiles: [] },
    'log.100000001',
  ],
  [
    'a snapshot from the leader after the last log',
    { 'snapshot.200000010': snapshot, 'log.100000001': two },
    whole('0x200000010', 'snapshot'),
    'snapshot.200000010',
  ],
  [
    'half a snapshot, and names that sort wrongly as text',
    {
      'snapshot.9': snapshot,
      'snapshot.10': snapshot,
      'snapshot.11': 'ZKSN half',
      'log.9': log(9),
      'log.11': log(0x11),
    },
    { ...whole('0x11'), brokenFiles: [] },
    'snapshot.10 log.11',
  ],
  [
    'a new epoch',
    { 'snapshot.2': snapshot, 'log.1': log(1, 2, 3), 'log.4': log(4, first) },
    whole('0x100000001'),
    'snapshot.2 log.1 log.4',
  ],
  [
    'a gap below the snapshot',
    { 'snapshot.8': snapshot, 'log.1': log(1, 2, 9) },
    whole('0x9'),
    'snapshot.8 log.1',
  ],
  [
    'repeated transactions',
    { 'snapshot.0': snapshot, 'log.1': log(1, 2, 1, 2, 3) },
    whole('0x3'),
    'snapshot.0 log.1',
  ],
  ['gz', { 'snapshot.2.gz': gzipSync(snapshot), 'log.3': log(3) }, whole('0x3'), 'snapshot.2.gz log.3'],
  ['Snappy', { 'snapshot.2.snappy': snappy, 'log.3': log(3) }, whole('0x3'), 'snapshot.2.snappy log.3'],
  [
    'three invalid snapshots after a valid one',
    {
      'snapshot.1': snapshot,
      'snapshot.2': filled(snapshot, 0, 6),
      'snapshot.3.gz': gzipSync(snapshot).subarray(0, 20),
      'snapshot.4.snappy': snappy.subarray(0, 30),
      'log.1': log(1, 2, 3, 4),
    },
    { ...whole('0x4'), brokenFiles: ['snapshot.2 has a wrong checksum'] },
    'snapshot.1 log.1',
  ],
  [
    'damage before the snapshot, which a start reads too',
    { 'snapshot.8': snapshot, 'log.7': filled(log(7, 8), 9, 30), 'log.9': log(9) },
    { ...whole('0x9'), brokenFiles: ['log.7 is broken at byte 16'] },
    'snapshot.8 log.9',
  ],
  [
    'damage in a log that no start reads',
    { 'snapshot.8': snapshot, 'log.1': 'no log', 'log.8': log(8, 9) },
    { ...whole('0x9'), brokenFiles: [] },
    'snapshot.8 log.8',
  ],
  [
    'zeros in the middle',
    { 'snapshot.0': snapshot, 'log.1': filled(log(1, 2, 3), 0, 16 + recordBytes, 16 + 2 * recordBytes) },
    damaged('0x1', 'gap', /log\.1 is broken at byte 65, and the transactions 0x2 to 0x2 are/, '0x3'),
    'snapshot.0 log.1',
  ],
  [
    'a changed last record',
    { 'snapshot.0': snapshot, 'log.1': filled(log(1, 2), 9, 80) },
    damaged('0x1', 'gap', /broken at byte 65/),
    'snapshot.0 log.1',
  ],
  [
    'a log that is cut off',
    { 'snapshot.0': snapshot, 'log.1': log(1, 2).subarray(0, 100) },
    damaged('0x1', 'short', /cut off/),
    'snapshot.0 log.1',
  ],
  [
    'a deleted log',
    { 'snapshot.2': snapshot, 'log.7': log(7) },
    damaged('0x2', 'gap', /0x3 to 0x6 are missing/, '0x7'),
    'snapshot.2',
  ],
  [
    'an epoch without its first log',
    { 'snapshot.2': snapshot, 'log.100000005': log(first + 4n) },
    damaged('0x2', 'gap', /between 0x2 and 0x100000005/, '0x100000005'),
    'snapshot.2',
  ],
  [
    'an invalid snapshot after the last log',
    { 'snapshot.0': snapshot, 'log.1': log(1), 'snapshot.9': 'ZKSN half' },
    damaged('0x1', 'short', /snapshot\.9 is incomplete/, '0x9'),
    'snapshot.0 log.1',
  ],
  [
    'snapshots alone',
    { 'snapshot.2': snapshot, 'snapshot.5': snapshot },
    damaged('0x5', 'no-logs', /no transaction log/),
    'snapshot.5',
  ],
  [
    'logs alone from a later epoch',
    { 'log.200000001': log(0x2_0000_0001n) },
    damaged('0x200000001', 'unproved', /no snapshot/),
    'log.200000001',
  ],
  [
    'logs without their beginning',
    { 'log.100000002': log(first + 1n) },
    { disk: { kind: 'unusable', newest: '0x100000002' } },
    '',
  ],
  [
    'an empty snapshot beside purged logs',
    { 'snapshot.0': snapshot, 'log.100000002': log(first + 1n) },
    { disk: { kind: 'unusable' } },
    'snapshot.0',
  ],
];

function folderWith(files: Files): string {
  const data = mkdtempSync(join(tmpdir(), "succession disk's "));
  onTestFinished(() => rmSync(data, { recursive: true }));
  mkdirSync(join(data, 'version-2'));
  for (const [name, content] of Object.entries(files)) writeFileSync(join(data, 'version-2', name), content);
  return data;
}

test.each(cases)('%s', async (_, files, expected, needed) => {
  const data = folderWith(files);
  const onHost = await stoppedDisk(data, data);
  const local = await openLocalBackup(data, new AbortController().signal);
  if (local.kind === 'unknown') throw new Error(local.reason);
  const readings = await Promise.all([
    readDisk(onHost, { transfer: 'never' }),
    readDisk({ ...onHost, scanInPlace: null }, { transfer: 'as-needed' }),
    readDisk(local, { transfer: 'as-needed' }),
  ]);
  const parts = needed.split(' ').flatMap((name) => (name === '' ? [] : [{ file: { name } }]));
  for (const reading of readings) expect(reading).toMatchObject({ kind: 'read', ...expected, needed: parts });
});

test.for([1n, 2n, 11n, 12n, 29n])('Java scans a log only up to the cut after %s records', async (kept) => {
  const records = Array.from({ length: 30 }, (_, index) =>
    logRecord(first + BigInt(index), Buffer.alloc(index === 0 ? 4 : 100_000 + index, 1)),
  );
  const data = folderWith({ 'snapshot.0': snapshot, 'log.100000001': logFile(...records) });
  const disk = await diskBefore(await stoppedDisk(data, data), first + kept);
  const onHost = await readDisk(disk, { transfer: 'never' });
  expect(onHost).toMatchObject({ damage: null, ...whole(`0x${(first + kept - 1n).toString(16)}`) });
  expect(onHost).toEqual(await readDisk({ ...disk, scanInPlace: null }, { transfer: 'as-needed' }));
});

test('a link to a log is followed, and one without a target is a question about a mount', async () => {
  const [data, other] = [folderWith({ 'snapshot.0': snapshot }), folderWith({ 'log.100000001': two })];
  const read = async () => readDisk(await stoppedDisk(data, data), { transfer: 'never' });
  symlinkSync(join(other, 'version-2/log.100000001'), join(data, 'version-2/log.100000001'));
  expect(await read()).toMatchObject(whole('0x100000002'));
  rmSync(join(other, 'version-2/log.100000001'));
  expect(await read()).toMatchObject({ disk: { kind: 'unusable' }, damage: { kind: 'no-logs' } });
});

test('a file that can’t be read is no older state', async () => {
  const data = folderWith({ 'snapshot.0': snapshot, 'log.1': log(1), 'log.2': log(2) });
  const disk = await stoppedDisk(data, data);
  rmSync(join(data, 'version-2/log.2'));
  expect(await readDisk(disk, { transfer: 'as-needed' })).toMatchObject(
    damaged('0x1', 'unreadable', /log\.2 can't be read/),
  );
  expect(await readDisk(disk, { transfer: 'never' })).toMatchObject({ kind: 'unknown' });
});

test('the records before a bad sector are usable', async () => {
  const data = folderWith({ 'snapshot.0': snapshot, 'log.1': log(1, 2, 3) });
  const disk = await stoppedDisk(data, data);
  const open: DiskFiles['open'] = async function* (file, range) {
    yield* disk.open(file, file.kind === 'log' ? { from: 0, to: 16 + 2 * recordBytes + 20 } : range);
    if (file.kind === 'log') throw new UnreadableFileError('Input/output error');
  };
  expect(await readDisk({ ...disk, open, scanInPlace: null }, { transfer: 'as-needed' })).toMatchObject(
    damaged('0x2', 'unreadable', /log\.1 can't be read: Input/),
  );
});

test.each([
  [{ 'snapshot.0': snapshot }, null],
  [{ 'log.100000001': nested, 'log.200000001': logFile(), 'log.300000001': '' }, '0x100000002'],
  [{ 'snapshot.200000010': snapshot, 'log.100000001': two }, '0x100000002'],
])('the end of the logs shows their newest transaction: %#', async (files, zxid) => {
  const data = folderWith(files);
  expect((await lastLogged(await stoppedDisk(data, data)))?.zxid ?? null).toBe(zxid && BigInt(zxid));
});

test('a later log among the snapshots is named', async () => {
  const disk = await stoppedDisk(
    folderWith({ 'snapshot.0': snapshot, 'log.200000001': two }),
    folderWith({ 'log.100000001': two }),
  );
  expect(await readDisk(disk, { transfer: 'as-needed' })).toMatchObject(
    damaged('0x100000002', 'unproved', /version-2\/log\.200000001 can/),
  );
});
