// @module-tag long
// `tree` on real servers. It says what ZooKeeper's own classes load from the same files, now and at past moments.

import { execFile } from 'node:child_process';
import { cpSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test } from 'vitest';
import * as z from 'zod';
import { treeSchema } from '../../../src/output/tree/tree-schema.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { tree, type TreeOptions } from '../../../src/operations/tree.js';
import { openLocalBackup } from '../../../src/servers/backup/open/local-backup.js';
import { snapshotSpan } from '../../../src/servers/recovery/point-in-time/snapshot-span.js';
import { newestFirst, zxidText } from '../../../src/servers/storage/disk/disk-files.js';
import { expectDeletionSeen } from '../../support/commands/inspection.js';
import { creation, deletion, members, restoreLab, setting } from '../../support/zookeeper/restore-lab.js';
import { dataFolderWith } from '../../support/zookeeper/history-files.js';

const source = join(import.meta.dirname, '../../support/zookeeper/history/MixedHistory.java');

const loadedSchema = z.object({
  path: z.string(),
  value: z.string().nullable(),
  acl: z.array(z.tuple([z.number(), z.string(), z.string()])),
  owner: z.string(),
  stat: z.looseObject({ dataLength: z.number(), numChildren: z.number() }),
});
type Loaded = z.infer<typeof loadedSchema>;

async function classesOf(version: string, compression: string) {
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(found.what);
  const { java, classPath } = found.distribution;
  const settings = ['snapCount=200', 'preAllocSize=64', 'forceSync=no', 'extendedTypesEnabled=true']
    .concat(compression === '' ? [] : `snapshot.compression.method=${compression}`)
    .map((one) => `-Dzookeeper.${one}`);
  const options = [
    ...settings,
    '-Dfile.encoding=UTF-8',
    '-Dstdout.encoding=UTF-8',
    '-XX:TieredStopAtLevel=1',
  ];
  return async (...args: readonly string[]): Promise<readonly Loaded[]> => {
    const { stdout } = await promisify(execFile)(java, [...options, '-cp', classPath, source, ...args], {
      maxBuffer: 2 ** 28,
    });
    return [...stdout.matchAll(/^ZNODE (.*)$/gm)].map(([, line = '']) =>
      loadedSchema.parse(JSON.parse(line)),
    );
  };
}

function kindOf({ owner }: Loaded): string {
  if (owner === '0x0') return 'persistent';
  return owner === '0x8000000000000000' ? 'container' : /^0xff0000.{10}$/.test(owner) ? 'ttl' : 'ephemeral';
}

function sumsOf(all: readonly Loaded[], path: string) {
  const own = all.filter((one) => path === '/' || `${one.path}/`.startsWith(`${path}/`));
  return {
    path,
    znodes: own.length,
    bytes: own.reduce((sum, { stat }) => sum + stat.dataLength, 0),
    ephemerals: own.filter((one) => kindOf(one) === 'ephemeral').length,
    children: own[0]?.stat.numChildren,
  };
}

async function expectSame(all: readonly Loaded[], options: TreeOptions): Promise<void> {
  // A server changes the znodes below /zookeeper without transactions.
  for (const loaded of all.filter(({ path }) => !/^\/(?:@\/|zookeeper)/.test(path))) {
    const { path, value, stat } = loaded;
    const outcome = await tree({ ...options, path, value: true });
    if (outcome.kind === 'failed') throw new Error(outcome.message);
    const { znode, total, subtrees, isIntact, largestValues } = outcome.tree;
    const acl = loaded.acl.map(([bits, scheme, id]) => ({
      scheme,
      id: scheme === 'digest' ? 'app:x' : id,
      permissions: [4, 8, 1, 2, 16].map((bit, at) => (bits & bit ? 'cdrwa'[at] : '')).join(''),
    }));
    const kind = kindOf(loaded);
    expect({ path, isIntact, ...znode }).toEqual({
      path,
      isIntact: true,
      kind,
      ttlMs: kind === 'ttl' ? 3_600_000 : null,
      stat,
      acl,
      value,
    });
    expect([total, ...subtrees]).toMatchObject([total, ...subtrees].map((one) => sumsOf(all, one.path)));
    if (path === '/')
      expect(largestValues[0]?.bytes).toBe(Math.max(...all.map((one) => one.stat.dataLength)));
  }
}

