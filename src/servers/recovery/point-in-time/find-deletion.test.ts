import { expect, test } from 'vitest';
import { dataFolderWith, type Files, logOf } from '../../../../test/support/zookeeper/history-files.js';
import { change, multi } from '../../../../test/support/zookeeper/tree-files.js';
import { openLocalBackup } from '../../backup/open/local-backup.js';
import { type DiskFiles, UnreadableFileError } from '../../storage/disk/disk-files.js';
import { findDeletion } from './find-deletion.js';

async function diskOf(...logs: readonly Files[]): Promise<DiskFiles> {
  const files = Object.fromEntries(logs.flatMap((log) => Object.entries(log)));
  const disk = await openLocalBackup(dataFolderWith(files), new AbortController().signal);
  if (disk.kind === 'unknown') throw new Error(disk.reason);
  return disk;
}

/** Each line is `SESSION KIND PATH`. */
const log = (first: number, lines: string, minute = first): Files =>
  logOf(
    ...lines
      .split(', ')
      .map((line, index) => change(first + index, line.slice(2), Number(line[0]), minute * 60_000 + index)),
  );

const find = (disks: readonly DiskFiles[], zxid?: string) =>
  findDeletion(disks, { kind: 'deletion', path: '/a', zxid }, '/succession');
const chosen = (zxid: bigint) => ({ kind: 'chosen', deletion: { first: { zxid } } });

const older = log(1, '1 create /a, 2 delete /a/0, 2 delete /a/1');
const newer = log(4, '3 open, 3 delete /a/2, 3 delete /a/3');

test('shorter logs do not hide an ambiguity, whichever disk is first', async () => {
  const [long, short] = [await diskOf(older, newer), await diskOf(newer)];
  expect(await find([short])).toMatchObject(chosen(5n));
  for (const disks of [
    [long, short],
    [short, long],
  ])
    expect(await find(disks)).toMatchObject({
      kind: 'several',
      candidates: [
        { first: { zxid: 5n }, znodes: 2 },
        { first: { zxid: 2n }, znodes: 2 },
      ],
    });
});

test('another disk fills the gap that has the mistake', async () => {
  const [first, last] = [log(1, '1 create /a'), log(4, '1 create /a/lock, 1 delete /a/lock')];
  const withGap = await diskOf(first, last);
  expect(await find([withGap])).toMatchObject({
    kind: 'only-routine',
    searched: [
      expect.stringContaining('back to transaction 0x1 '),
      expect.stringContaining('gap before 0x4 '),
    ],
  });
  expect(await find([withGap, await diskOf(older, last)])).toMatchObject({
    ...chosen(2n),
    doubt: null,
  });
});

test('an ephemeral znode is known by its creation', async () => {
  const disk = await diskOf(log(1, '1 ephemeral /a/e, 2 delete /a/0, 1 set /a, 1 delete /a/e'));
  expect(await find([disk])).toMatchObject(chosen(2n));
});

test('a child that a multi creates and deletes, as a restore does for a counter, is no deletion', async () => {
  const mistake = ['create /a', 'create /a/b', 'delete /a/b', 'delete /a'].map((what, index) =>
    change(index + 1, what, index < 2 ? 1 : 2),
  );
  const restored = multi(5, ['create /a', 'create /a/b', 'create /a/x', 'delete /a/x'], 3);
  expect(await find([await diskOf(logOf(...mistake, restored))])).toMatchObject(chosen(3n));
  const deleted = multi(2, ['delete /a/x', 'create /a/x', 'delete /a/x'], 3);
  const disk = await diskOf(logOf(change(1, 'create /a/x'), deleted));
  expect(await find([disk])).toMatchObject(chosen(2n));
});

function deny(): never {
  throw new UnreadableFileError('permission denied');
}

test('logs that cannot be read are named', async () => {
  const broken = { ...(await diskOf(older, newer)), name: 'zk2', open: deny };
  const named: unknown = expect.stringMatching(/zk2 can't be read: permission denied/);
  expect(await find([broken])).toEqual({ kind: 'miss', reason: named });
  expect(await find([broken, await diskOf(newer)])).toMatchObject({
    searched: expect.arrayContaining([named]) as unknown,
  });
});

test('logs from long before a deletion of the whole subtree are not read', async () => {
  const disk = await diskOf(older, log(4, '1 open'), log(5, '3 delete /a/2, 3 delete /a', 3000));
  const read: string[] = [];
  const open: DiskFiles['open'] = (file, range) => (read.push(file.name), disk.open(file, range));
  expect(await find([{ ...disk, open }])).toMatchObject(chosen(5n));
  expect(read).not.toContain('log.1');
});

test('a purge within a deletion leaves a doubt', async () => {
  const rest = log(4, '2 delete /a/2, 2 delete /a');
  expect(await find([await diskOf(rest)])).toMatchObject({
    doubt: expect.stringContaining('a part') as unknown,
  });
});

test('a transaction names its deletion', async () => {
  const disk = await diskOf(older, newer);
  expect(await find([disk], '0x3')).toMatchObject({ ...chosen(2n), others: [{ first: { zxid: 5n } }] });
  expect(await find([disk], '0x4')).toMatchObject({ kind: 'miss' });
});
