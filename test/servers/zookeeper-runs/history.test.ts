// `succession history` lists what ZooKeeper's own classes read in the same logs, and its commands work as printed.
// @module-tag long

import { execFile } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, test, vi } from 'vitest';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { createNode, makeNode, statNode } from '../../../src/clients/zookeeper/client.js';
import { newSession, openConnection } from '../../../src/clients/zookeeper/connection.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { type History, historySchema } from '../../../src/output/history/history-schema.js';
import { clientReach, viewOf } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { sweepSeed } from '../../support/all-cases.js';
import { type CommandEnd, run } from '../../support/commands/command.js';
import { kafkaBrokers } from '../../support/zookeeper/kafka.js';
import { finishedReport } from '../../support/zookeeper/lost-quorum.js';
import { freePort } from '../../support/zookeeper/ssh-server.js';
import { appAcl, creation, members, restoreLab, writeHistory } from '../../support/zookeeper/restore-lab.js';

function parsed({ status, out, err }: CommandEnd): History {
  expect(status, err).toBe(0);
  expect(out).not.toContain(appAcl[0]?.id);
  return historySchema.parse(JSON.parse(out));
}

async function javaLines(version: string, ...words: readonly string[]): Promise<readonly string[]> {
  const found = await findDistribution(version);
  if (found.kind === 'missing') throw new Error(found.what);
  const { java, classPath } = found.distribution;
  // Debian's ZooKeeper brings this library of its tools.
  const options = ['-XX:TieredStopAtLevel=1', '-cp', `${classPath}:/usr/share/java/commons-cli.jar`];
  return (await promisify(execFile)(java, [...options, ...words], { maxBuffer: 2 ** 28 })).stdout.split('\n');
}