test.for([
  // The client of 3.4.14 finds no server from Java 14 on (ZOOKEEPER-3779).
  ['3.4.10', '', 1],
  ['3.8.0', 'gz', 2],
  ['3.10.0', 'snappy', 3],
  ['3.10.0', '', 4],
] as const)('%s with the compression "%s"', { timeout: 600_000 }, async ([version, compression, seed]) => {
  const [run, fromFolder] = [await classesOf(version, compression), dataFolderWith({})];
  await run('write', fromFolder, String(seed));
  const copyWith = (isKept: (name: string) => boolean): string => {
    const copy = dataFolderWith({});
    for (const name of readdirSync(join(fromFolder, 'version-2')).filter(isKept))
      cpSync(join(fromFolder, 'version-2', name), join(copy, 'version-2', name));
    return copy;
  };
  const last = await run(
    'load',
    copyWith(() => true),
  );
  expect(new Set(last.map(kindOf)).size).toBe(version.startsWith('3.4.') ? 2 : 4);
  await expectSame(last, { fromFolder });

  const files = await openLocalBackup(fromFolder, new AbortController().signal);
  if (files.kind === 'unknown') throw new Error(files.reason);
  const fuzzy: bigint[] = [];
  for (const snapshot of newestFirst(files.listing.files, 'snapshot').slice(1)) {
    const end = (await snapshotSpan(files, snapshot))?.end ?? 0n;
    if (end > snapshot.zxid + 3n) fuzzy.push(end);
  }
  expect(fuzzy.length).toBeGreaterThan(1);
  // `tree` starts from a snapshot that was written under load, and ZooKeeper from an empty tree.
  for (const end of fuzzy.slice(0, 2)) {
    const onlyLogs = copyWith((name) => /^log\.|^snapshot\.0\b/.test(name));
    await expectSame(await run('load', onlyLogs, zxidText(end)), { fromFolder, before: zxidText(end + 1n) });
  }
});

test('on hosts it reads a follower, and needs no quorum', { timeout: 600_000 }, async () => {
  const lab = await restoreLab('3.8');
  const summaryOf = async (...args: readonly string[]) => {
    const { status, out, err } = await lab.command('tree', ...args, '-o', 'json');
    expect(status, err).toBe(0);
    return treeSchema.parse(JSON.parse(out));
  };
  const bytes = Buffer.from(Array.from({ length: 300_000 }, (_, index) => index % 256));
  await lab.commit([creation('/limit', bytes), creation('/jobs'), creation('/jobs/1')]);
  const before = await lab.nextZxid();
  await lab.commit([setting('/limit', 'later')], [deletion('/jobs/1'), deletion('/jobs')]);
  const next = await lab.nextZxid();

  await expectDeletionSeen(lab.command, '/jobs', 2);
  const leader = await lab.leaderOf(members);
  expect((await summaryOf()).source).toEqual({
    kind: 'disk',
    host: expect.not.stringMatching(leader) as string,
  });
  expect((await summaryOf('--from-disk', leader)).source).toEqual({ kind: 'disk', host: leader });
  const program = join(import.meta.dirname, '../../../bin/succession');
  const args = ['tree', '/limit', '--before', before, '--value', '--cluster', lab.lab.clusterFile];
  const { stdout } = await promisify(execFile)(program, [...args, '--home', lab.home], {
    encoding: 'buffer',
  });
  expect(stdout.equals(bytes)).toBe(true);

  const unknown = await lab.command('tree', '--from-backup', '20270101-000000-aaaa');
  expect([unknown.status, unknown.err]).toEqual([5, expect.stringContaining('No backup of run')]);

  await lab.order('kill', 'zk1');
  await lab.serving('zk2', 'zk3');
  await lab.write('zk2', '/last', 3);
  await lab.order('kill', 'zk2', 'zk3');
  const stopped = await summaryOf('/last');
  expect(stopped).toMatchObject({ total: { znodes: 4 }, warnings: [expect.stringContaining('ranks first')] });
  expect(BigInt(stopped.last?.zxid ?? 0)).toBeGreaterThan(BigInt(next));
});
