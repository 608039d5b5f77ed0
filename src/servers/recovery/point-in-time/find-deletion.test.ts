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

const older = log(1, '1 create /a, 2 delete /a/0, 2 delete /a/1');
const newer = log(4, '3 open, 3 delete /a/2, 3 delete /a/3');

test('shorter logs do not hide an ambiguity, whichever disk is first', async () => {
  const [long, short] = [await diskOf(older, newer), await diskOf(newer)];
  expect(await findDeletion([short], '/a')).toMatchObject({ kind: 'found', zxid: 5n });
  for (const disks of [
    [long, short],
    [short, long],
  ])
    expect(await findDeletion(disks, '/a')).toMatchObject({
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
  expect(await findDeletion([withGap], '/a')).toMatchObject({
    kind: 'only-routine',
    limits: [expect.stringContaining('before 0x4 ')],
  });
  expect(await findDeletion([withGap, await diskOf(older, last)], '/a')).toMatchObject({
    zxid: 2n,
    doubt: null,
  });
});

test('an ephemeral znode is known by its creation', async () => {
  const disk = await diskOf(log(1, '1 ephemeral /a/e, 2 delete /a/0, 1 set /a, 1 delete /a/e'));
  expect(await findDeletion([disk], '/a')).toMatchObject({ kind: 'found', zxid: 2n });
});

test('a child that a multi creates and deletes, as a restore does for a counter, is no deletion', async () => {
  const mistake = ['create /a', 'create /a/b', 'delete /a/b', 'delete /a'].map((what, index) =>
    change(index + 1, what, index < 2 ? 1 : 2),
  );
  const restored = multi(5, ['create /a', 'create /a/b', 'create /a/x', 'delete /a/x'], 3);
  expect(await findDeletion([await diskOf(logOf(...mistake, restored))], '/a')).toMatchObject({ zxid: 3n });
  const deleted = multi(2, ['delete /a/x', 'create /a/x', 'delete /a/x'], 3);
  const disk = await diskOf(logOf(change(1, 'create /a/x'), deleted));
  expect(await findDeletion([disk], '/a')).toMatchObject({ zxid: 2n });
});

function deny(): never {
  throw new UnreadableFileError('permission denied');
}

test('logs that cannot be read are named', async () => {
  const broken = { ...(await diskOf(older, newer)), name: 'zk2', open: deny };
  const named: unknown = expect.stringMatching(/zk2 can't be read: permission denied/);
  expect(await findDeletion([broken], '/a')).toEqual({ kind: 'miss', reason: named });
  expect(await findDeletion([broken, await diskOf(newer)], '/a')).toMatchObject({
    notes: expect.arrayContaining([named]) as unknown,
  });
});

test('logs from long before a deletion of the whole subtree are not read', async () => {
  const disk = await diskOf(older, log(4, '1 open'), log(5, '3 delete /a/2, 3 delete /a', 3000));
  const read: string[] = [];
  const open: DiskFiles['open'] = (file, range) => (read.push(file.name), disk.open(file, range));
  expect(await findDeletion([{ ...disk, open }], '/a')).toMatchObject({ zxid: 5n });
  expect(read).not.toContain('log.1');
});
