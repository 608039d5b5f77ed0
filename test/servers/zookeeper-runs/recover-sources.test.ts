// `succession recover` and `status --deep` meet disks of real servers that lack transactions, or only seem to.
// @module-tag long

import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';
import { createNode, statNode } from '../../../src/clients/zookeeper/client.js';
import { statusSchema } from '../../../src/output/status/status-schema.js';
import { recoverySchema } from '../../../src/planner/recovery/recovery.js';
import { viewOf } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { adler32 } from '../../../src/servers/storage/formats/adler32.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { finishedReport, losingLab } from '../../support/zookeeper/lost-quorum.js';

const members = ['zk1', 'zk2', 'zk3'];
const planSchema = z.object({
  schema: z.string(),
  stages: z.tuple([z.object({ recovery: recoverySchema })]),
});
const oneLine = (text: string): string => text.replaceAll(/\s+/g, ' ');

/** A new ensemble with these further settings. With `dataLogDir`, its logs are in the folder `txlog` of each host. */
async function labWith(settings: readonly string[], version: string | null = null) {
  const lab = await losingLab(members, [], { version });
  const { cluster, clusterFile } = lab.lab;
  const hasLogDir = settings.includes('dataLogDir');
  const snapshotsOf = (member: string): string => join(lab.dataOf(member), 'version-2');
  const logsOf = (member: string): string =>
    hasLogDir ? join(lab.dataOf(member), '../txlog/version-2') : snapshotsOf(member);
  await lab.emptyDisks(...members);
  for (const member of members) {
    const lines = settings.map((line) =>
      line === 'dataLogDir' ? `${line}=${join(logsOf(member), '..')}` : line,
    );
    appendFileSync(viewOf(cluster, member).configurationPath, `\npreAllocSize=256\n${lines.join('\n')}\n`);
  }
  const paths = { ...cluster.paths, ...(hasLogDir && { dataLogDirectory: '{directory}/txlog' }) };
  writeFileSync(clusterFile, renderClusterFile({ ...cluster, paths }));
  await lab.start(...members);
  return {
    ...lab,
    snapshotsOf,
    logsOf,
    /** The paths, the oldest first. */
    filesOf: (member: string, kind: 'log' | 'snapshot'): readonly string[] => {
      const folder = (kind === 'log' ? logsOf : snapshotsOf)(member);
      const names = readdirSync(folder).filter((name) => name.startsWith(`${kind}.`));
      return names.toSorted((a, b) => zxidIn(a) - zxidIn(b)).map((name) => join(folder, name));
    },
    lose: async (...lost: readonly string[]): Promise<void> => {
      await lab.emptyDisks(...lost);
      if (hasLogDir) for (const member of lost) rmSync(logsOf(member), { recursive: true });
    },
    planned: async (...args: readonly string[]) => {
      const { status, out, err } = await lab.command('recover', '--dry-run', '-o', 'json', ...args);
      expect(status, err + out).toBe(0);
      const plan = planSchema.parse(JSON.parse(out));
      return { schema: plan.schema, ...plan.stages[0].recovery };
    },
    /** The message of a recovery that `--confirm` does not start. */
    refused: async (...args: readonly string[]): Promise<string> => {
      const { status, err } = await lab.command('recover', '--confirm', 'test', ...args);
      expect(status, err).toBe(5);
      return oneLine(err);
    },
    deepStatus: async (): Promise<string> =>
      oneLine((await lab.command('status', '--deep', '--details')).out),
  };
}

function zxidIn(name: string): number {
  return Number.parseInt(name.split('.')[1] ?? '', 16);
}

function overwrite(path: string, from: number, to: number, value = 0): void {
  writeFileSync(path, readFileSync(path).fill(value, from, to));
}

test('an intact disk wins against one with a hole, a damaged source needs a consent, and the kept disks stay', async () => {
  const lab = await labWith([]);
  await lab.write('zk1', '/before', 600);
  await lab.order('kill', ...members);
  await lab.lose('zk3');
  overwrite(lab.filesOf('zk1', 'log')[0] ?? '', 20_480, 24_576);
  expect(await lab.deepStatus()).toMatch(/damaged-data.*zk1.*are missing/);
  expect(await lab.planned()).toMatchObject({
    schema: 'succession.plan/4',
    source: { host: 'zk2', integrity: { kind: 'whole' } },
    disks: [{ kind: 'damaged' }, { kind: 'data' }, { kind: 'empty' }],
  });
  expect(await lab.refused('--from-disk', 'zk1')).toMatch(
    /zk1 is not intact: log\.100000001 is broken.*the transactions 0x1\w+ to 0x1\w+ are missing.*--allow-damaged-source/,
  );

  const first = await lab.recover();
  await lab.expectNodes(members, '/before', 600);
  expect(first.tasks.find(({ kind }) => kind === 'compare-data')?.outputs.dataComparison).toEqual({
    withSource: { kind: 'equal', by: 'first-transaction' },
    betweenServers: 'digests',
  });
  for (const member of members) expect((await lab.observe(member)).digestMismatches, member).toBe(0);
  const kept = join(lab.dataOf('zk1'), 'succession-backup', first.run);
  expect((await run(lab.home, 'show', first.run, '--details')).out).toContain(`backups delete ${first.run}`);
  expect(existsSync(kept)).toBe(true);

  const back = ['--from-backup', first.run, '--from-disk', 'zk1'];
  expect(await lab.refused(...back)).toContain('is not intact');
  const { recovery } = await lab.recover(...back, '--allow-damaged-source');
  const count = (await lab.namesOn('zk2', '/before')).length;
  const last = await lab.on(
    'zk2',
    async (connection) => (await statNode(connection, `/before/${count - 1}`))?.czxid,
  );
  expect(last).toBe(BigInt(recovery?.source.last.zxid ?? 0));
  expect(existsSync(kept)).toBe(true);
});