test.for(['3.4.14', '3.8', '3.10.0'])('a seeded history on %s', { timeout: 600_000 }, async (version) => {
  const lab = await restoreLab(version, ['snapCount=1000', 'extendedTypesEnabled=true']);
  const ask = async (...args: readonly string[]): Promise<History> =>
    parsed(await lab.command('history', ...args, '-o', 'json'));
  const seeded = (client: number) => ({
    seed: 1 + client + 7 * (sweepSeed ?? 0),
    writes: 400,
    hasKinds: version !== '3.4.14',
  });
  const jobs = Array.from({ length: 40 }, (_, index) => creation(`/jobs/${index}`));
  await lab.commit([creation('/app'), creation('/jobs'), ...jobs]);
  await Promise.all(
    members.map((member, client) => lab.asApp((own) => writeHistory(own, '/app', seeded(client)), member)),
  );

  const leader = await lab.leaderOf(members);
  await lab.order('kill', leader);
  await lab.start(leader);
  await lab.serving(...members);

  // These clients die without a word, so their sessions expire.
  const death = new AbortController();
  const place = { ...serverReach(clientReach(lab.lab.cluster), 'zk2'), signal: death.signal };
  await lab.on('zk2', (own) => makeNode(own, '/alive'));
  for (const name of ['a', 'b', 'c']) {
    const own = await openConnection({
      ...place,
      session: newSession(),
      sessionTimeoutMs: 10_000,
      handshakeMs: 10_000,
    });
    await createNode(own, `/alive/${name}`, Buffer.alloc(0), 'ephemeral');
  }
  death.abort();

  // Without a login, only `cons` and the logs of 3.4 have the address.
  const deleter = await lab.on('zk3', async (own) => {
    await Promise.all([
      removeBelow(own, '/jobs'),
      lab.asApp((other) => writeHistory(other, '/app', seeded(3))),
    ]);
    const session = `0x${own.session.id.toString(16)}`;
    expect.soft((await ask('/jobs')).clients?.[session]).toMatchObject({
      member: 'zk3',
      knownFrom: 'connection',
      address: expect.stringMatching(/^127\./) as unknown,
    });
    return session;
  });
  await vi.waitFor(() => lab.on('zk1', async (own) => expect(await statNode(own, '/alive/c')).toBeNull()), {
    timeout: 60_000,
    interval: 1000,
  });

  const all = await ask();
  expect.soft(all).toMatchObject({ reachesBack: true, warnings: [] });
  expect.soft(all.source).not.toContain(await lab.leaderOf(members));
  expect
    .soft(all.deletions[0])
    .toMatchObject({ session: deleter, path: '/jobs', znodes: 41, deletesTop: true });
  expect.soft(all.clients?.[deleter]?.knownFrom).toBe(version === '3.4.14' ? 'log' : undefined);
  const writer = all.writes.find(({ path }) => path.startsWith('/app'))?.session ?? '';
  expect.soft(all.clients?.[writer]).toMatchObject({ knownFrom: 'log' });
  expect.soft(all.events.filter(({ kind }) => kind === 'election')).not.toEqual([]);
  expect.soft(all.events.filter(({ kind }) => kind === 'expired')).toMatchObject([{ count: 3 }]);
  expect.soft((await ask('/alive/c')).changes?.map(({ kind }) => kind)).toEqual(['create', 'endSession']);

  const folder = await lab.copyFiles();
  const logs = join(folder, 'version-2');
  const copied = parsed(
    await run(lab.home, 'history', '--from-folder', folder, '--details', '--limit', '100000', '-o', 'json'),
  );
  const program = join(import.meta.dirname, '../../support/zookeeper/history/ListChanges.java');
  const theirs = (await javaLines(version, program, logs)).filter((line) => line.startsWith('CHANGE '));
  const ours = (copied.changes ?? []).filter(({ kind }) => kind !== 'endSession');
  expect.soft(theirs.length).toBeGreaterThan(300);
  expect
    .soft(
      ours.map(
        (one) => `CHANGE ${one.zxid} ${one.at} ${one.session} ${one.kind} ${one.valueBytes} ${one.path}`,
      ),
    )
    .toEqual(theirs);
  const counts = [
    ...copied.deletions.map(({ znodes }) => znodes),
    ...copied.writes.flatMap((line) => Object.values(line.counts)),
  ];
  expect.soft(counts.reduce((sum, count) => sum + count)).toBe(copied.changes?.length);
  const dumped: string[] = [];
  for (const name of readdirSync(logs).filter((one) => one.startsWith('log.')))
    dumped.push(
      ...(await javaLines(
        version,
        'org.apache.zookeeper.server.persistence.TxnLogToolkit',
        join(logs, name),
      )),
    );
  const headers = new Set(
    dumped.flatMap((line) => /session (0x\w+) cxid \w+ zxid (0x\w+)/.exec(line)?.slice(1).join() ?? []),
  );
  expect.soft(headers.size).toBe(copied.searched?.transactions);
  expect.soft(copied.changes?.filter(({ session, zxid }) => !headers.has(`${session},${zxid}`))).toEqual([]);

  // The commands for the members, and for the copy.
  for (const source of [[], ['--from-folder', folder]]) {
    const { out } = await lab.command('history', '/jobs', ...source);
    const [, line = ''] = /^ +undo: (.*)$/m.exec(out) ?? [];
    const env = { ...process.env, SUCCESSION_HOME: lab.home };
    const { stdout } = await promisify(execFile)('sh', ['-c', `${line} --confirm test -o json`], { env });
    expect(finishedReport({ status: 0, signal: null, out: stdout, err: out }).restore?.creates).toBe(41);
    await lab.expectNodes(members, '/jobs', 40);
    await lab.on('zk1', (own) => removeBelow(own, '/jobs'));
  }

  await lab.order('kill', ...members);
  expect((await ask('/jobs')).totals.deletions).toBe(3);
});

test(
  'the deletion of a topic stands out among the writes of Kafka on 3.8',
  { timeout: 600_000 },
  async () => {
    const lab = await restoreLab('3.8');
    const { dial, ports } = viewOf(lab.lab.cluster, 'zk1');
    const endpoints = [`${dial}:${await freePort(dial)}`, `${dial}:${await freePort(dial)}`];
    const kafka = await kafkaBrokers(lab.home, `${dial}:${ports.clientPort}`, endpoints);
    expect(await kafka.send('old')).toBe(100);
    await lab.on('zk2', (own) => removeBelow(own, '/brokers/topics/old'));
    const { out } = await lab.command('history', '--since', '1h');
    expect(/^Deletions.*\n(.*)/m.exec(out)?.[1], out).toContain('deleted /brokers/topics/old');
    const { changes, clients } = parsed(await lab.command('history', '/controller', '-o', 'json'));
    expect(changes?.[0]).toMatchObject({ kind: 'create', isEphemeral: true });
    expect(clients?.[changes?.[0]?.session ?? '']).toMatchObject({ knownFrom: 'connection' });
  },
);
