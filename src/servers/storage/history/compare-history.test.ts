import { gzipSync } from 'node:zlib';
import { expect, test, vi } from 'vitest';
import { completeSnapshot as tree, logRecord } from '../../../../test/support/zookeeper/data-files.js';
import {
  type Files,
  logOf,
  transaction,
  writes,
  zxid,
} from '../../../../test/support/zookeeper/history-files.js';
import { anew, early, historyPairs, late, usual } from '../../../../test/support/zookeeper/history-pairs.js';
import { memoryDisk, silentDisk } from '../../../../test/support/zookeeper/memory-disks.js';
import * as real from '../../../../test/support/zookeeper/recorded-histories.js';
import { change, snapshotWith, withDigest } from '../../../../test/support/zookeeper/tree-files.js';
import { diskBefore } from '../disk/disk-before-zxid.js';
import { type DiskFiles, DiskUnknownError } from '../disk/disk-files.js';
import { readDisk } from '../disk/read-disk.js';
import { compareHistory, type HistoryQuestion } from './compare-history.js';

/** Its files have just changed, so each question reads them anew. */
async function diskWith(files: Files): Promise<DiskFiles> {
  const disk = memoryDisk('zk', files);
  return { ...disk, listing: { ...disk.listing, origin: 'folder', listedAt: 0 } };
}

function ask(disk: DiskFiles, leader: DiskFiles | DiskFiles[], depth: HistoryQuestion['depth'] = 'all-logs') {
  const served = {
    kind: 'served',
    name: 'zk2',
    epoch: 3,
    zxid: zxid(3, 9),
    disks: [leader].flat(),
    unlisted: [],
    ownNode: '/succession',
  } as const;
  return compareHistory({ disk, served: async () => served, mayBeAhead: false, depth });
}

test.for(historyPairs)('a disk with %s', async ([, own, served, kind, before = null]) => {
  const [disk, leader] = await Promise.all([diskWith(own), diskWith(served)]);
  expect(await ask(disk, leader)).toMatchObject(kind === 'contained' ? { kind } : { kind, before });
  expect((await ask(disk, leader, 'last-transaction')).kind === 'other-history').toBe(
    kind === 'other-history',
  );
});

test.for(historyPairs.filter(([, , , kind]) => kind !== 'contained'))(
  'no lost answer frees a disk with %s',
  async ([, own, served]) => {
    const [disk, leader] = await Promise.all([diskWith(own), diskWith(served)]);
    for (let [lost, asked] = [0, 1]; lost < asked; lost += 1) {
      let count = 0;
      const flaky = (one: DiskFiles): DiskFiles => ({
        ...one,
        open: (file, range) => {
          if (count++ === lost) throw new DiskUnknownError('no answer');
          return one.open(file, range);
        },
      });
      expect((await ask(flaky(disk), flaky(leader))).kind).not.toBe('contained');
      asked = count + 1;
    }
  },
);

test.each(['listing', 'last-transaction', 'all-logs'] as const)(
  'at the depth %s, times that contradict the zxids raise a suspicion, but prove nothing',
  async (depth) => {
    const leader = await diskWith({ 'snapshot.300000002': tree, ...late });
    const at = async (clock: number) => ask(await diskWith(logOf(writes(1, 1, 1, clock))), leader, depth);
    expect(await at(3_600_000)).toMatchObject({ kind: 'unknown', suspicion: null });
    expect(await at(3_600_001)).toMatchObject({ kind: 'unknown', suspicion: expect.any(String) as unknown });
  },
);

test('a clock that was set back raises no suspicion if the leader has the last transaction', async () => {
  const files = { ...logOf(writes(1, 1, 10, 9_000_000)), ...late };
  const disk = await diskWith({ ...files, 'log.200000001.gz': 'x' });
  expect(await ask(disk, await diskWith(files))).toMatchObject({ kind: 'unknown', suspicion: null });
});

test.each([5, 11])('a disk before its transaction %i is whole without the later files', async (counter) => {
  const disk = await diskWith({
    'snapshot.0': tree,
    ...logOf(early, writes(3, 5, 9)),
    'snapshot.300000004': tree,
  });
  expect(await readDisk(await diskBefore(disk, zxid(1, counter)), { transfer: 'as-needed' })).toMatchObject({
    disk: { kind: 'data', last: { zxid: `0x${zxid(1, counter - 1).toString(16)}` } },
  });
});