test(
  'later transactions of a damaged disk are named before they are given up, and missing logs are found',
  sweep,
  async () => {
    const lab = await labWith(['snapCount=150']);
    await lab.write('zk1', '/before', 100);
    await lab.order('kill', 'zk2');
    await lab.serving('zk1', 'zk3');
    await lab.write('zk1', '/later', 500);
    await lab.order('kill', ...members);
    await lab.lose('zk3');
    const folder = join(lab.home, 'saved');
    cpSync(lab.snapshotsOf('zk1'), folder, { recursive: true });
    for (const snapshot of lab.filesOf('zk1', 'snapshot').slice(1)) rmSync(snapshot);
    rmSync(lab.filesOf('zk1', 'log').at(-2) ?? '');
    const plan = await lab.command('recover', '--dry-run');
    expect(oneLine(plan.out), plan.err).toMatch(
      /from the disk of zk2.*Its transactions after 0x\w+, up to 0x\w+, are given up/,
    );
    expect(await lab.refused('--from-folder', lab.snapshotsOf('zk1'))).toMatch(
      /the transactions 0x\w+ to 0x\w+ are missing/,
    );

    for (const name of readdirSync(folder).filter((one) => one.startsWith('log.')))
      rmSync(join(folder, name));
    expect(await lab.refused('--from-folder', folder)).toMatch(/no transaction log.*can have parts of them/);
    rmSync(lab.filesOf('zk1', 'log')[0] ?? '');
    expect(await lab.deepStatus()).toMatch(/damaged-data.*zk1.*the transactions before 0x\w+ are missing/);
  },
);

test(
  'cut compressed snapshots are passed over, in a recovery and in the backup of a run',
  sweep,
  async () => {
    const lab = await labWith(['snapCount=150', 'snapshot.compression.method=gz']);
    const cutTwo = (member: string): void => {
      for (const snapshot of lab.filesOf(member, 'snapshot').slice(-2)) truncateSync(snapshot, 200);
    };
    await lab.write('zk1', '/before', 600);
    await lab.order('kill', ...members);
    await lab.start(...members);
    await lab.write('zk1', '/later', 1);
    cutTwo('zk1');
    const change = finishedReport(await lab.command('apply', '--restart', 'zk2', '--yes', '-o', 'json'));
    await lab.order('kill', ...members);
    await lab.lose('zk2', 'zk3');
    expect(
      (await lab.planned('--from-backup', change.run, '--from-disk', 'zk1')).source.integrity?.kind,
    ).toBe('whole');
    cutTwo('zk1');
    await lab.recover();
    await lab.expectNodes(members, '/before', 600);
  },
);

test('logs alone from a later epoch never win against a disk with its snapshot', sweep, async () => {
  const lab = await labWith(['dataLogDir'], '3.4');
  await lab.write('zk1', '/before', 300);
  await lab.elect(1, ...members);
  await lab.write('zk1', '/later', 20);
  await lab.order('kill', ...members);
  await lab.lose('zk3');
  rmSync(lab.snapshotsOf('zk1'), { recursive: true });
  rmSync(lab.filesOf('zk1', 'log')[0] ?? '');
  const report = await lab.recover();
  expect(report.recovery).toMatchObject({ source: { host: 'zk2' }, disks: [{ kind: 'unusable' }, {}, {}] });
  expect(
    report.tasks.find(({ kind }) => kind === 'compare-data')?.outputs.dataComparison?.withSource,
  ).toEqual({
    kind: 'not-compared',
    because: 'no-digest',
  });
  await lab.expectNodes(members, '/before', 300);
});

