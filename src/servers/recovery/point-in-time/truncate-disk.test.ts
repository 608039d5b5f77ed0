import { expect, test } from 'vitest';
import { dataFolderWith, type Files, logOf } from '../../../../test/support/zookeeper/history-files.js';
import { change, secretValue, snapshotWith } from '../../../../test/support/zookeeper/tree-files.js';
import type { PastMoment } from '../../../planner/recovery/recovery.js';
import { openLocalBackup } from '../../backup/open/local-backup.js';
import type { DiskFiles } from '../../storage/disk/disk-files.js';
import { readDisk } from '../../storage/disk/read-disk.js';
import { truncateDisk } from './truncate-disk.js';
import { deletionNotes } from './deletion-wording.js';
import { findDeletion } from './find-deletion.js';

async function cut(files: Files, moment: PastMoment) {
  const disk = await openLocalBackup(dataFolderWith(files), new AbortController().signal);
  if (disk.kind === 'unknown') throw new Error(disk.reason);
  const options = {
    read: (part: DiskFiles) => readDisk(part, { transfer: 'as-needed' }),
    acceptsDamage: false,
    ownNode: '/succession',
  };
  if (moment.kind !== 'deletion') return truncateDisk(disk, moment, options);
  const choice = await findDeletion([disk], moment, options.ownNode);
  if (choice.kind !== 'chosen') return choice;
  const request = { clusterFile: 'c', gone: [], replacements: [], takesOver: [], overrides: [] };
  const notes = deletionNotes({ ...request, source: { kind: 'best-disk' } }, moment.path, choice);
  const place = { kind: 'found', zxid: choice.deletion.first.zxid, notes, doubt: choice.doubt } as const;
  return truncateDisk(disk, { ...moment, place }, options);
}

const before = (zxid: number) => ({ kind: 'zxid', zxid: `0x${zxid.toString(16)}` }) as const;
const time = (at: number) => ({ kind: 'time', at, assumedZone: null }) as const;
const deletion = { kind: 'deletion', path: '/a' } as const;
const miss = (words: RegExp) => ({ kind: 'miss', reason: expect.stringMatching(words) as unknown });
const epoch = (number: number, counter: number): number => number * 2 ** 32 + counter;

/** Each line is `SESSION KIND PATH`, or a pause. */
function history(lines: string, first = 1): Files {
  let [zxid, at] = [first - 1, (first - 1) * 1000];
  return logOf(
    ...lines.split(', ').flatMap((line) => {
      at += line === 'pause' ? 100_000 : 1000;
      return line === 'pause' ? [] : change((zxid += 1), line.slice(2), Number(line[0]), at);
    }),
  );
}

test.each([
  ['has a later deletion', 'delete /a', snapshotWith({}), '0x0'],
  ['has a later value', 'set /a', snapshotWith({ '/a': { changed: 4 } }), '0x0'],
  ['has a later access list', 'acl /a', snapshotWith({ '/a': { acl: 1 } }), '0x0'],
  ['names a later end', 'open', snapshotWith({ '/a': {} }, 4), '0x0'],
  ['has a part of the transaction after its end', 'delete /a', snapshotWith({}, 3), '0x0'],
  ['is cut off', 'open', snapshotWith({ '/a': {} }).subarray(0, 60), '0x0'],
  ['was finished before the deletion', 'delete /a', snapshotWith({ '/a': {} }), '0x2'],
  ['was finished before the access list', 'acl /a', snapshotWith({ '/a': {} }), '0x2'],
  ['lacks only a znode that the logs create', 'delete /b', snapshotWith({ '/a': {} }), '0x2'],
])('the start if the newest snapshot %s', async (_, later, snapshot, start) => {
  const files = {
    'snapshot.0': snapshotWith({}),
    'snapshot.2': snapshot,
    ...history(`1 create /a, 1 open, 1 create /b, 1 ${later}`),
  };
  expect(await cut(files, before(4))).toMatchObject({
    cut: { snapshot: start },
    content: { disk: { kind: 'data', last: { zxid: '0x3' } } },
  });
});

test.each([before(2), before(6), time(1000), deletion])(
  'after a purge, %j gets the earliest moment, and that one works',
  async (moment) => {
    const files = {
      'snapshot.5': snapshotWith({ '/a': {} }),
      ...history('1 open, 1 open, 1 delete /a/1, 1 delete /a', 4),
    };
    expect(await cut(files, moment)).toEqual(miss(/do not reach back.*--before 0x7$/));
    expect(await cut(files, before(7))).toMatchObject({ content: { disk: { kind: 'data' } } });
  },
);

test.each([time(5000), before(5)])(
  '%j is not found among the transactions that a full sync has skipped',
  async (moment) => {
    const files = {
      ...history('1 open, 1 create /a'),
      'snapshot.7': snapshotWith({ '/a': {} }),
      ...history('1 open', 8),
    };
    expect(await cut(files, moment)).toEqual(miss(/lack transactions near 0x2.*--before 0x9/));
  },
);

test('a snapshot at an election counts for a time only if the logs have all its transactions', async () => {
  const filesWith = (changed: number) => ({
    ...logOf(change(epoch(1, 1), 'create /a', 1, 1000), change(epoch(2, 1), 'open', 1, 9000)),
    'snapshot.200000000': snapshotWith({ '/a': { changed } }),
  });
  expect(await cut(filesWith(epoch(1, 1)), time(5000))).toMatchObject({ kind: 'found' });
  expect(await cut(filesWith(epoch(1, 9)), time(5000))).toEqual(miss(/lack transactions/));
});

