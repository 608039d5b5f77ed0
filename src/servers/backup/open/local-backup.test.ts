// Which files of a folder or an archive a recovery takes. test/shell has the archives that the real tar makes.

import { createHash } from 'node:crypto';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { gzipSync } from 'node:zlib';
import { type Header, pack } from 'tar-stream';
import { expect, test } from 'vitest';
import { dataFolderWith, type Files } from '../../../../test/support/zookeeper/history-files.js';
import {
  early,
  lost,
  served,
  standalone,
  without,
} from '../../../../test/support/zookeeper/recorded-histories.js';
import { manifestName } from '../create/manifest.js';
import { openLocalBackup } from './local-backup.js';

const below = (folder: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([name, bytes]) => [`${folder}/${name}`, bytes]));
const only = (files: Files, start: string): Files =>
  Object.fromEntries(Object.entries(files).filter(([name]) => name.startsWith(start)));

const ours = below('version-2', served);
const manifest = {
  schema: 'succession.backup/1',
  createdBy: 'succession 0.4.0',
  createdAt: 3000,
  cluster: 'west',
  platform: 'zookeeper',
  zookeeper: '3.8.0',
  members: [],
  member: 'zk1',
  last: { zxid: '0x300000005', foundIn: 'log', at: 3000 },
  files: Object.entries(ours).map(([path, bytes]) => ({
    path,
    bytes: bytes.length,
    sha256: createHash('sha256').update(bytes).digest('hex'),
  })),
};
const backup = { ...ours, [manifestName]: JSON.stringify(manifest) };

function tarOf(files: Files, ...further: (Partial<Header> & { name: string })[]): Promise<Buffer> {
  const tar = pack();
  for (const [name, bytes] of Object.entries(files)) tar.entry({ name }, bytes);
  for (const header of further) tar.entry(header, '');
  tar.finalize();
  return buffer(tar);
}

function folderOf(files: Files): string {
  const folder = join(dataFolderWith({}), 'brought');
  for (const [path, bytes] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), bytes);
  }
  return folder;
}

/** The snapshots and logs that were taken, with their content, or the kind of the refusal. */
async function taken(from: string | Buffer) {
  const source = typeof from === 'string' ? from : { name: 'a pipe', chunks: Readable.from([from]) };
  const disk = await openLocalBackup(source, new AbortController().signal);
  if (disk.kind === 'unknown') return disk.fault;
  const files = disk.listing.files.map(async (file) => [
    file.name,
    sum(await buffer(disk.open(file, 'all'))),
  ]);
  return Object.fromEntries(await Promise.all(files)) as unknown;
}

const sum = (bytes: Buffer | string) => createHash('md5').update(bytes).digest('hex');
const sumsOf = (files: Files) =>
  Object.fromEntries(
    Object.entries(without(files, 'currentEpoch', 'acceptedEpoch')).map(([name, bytes]) => [
      name,
      sum(bytes),
    ]),
  );
/** It was finished at the zxid 0x195. */
const snapshot = standalone['snapshot.192'] ?? Buffer.alloc(0);
const logs = only(standalone, 'log.');