test('two small histories, a log disk that is not mounted, and logs behind links', sweep, async () => {
  const lab = await labWith(['snapCount=150', 'dataLogDir']);
  await lab.write('zk1', '/before', 400);
  await lab.order('kill', ...members);
  await lab.lose('zk2', 'zk3');
  await lab.elect(2, 'zk2', 'zk3');
  await lab.namesOn('zk2', '/');
  await lab.order('kill', 'zk2', 'zk3');
  expect(await lab.refused()).toMatch(
    /disk of zk[23] ranks first, but zk1 has another history.*--from-disk zk1/,
  );
  await lab.lose('zk2', 'zk3');

  const { last } = (await lab.planned()).source;
  const otherDisk = join(lab.home, 'other disk');
  renameSync(lab.logsOf('zk1'), otherDisk);
  expect(await lab.refused()).toMatch(/its logs are missing.*Is its disk mounted\?/);
  const status = oneLine((await lab.command('status', '--details')).out);
  expect([
    status.includes('is mounted. Do not start the server without its logs'),
    status.includes('by hand'),
  ]).toEqual([true, false]);

  mkdirSync(lab.logsOf('zk1'));
  const logs = readdirSync(otherDisk);
  for (const name of logs) symlinkSync(join(otherDisk, name), join(lab.logsOf('zk1'), name));
  const report = await lab.recover();
  expect(report.recovery?.source.last).toEqual(last);
  await lab.expectNodes(members, '/before', 400);
  rmSync(otherDisk, { recursive: true });
  const kept = join(lab.logsOf('zk1'), '../succession-backup', report.run, 'version-2');
  expect(logs.filter((name) => existsSync(join(kept, name)))).toEqual(logs);
});

test.skipIf(process.getuid?.() !== 0)(
  'a version-2 that is a link to a full disk is found before any change',
  async () => {
    const lab = await labWith([]);
    await lab.write('zk1', '/before', 10);
    await lab.order('kill', ...members);
    const small = join(lab.home, 'small');
    mkdirSync(small);
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64k', 'tmpfs', small]);
    onTestFinished(() => void execFileSync('umount', [small]));
    rmSync(lab.snapshotsOf('zk2'), { recursive: true });
    symlinkSync(small, lab.snapshotsOf('zk2'));
    expect(await lab.refused('--dry-run')).toMatch(
      /zk2: \S+version-2 has .* free.*disk of zk1: epoch 1, intact/,
    );
  },
);

test('writes that are lost without a trace in the files show in the digest after the start', async () => {
  const lab = await labWith([]);
  await lab.write('zk1', '/first', 5);
  await lab.write('zk1', '/other', 5);
  await lab.elect(1, ...members);
  const create = (path: string) =>
    lab.on('zk1', (connection) => createNode(connection, path, Buffer.alloc(0), 'persistent'));
  await create('/first/lost');
  await lab.elect(1, ...members);
  await create('/other/later');
  await lab.order('kill', ...members);
  await lab.lose('zk2', 'zk3');
  for (const snapshot of lab.filesOf('zk1', 'snapshot').slice(1)) rmSync(snapshot);
  rmSync(lab.filesOf('zk1', 'log')[1] ?? '');
  expect(await lab.refused()).toMatch(/digests before and after a change of the leader differ/);

  // If the new epoch had begun with a write, the files would give no sign.
  const log = lab.filesOf('zk1', 'log')[1] ?? '';
  writeFileSync(log, withoutFirstDigest(readFileSync(log)));
  const stopped = await lab.command('recover', '--confirm', 'test');
  expect([stopped.status, oneLine(stopped.err)]).toEqual([
    4,
    expect.stringContaining('another tree than the source'),
  ]);
  // If a client had written first, the comparison would rely on these counts from the loading of the logs.
  for (const member of members)
    expect((await lab.observe(member)).digestMismatches, member).toBeGreaterThan(0);
  const resumed = await run(lab.home, 'resume', '--ignore', 'compare-data');
  expect([resumed.status, oneLine(resumed.out + resumed.err)]).toEqual([
    0,
    expect.stringContaining('In doubt'),
  ]);
});

/** The log with another version number in the digest of its first record, which readers and servers then pass over. */
function withoutFirstDigest(log: Buffer): Buffer {
  const content = log.subarray(28, 28 + log.readInt32BE(24));
  content.writeInt32BE(1, content.length - 12);
  log.writeUInt32BE(adler32(content), 20);
  return log;
}

test(
  'a transaction that is too large is no damage, and no disk is replaced while it would keep the servers down',
  sweep,
  async () => {
    const lab = await labWith([]);
    await lab
      .on('zk1', async (connection) => {
        for (let index = 0; index < 25; index += 1)
          await createNode(connection, `/${index}${'x'.repeat(100_000)}`, Buffer.alloc(0), 'ephemeral');
      })
      .catch(() => undefined);
    await expect.poll(async () => lab.leaderOf(members), { timeout: 60_000 }).toBe('none');
    await lab.order('kill', ...members);
    await lab.order('start', ...members);
    const refusal = async (): Promise<string> => oneLine((await lab.command('recover', '--dry-run')).err);
    await expect.poll(refusal, { timeout: 60_000 }).toMatch(/-Djute\.maxbuffer=25\d{5}/);
    expect(await lab.deepStatus()).not.toContain('damaged-data');
    const [first] =
      statusSchema.parse(JSON.parse((await lab.command('status', '-o', 'json')).out)).next ?? [];
    expect(first?.purpose).toMatch(/^first correct the cause: .*-Djute\.maxbuffer/);
    // Two members can lack that transaction, and serve again. The command is then the restart of the third.
    expect(first?.command).toMatch(/^succession (?:status|apply --restart) /);
  },
);