test('a snapshot has the writes that a shortened log has lost', async () => {
  const disk = await diskWith({ ...usual, 'snapshot.100000014': tree });
  expect(await ask(disk, await diskWith(usual))).toMatchObject({
    kind: 'other-history',
    before: '0x100000015',
  });
});

test.each([
  [5, 'contained'],
  [6, 'unknown'],
])('a snapshot with the digest %i, where the leader has logged 5, is %s', async (value, kind) => {
  const [logged, own] = [5, value].map((one) => `00000002${String(one).padStart(16, '0')}`);
  const log = logOf(logRecord(zxid(3, 1), Buffer.from(`${logged}`, 'hex')));
  const snapshot = Buffer.concat([tree, Buffer.from(`0000000300000001${own}`, 'hex'), tree.subarray(-13)]);
  expect(
    await ask(await diskWith({ ...log, 'snapshot.300000001': snapshot }), await diskWith(log)),
  ).toMatchObject({ kind });
});

test('one member does not free a disk while the logs of another one are not read', async () => {
  const [disk, follower, leader] = await Promise.all([
    diskWith(logOf(early)),
    diskWith(usual),
    diskWith(anew),
  ]);
  const silent: DiskFiles = {
    ...leader,
    open: () => {
      throw new DiskUnknownError('no answer');
    },
  };
  const served = {
    kind: 'served',
    name: 'zk2',
    epoch: 3,
    zxid: zxid(3, 9),
    disks: [silent, follower],
    unlisted: [],
    ownNode: '/succession',
  } as const;
  const question = { disk, served: async () => served, mayBeAhead: false, depth: 'all-logs' } as const;
  expect(await compareHistory(question)).toMatchObject({ kind: 'unread' });
});

test.each([
  [
    'autopurge has left a log that begins an epoch',
    { 'snapshot.300000002': tree, ...late },
    'unknown',
    false,
  ],
  ['a leader of 3.4 has begun anew', late, 'other-history', true],
])('if %s, the listing decides whether logs are read', async (_, served, kind, isRead) => {
  const disk = await diskWith(usual);
  const open = vi.fn(disk.open);
  expect(await ask({ ...disk, open }, await diskWith(served), 'listing')).toMatchObject({ kind });
  expect(open.mock.calls.length > 0).toBe(isRead);
});

const idle = (counter: number) => transaction(zxid(1, counter), 1_001_000, 'open');
const skipped = (what: string) => logOf(early, change(Number(zxid(1, 11)), what, 1, 1_001_000));
const unused = real.early['snapshot.0'] ?? '';