test.each<[string, Files, Files | 'bad-files' | 'not-judged']>([
  ['a backup', backup, served],
  ['a backup in a further folder', below('west', backup), served],
  ['a backup with a note', { ...backup, 'version-2/README': 'x' }, served],
  [
    'a backup with another log under the same name',
    { ...backup, ...below('version-2', only(lost, 'log.')) },
    'bad-files',
  ],
  ['a backup without its last log', without(backup, 'version-2/log.300000001'), 'bad-files'],
  ['a backup with a further snapshot', { ...backup, 'version-2/snapshot.192': snapshot }, 'bad-files'],
  ['a backup with half a manifest', { ...backup, [manifestName]: '{"schema"' }, 'bad-files'],
  [
    'a backup of a later release',
    { ...backup, [manifestName]: '{"schema":"succession.backup/2"}' },
    'bad-files',
  ],
  [
    'a dataDir and a dataLogDir',
    { ...below('data/version-2', only(served, 'snap')), ...below('log/version-2', only(served, 'log')) },
    served,
  ],
  [
    'snapshots, and logs in a deeper folder',
    { ...below('version-2', only(served, 'snap')), ...below('log/version-2', only(served, 'log')) },
    served,
  ],
  [
    'a dataDir with the backup of a run',
    below('data', { ...ours, ...below('succession-backup/r/version-2', lost) }),
    served,
  ],
  ['only the backup of a run', below('succession-backup/r/version-2', early), early],
  ['a dataDir with an old copy', below('data', { ...ours, ...below('version-2.old', lost) }), served],
  [
    'the snapshots of two servers',
    { ...below('zk1', ours), ...below('zk2/version-2', only(early, 'snap')) },
    'not-judged',
  ],
  [
    'the logs of two servers',
    { ...below('zk1', ours), ...below('zk2/version-2', only(lost, 'log')) },
    'not-judged',
  ],
  ['a renamed snapshot', { 'zk.snap': snapshot, notes: 'x' }, { 'snapshot.195': snapshot }],
  [
    'a renamed snapshot with gzip',
    { 'zk.gz': gzipSync(snapshot), 'notes.gz': gzipSync('x') },
    { 'snapshot.195.gz': gzipSync(snapshot) },
  ],
  ['a renamed snapshot beside a named one', { ...served, 'zk.snap': snapshot }, served],
  ['a renamed snapshot with logs', { 'zk.snap': snapshot, ...logs }, 'bad-files'],
  ['a renamed snapshot that is cut off', { 'zk.snap': Buffer.from(snapshot).subarray(0, 2000) }, 'bad-files'],
  ['two renamed snapshots', { 'a.snap': snapshot, 'b.snap': snapshot }, 'not-judged'],
  ['logs, and the draft of a snapshot', { ...logs, 'snapshot.192.tmp': snapshot }, logs],
])('%s', async (_, files, expected) => {
  const result = typeof expected === 'string' ? expected : sumsOf(expected);
  expect(await taken(folderOf(files)), 'as a folder').toEqual(result);
  expect(await taken(gzipSync(await tarOf(files))), 'as an archive').toEqual(result);
});

test.each(['version-2', '.'])(
  'a folder with a complete %s is meant, whatever lies below it',
  async (place) => {
    const folder = folderOf({ ...below(place, served), ...below('old/version-2', early) });
    expect(await taken(folder)).toEqual(sumsOf(served));
  },
);

test.each([
  ['version-2/log.400000001', 'not-judged'],
  ['log/version-2', 'not-judged'],
  ['notes', sumsOf(only(served, 'snap'))],
])('a folder with the link %s, which has no target', async (path, expected) => {
  const folder = folderOf({ ...below('version-2', only(served, 'snap')), 'log/notes': '' });
  symlinkSync('absent', join(folder, path));
  expect(await taken(folder)).toEqual(expected);
});

test.each<[string, Partial<Header> & { name: string }]>([
  ['a log twice', { name: 'version-2/log.300000001' }],
  [
    'only a link for a log',
    { name: 'version-2/log.400000001', type: 'symlink', linkname: 'version-2/log.300000001' },
  ],
  ['only a link for a folder', { name: 'log/version-2', type: 'symlink', linkname: '/mnt' }],
  ['a path above its folder', { name: '../notes' }],
  ['an absolute path', { name: '/notes' }],
])('an archive with %s is refused', async (_, header) => {
  expect(await taken(await tarOf(ours, header))).toBe('bad-files');
});

test('an archive can have folders, other links, and a hard link for a log', async () => {
  const tar = await tarOf(
    { ...without(ours, 'version-2/log.300000001'), saved: served['log.300000001'] ?? '' },
    { name: 'version-2', type: 'directory' },
    { name: 'notes', type: 'symlink', linkname: '/mnt' },
    { name: 'version-2/log.300000001', type: 'link', linkname: 'saved' },
  );
  expect(await taken(tar)).toEqual(sumsOf(served));
});

test('an archive that ends between two files, or within one, is refused', async () => {
  const tar = await tarOf(ours);
  for (const cut of [tar.subarray(0, -1024), tar.subarray(0, -1500), gzipSync(tar).subarray(0, -4)])
    expect(await taken(cut)).toBe('bad-files');
});