test.each([time(9000), before(epoch(2, 2))])(
  '%j is not found if only a snapshot that was finished too late has the end of the earlier epoch',
  async (moment) => {
    const files = {
      'snapshot.0': snapshotWith({}),
      ...logOf(
        change(epoch(1, 1), 'create /a', 1, 1000),
        change(epoch(2, 1), 'open', 1, 8000),
        change(epoch(2, 2), 'set /b', 1, 9000),
      ),
      'snapshot.200000000': snapshotWith({ '/a': { changed: epoch(1, 9) }, '/b': { changed: epoch(2, 2) } }),
    };
    expect(await cut(files, moment)).toEqual(miss(/lack transactions/));
  },
);

test('logs that begin in a later epoch give no tree without an earlier snapshot', async () => {
  const files = {
    ...logOf(...[1, 2, 3].map((counter) => change(epoch(2, counter), 'open', 1, counter * 1000))),
    'snapshot.200000003': snapshotWith({ '/a': {} }),
  };
  expect(await cut(files, before(epoch(2, 3)))).toEqual(miss(/do not reach back/));
});

test('a time is not cut across a gap in the logs', async () => {
  const files = { ...history('1 open, 1 create /a'), ...history('1 open', 8) };
  expect(await cut(files, time(5000))).toEqual(miss(/lack transactions near 0x2/));
});

test('a time that comes twice is cut at its first place', async () => {
  const files = logOf(
    ...[1000, 8000, 2000, 9000].map((at, index) =>
      change(epoch(1 + (index >> 1), 1 + (index % 2)), 'open', 1, at),
    ),
  );
  expect(await cut(files, time(8000))).toMatchObject({
    zxid: BigInt(epoch(1, 2)),
    notes: [expect.stringContaining('clock was behind')],
  });
  expect(await cut(files, time(9001))).toEqual(miss(/end before that time/));
});

test.each([
  [
    'among the work of others',
    '1 delete /a/0, 2 delete /a/1, 1 create /a/3, 1 set /b, 2 delete /a/3, 2 delete /a',
    3,
  ],
  ['with a session for each step', '2 delete /a/0, 1 set /a, 3 delete /a/1, 4 delete /a/2, 5 delete /a', 2],
  ['of a container', '1 delete /a/0, 1 delete /a/1, pause, 0 delete /a', 2],
  ['that was stopped', '1 set /a, 2 delete /a/0, 2 delete /a/1', 3],
  ['for the second time', '2 delete /a, 1 create /a, 2 delete /a/0, 2 delete /a, 1 create /a', 4],
  ['beside a similar name', '2 delete /ab, 2 delete /a', 3],
])('the beginning of a deletion %s', async (_, lines, zxid) => {
  expect(await cut(history(`1 create /a, ${lines}`), deletion)).toMatchObject({
    zxid: BigInt(zxid),
    doubt: null,
  });
});

test.each([
  ['a write of its own session', '1 delete /a/0, 1 set /a, 1 delete /a/1, 1 delete /a', 4n],
  ['a pause', '2 delete /a/0, pause, 2 delete /a/1, 2 delete /a', 3n],
])('a second deletion begins after %s', async (_, lines, zxid) => {
  expect(await cut(history(`1 create /a, ${lines}`), deletion)).toMatchObject({
    kind: 'several',
    candidates: [{ first: { zxid } }, { first: { zxid: 2n } }],
  });
});

test('the plan counts what is given up, names an earlier try, and has no value', async () => {
  const rest = [
    ...Array.from({ length: 8 }, (_, index) => `delete /a/${index + 2}`),
    'delete /a',
    'open',
    'set /b',
  ];
  const files = {
    ...history('1 create /a, 2 delete /a/0, pause, 2 delete /a/1'),
    ...logOf(...rest.map((what, index) => change(4 + index, what, 2, 104_000))),
  };
  const result = await cut(files, deletion);
  expect(result).toMatchObject({
    notes: [
      expect.stringContaining('removed 10 znodes'),
      expect.stringContaining('back to transaction 0x1 '),
      expect.stringContaining('--before 0x2'),
    ],
    cut: {
      givenUpTransactions: 12,
      givenUpWrites: 11,
      givenUp: [1, 2, 3, 4, 5].map((index) => ({ kind: 'delete', path: `/a/${index}` })),
    },
  });
  expect(await cut(files, before(12))).toMatchObject({
    cut: { givenUp: [{ kind: 'delete', path: '/a' }, { kind: 'setData' }] },
  });
  expect(JSON.stringify('cut' in result && result.cut)).not.toContain(secretValue);
  expect(await cut(files, { kind: 'deletion', path: '/b' })).toEqual(miss(/no transaction since 0x1 /));
});

test.each([
  ['1 open', expect.stringContaining('a part of this deletion')],
  ['2 open', null],
])('a deletion is in doubt if its session began before the logs: %s', async (first, doubt: unknown) => {
  const files = { 'snapshot.5': snapshotWith({ '/a': {} }), ...history(`${first}, 2 delete /a`, 6) };
  expect(await cut(files, deletion)).toMatchObject({ doubt });
});

test('a gap after a deletion can hide a later one', async () => {
  const files = { ...history('1 create /a, 2 delete /a, 1 create /a'), ...history('1 open', 8) };
  expect(await cut(files, deletion)).toMatchObject({
    doubt: expect.stringContaining('later deletion') as unknown,
  });
});

test('routine deletions after the mistake do not hide it, and our own writes are not counted', async () => {
  const routine = '1 create /a/lock, 1 delete /a/lock, '.repeat(3);
  expect(
    await cut(history(`1 create /a, 2 delete /a/0, 2 delete /a/1, ${routine}3 set /succession/x`), deletion),
  ).toMatchObject({
    zxid: 2n,
    cut: { givenUpTransactions: 9, givenUpWrites: 8 },
  });
});
