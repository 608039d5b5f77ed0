import { randomBytes } from 'node:crypto';
import { rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { checkedManifest, runTar } from '../../../../test/support/zookeeper/archives.js';
import { completeSnapshot, logRecord } from '../../../../test/support/zookeeper/data-files.js';
import {
  dataFolderWith,
  type Files,
  logOf,
  writes,
  zxid,
} from '../../../../test/support/zookeeper/history-files.js';
import {
  change as transaction,
  snapshotWith,
  withDigest,
} from '../../../../test/support/zookeeper/tree-files.js';
import { openLocalBackup } from '../open/local-backup.js';
import { logHeader } from '../../storage/formats/log-format.js';
import { chooseParts } from './choose-file-parts.js';
import type { WriteBytes } from './tar-writer.js';
import { writeArchive } from './write-archive.js';

const about = {
  schema: 'succession.backup/1',
  createdBy: 'test',
  createdAt: 0,
  cluster: 'test',
  platform: 'zookeeper',
  zookeeper: '3.8.0',
  members: [],
  member: 'zk1',
} as const;

/** Each snapshot begins one transaction before the end of a log, as on a server. */
const usual: Files = {
  ...logOf(writes(1, 0x01, 0x11)),
  'snapshot.100000010': completeSnapshot,
  ...logOf(writes(1, 0x12, 0x21)),
  'snapshot.100000020': completeSnapshot,
  ...logOf(writes(1, 0x22, 0x31)),
  'snapshot.100000030': completeSnapshot,
  ...logOf(writes(1, 0x32, 0x41)),
  'snapshot.100000040': completeSnapshot,
  ...logOf(writes(1, 0x42, 0x50)),
};
const allNames = 'log.32 log.42 snapshot.40 snapshot.30 log.22 snapshot.20 log.12';
const rubbish = Buffer.from('rubbish');
const corrupt = Buffer.concat([rubbish, completeSnapshot]);
const say = (): void => undefined;

/** Null deletes a file. */
type Changes = Record<string, Files[string] | null>;

interface Scene {
  readonly files?: Changes;
  readonly atCommit?: Changes;
  readonly atWait?: Changes;
  readonly atCopy?: Changes;
  readonly commits?: readonly [bigint, bigint];
  readonly output?: WriteBytes;
}

async function backUp({ files, atCommit, atWait, atCopy, commits, output }: Scene) {
  const folder = join(dataFolderWith(usual), 'version-2');
  const change = (changes: Changes = {}): void => {
    for (const [name, content] of Object.entries(changes))
      if (content === null) rmSync(join(folder, name));
      else writeFileSync(join(folder, name), content);
  };
  utimesSync(join(folder, 'snapshot.100000040'), 1e9, 1e9);
  change(files);
  const answers = [...(commits ?? [zxid(1, 0x50), zxid(1, 0x60)])];
  const parts = await chooseParts({
    list: async () => {
      const disk = await openLocalBackup(folder, new AbortController().signal);
      if (disk.kind === 'unknown') throw new Error(disk.reason);
      return disk;
    },
    commit: async () => {
      change(atCommit);
      return answers.shift() ?? expect.unreachable();
    },
    wait: async () => change(atWait),
    say,
  });
  change(atCopy);
  const chunks: Buffer[] = [];
  const { manifest, leftOut } = await writeArchive(
    parts,
    about,
    output ?? (async (chunk) => void chunks.push(chunk)),
    say,
  );
  const archive = Buffer.concat(chunks);
  expect(checkedManifest(archive)).toEqual(manifest);
  const names = manifest.files.map(({ path }) => path.replaceAll(/version-2\/|1000000/g, '')).join(' ');
  return { archive, names, last: manifest.last.zxid, leftOut };
}

test('an archive has three snapshots, their logs up to the end of a record, the epochs, and the times of the files', async () => {
  const torn = writes(1, 0x51, 0x51).subarray(0, 30);
  const files = {
    ...logOf(writes(1, 0x42, 0x50), torn, writes(1, 0x52, 0x53)),
    currentEpoch: '1',
    acceptedEpoch: '2',
  };
  const { archive, ...result } = await backUp({ files });
  expect(result).toEqual({
    names: `${allNames} currentEpoch acceptedEpoch`,
    last: '0x100000050',
    leftOut: [],
  });
  expect(runTar(archive, '-xO', 'version-2/log.100000042')).toEqual(
    Buffer.concat([logHeader, writes(1, 0x42, 0x50)]),
  );
  expect(String(runTar(archive, '-xO', 'version-2/acceptedEpoch'))).toBe('2');
  expect(String(runTar(archive, '-tv', 'version-2/snapshot.100000040'))).toMatch(/^-rw------- .*2001/);
});

test.for<[string, Scene, string, number]>([
  [
    'a log that lags',
    { files: logOf(writes(1, 0x42, 0x4f)), atWait: logOf(writes(1, 0x42, 0x50)) },
    allNames,
    0,
  ],
  [
    'a snapshot that ends after the commit',
    { files: { 'snapshot.10000004f': 'ZKSN' }, atCommit: { 'snapshot.10000004f': completeSnapshot } },
    allNames,
    0,
  ],
  [
    'later writes and logs',
    { atCopy: { ...logOf(writes(1, 0x42, 0x55)), ...logOf(writes(2, 1, 5)) } },
    allNames,
    0,
  ],
  ['a log that begins after the commit', { atCommit: logOf(writes(1, 0x51, 0x55)) }, allNames, 0],
  [
    'a purge',
    { atCopy: { 'snapshot.100000020': null, 'log.100000012': null } },
    'log.32 log.42 snapshot.40 snapshot.30 log.22',
    2,
  ],
  [
    'a corrupt snapshot',
    { files: { 'snapshot.100000040': corrupt } },
    'log.22 log.32 log.42 snapshot.30 snapshot.20 log.12 snapshot.10 log.01',
    1,
  ],
  ['an older log without content', { files: { 'log.100000022': '' } }, 'log.32 log.42 snapshot.40', 1],
  [
    'damage that the newest snapshot covers',
    { files: logOf(writes(1, 0x32, 0x35), rubbish, writes(1, 0x37, 0x41)) },
    'log.32 log.42 snapshot.40',
    1,
  ],
])('a backup succeeds despite %s', async ([, scene, names, notes]) => {
  expect(await backUp(scene)).toMatchObject({ names, last: '0x100000050', leftOut: { length: notes } });
});

test.for<[string, Scene]>([
  ['lack the committed transaction', { files: logOf(writes(1, 0x42, 0x4f)) }],
  ['the leader has changed', { files: logOf(writes(1, 0x42, 0x52)), commits: [zxid(1, 0x50), zxid(2, 2)] }],
  [
    'only in snapshot.100000090',
    {
      atCommit: { 'snapshot.100000090': completeSnapshot, ...logOf(writes(2, 1, 2)) },
      commits: [zxid(2, 2), zxid(2, 5)],
    },
  ],
  ['are missing', { files: { 'log.100000032': null } }],
  ['is broken', { files: logOf(writes(1, 0x42, 0x45), rubbish, writes(1, 0x47, 0x50)) }],
  ['a snapshot that is later', { files: { 'snapshot.500000001': completeSnapshot } }],
  [
    'had other znodes than the leader',
    {
      files: {
        'snapshot.100000040': snapshotWith({}, 0x1_0000_0040),
        ...logOf(
          writes(1, 0x32, 0x3f),
          withDigest(transaction(0x1_0000_0040, 'set /a'), 8),
          writes(1, 0x41, 0x41),
        ),
      },
    },
  ],
  ["log.100000032 can't be read", { atCopy: { 'log.100000032': null } }],
  ['snapshot.100000040 differs', { atCopy: { 'snapshot.100000040': corrupt } }],
  ['log.100000042 differs', { atCopy: logOf(writes(1, 0x42, 0x4f)) }],
])('a member gives no backup: %s', async ([reason, scene]) => {
  await expect(backUp(scene)).rejects.toThrow(reason);
});

const large = logOf(writes(1, 0x42, 0x4f), logRecord(zxid(1, 0x50), randomBytes(6_000_000)));

test('the stream of a failed backup is no complete gzip file', async () => {
  const chunks: Buffer[] = [];
  const scene = { files: large, atCopy: { 'snapshot.100000020': corrupt } };
  await expect(backUp({ ...scene, output: async (chunk) => void chunks.push(chunk) })).rejects.toThrow(
    'differs',
  );
  expect(chunks).not.toEqual([]);
  expect(() => gunzipSync(Buffer.concat(chunks))).toThrow('unexpected end');
});

test.for([0, 1_000_000, 6_000_000])('a failure of the output after %i bytes is the result', async (room) => {
  let bytes = 0;
  const output: WriteBytes = async (chunk) => {
    bytes += chunk.length;
    if (bytes <= room) return;
    await setTimeout(50);
    throw new Error('full');
  };
  await expect(backUp({ files: large, output })).rejects.toThrow('full');
});