test.for<[string, disk: Files, members: Files[], kind: string]>([
  ['an earlier state of real servers', real.early, [real.served], 'contained'],
  ['three epochs of real servers', real.served, [real.served], 'contained'],
  [
    'lost writes before two later epochs',
    { ...real.served, ...real.without(real.lost, 'currentEpoch') },
    [real.served],
    'other-history',
  ],
  [
    'skipped writes before a snapshot of the leader',
    { ...logOf(writes(1, 1, 12)), 'snapshot.200000000': unused, ...late },
    [usual],
    'unconfirmed',
  ],
  [
    'skipped writes before a gap',
    { ...logOf(writes(1, 1, 12)), ...logOf(writes(3, 5, 9)) },
    [usual],
    'unconfirmed',
  ],
  ['a skipped new value', skipped('set /a'), [usual], 'unconfirmed'],
  ['a skipped new access list', skipped('acl /a'), [usual], 'unconfirmed'],
  ['a skipped new znode of ours', skipped('create /succession'), [usual], 'contained'],
  [
    'a skipped session behind another history',
    logOf(writes(1, 1, 10, 2_000_000), idle(11)),
    [usual],
    'other-history',
  ],
  ['a skipped session, and no log before it', logOf(idle(11)), [usual], 'unknown'],
  [
    'a skipped session behind a skipped snapshot',
    { 'snapshot.100000014': tree, ...logOf(idle(21)) },
    [usual],
    'other-history',
  ],
  [
    'a time that is missing within an epoch of the leader',
    logOf(writes(1, 1, 12)),
    [{ ...usual, ...logOf(writes(1, 15, 20)) }],
    'unknown',
  ],
  ['a transaction that the second member has differently', logOf(early), [usual, anew], 'other-history'],
  [
    'a transaction that only one member has',
    logOf(writes(1, 1, 12)),
    [{ ...usual, ...logOf(writes(1, 1, 12)) }, usual],
    'unknown',
  ],
  [
    'a beginning that only one member shows to be foreign',
    logOf(early, writes(1, 11, 20, 2_000_000)),
    [{ 'snapshot.300000002': tree, ...late }, anew],
    'other-history',
  ],
  [
    'a transaction that has led to the snapshot of the leader',
    logOf(early),
    [{ ...usual, 'snapshot.300000004': tree }],
    'contained',
  ],
  ['only the tree of a new server', { 'snapshot.0': unused }, [usual], 'contained'],
  ['only that tree, and no member whose disk is listed', { 'snapshot.0': unused }, [], 'unread'],
  ['only a small tree with a znode', { 'snapshot.0': snapshotWith({ '/a': {} }) }, [usual], 'unknown'],
  ['only a snapshot with transactions', { 'snapshot.100000005': unused }, [usual], 'unknown'],
  [
    'a snapshot of an election after its logs',
    { ...logOf(early), 'snapshot.200000000': tree },
    [usual],
    'unknown',
  ],
  ['a snapshot before a gap', { 'snapshot.100000002': tree, ...logOf(writes(1, 5, 10)) }, [usual], 'unknown'],
  ['a snapshot that leads into an epoch', { 'snapshot.100000005': tree, ...late }, [usual], 'contained'],
  [
    'a second snapshot before that one',
    { 'snapshot.100000003': tree, 'snapshot.100000005': tree, ...late },
    [usual],
    'unknown',
  ],
  [
    'a log that is only rubbish',
    { ...usual, 'log.200000001': 'rubbish of some length, and no log' },
    [usual],
    'unread',
  ],
])('all logs of a disk with %s', async ([, own, members, kind]) => {
  expect(await ask(await diskWith(own), await Promise.all(members.map(diskWith)))).toMatchObject({ kind });
});

test('a snapshot is not free while the logs of its time are not read', async () => {
  const leader = memoryDisk('zk2', usual);
  const open: DiskFiles['open'] = (file, range) =>
    (file.name === 'log.100000001' ? silentDisk(leader) : leader).open(file, range);
  const disk = await diskWith({ 'snapshot.100000005': tree, ...late });
  expect((await ask(disk, { ...leader, open })).kind).toBe('unread');
});

// `snapshotWith` records the digest 7.
const loggedWith = (digest: number) =>
  Buffer.concat([withDigest(change(3, 'set /a'), 6), withDigest(change(4, 'set /a'), digest)]);

test.each(['', '.gz'])(
  'the digest of a snapshot%s is compared with that of its own transaction',
  async (ending) => {
    const log = logOf(...[4, 5].map((digest, index) => withDigest(change(index + 1, 'set /a'), digest)));
    const kindWith = async (last: Buffer) => {
      const files = { ...log, ...logOf(last) };
      const snapshot = snapshotWith({ '/a': {} }, 4);
      const disk = await diskWith({
        ...files,
        [`snapshot.4${ending}`]: ending === '' ? snapshot : gzipSync(snapshot),
      });
      return (await ask(disk, await diskWith(files))).kind;
    };
    expect([await kindWith(loggedWith(7)), await kindWith(loggedWith(8))]).toEqual(['contained', 'unknown']);
  },
);

test('a log that has just changed is read again, although its size and its time are the same', async () => {
  const [before, leader] = [await diskWith(real.early), await diskWith(real.served)];
  expect((await ask(before, leader)).kind).toBe('contained');
  expect((await ask({ ...before, open: (await diskWith(real.lost)).open }, leader)).kind).toBe(
    'other-history',
  );
});
