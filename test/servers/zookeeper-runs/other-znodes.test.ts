// Without digests, a member returns from its restart with other data, while clients write. An edit of its log stands for a fault of ZooKeeper.
// @module-tag long

import { createReadStream, existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { clientReach, hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { logWithRecords, scanLog } from '../../../src/servers/storage/formats/log-format.js';
import { type Load, readTrees, startLoad } from '../../../tools/judge/client.js';
import { faultsOf, judge } from '../../../tools/judge/judge.js';
import { begin, type CommandEnd, run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let place: TestLab;
let load: Load;

afterEach(async () => {
  await load?.stop();
  await place?.end();
});

const reachOf = (member: string) => serverReach(clientReach(place.lab.cluster), member);
const addresses = () => members.map(reachOf).map(({ address, port }) => `${address}:${port}`);
const dataOf = (member: string) => hostView(place.lab.cluster, member)?.dataDirectory ?? expect.fail(member);
const cli = (command: string, ...args: readonly string[]) =>
  run(place.home, command, '--cluster', place.lab.clusterFile, ...args);

/** Restarts a follower. While it is stopped, `edit` gets the transactions of its log. */
async function restartWith(
  edit: (transactions: readonly Buffer[]) => readonly Buffer[],
  largeFolders = 0,
): Promise<readonly [follower: string, CommandEnd]> {
  place = await testLab(members, [], '3.5.10', 1000);
  await withConnection({ ...reachOf(members[0] ?? ''), signal: never }, async (connection) => {
    for (let index = 0; index < 50; index += 1)
      await createNode(connection, `/app-${index}`, Buffer.from('right value'), 'persistent');
    const create = (path: string) => createNode(connection, path, Buffer.from('right value'), 'persistent');
    for (let folder = 0; folder < largeFolders; folder += 1) {
      await create(`/folder-${folder}`);
      await Promise.all(Array.from({ length: 500 }, (_, index) => create(`/folder-${folder}/${index}-leaf`)));
      await create(`/folder-${folder}/0-leaf/deepest`);
    }
  });
  // The last check has 15 s for its walk, and the client would let a large tree outgrow that.
  if (largeFolders === 0) load = await startLoad({ addresses: addresses() });
  const platform = zookeeperPlatform(place.lab.cluster, localTransport());
  const services = await Promise.all(members.map((member) => platform.observeService(member, never)));
  const follower = services.find(({ mode }) => mode === 'follower')?.address ?? expect.fail('no follower');
  const [stopped, edited] = [join(place.home, 'stopped'), join(place.home, 'edited')];
  const command = `touch ${stopped}; while [ -d ${place.home} ] && [ ! -e ${edited} ]; do sleep 0.1; done`;
  const change = ['--restart', follower, '--while-stopped', command, '--yes'];
  const applying = begin(place.home, ['apply', '--cluster', place.lab.clusterFile, ...change]);
  await expect.poll(() => existsSync(stopped), { timeout: 120_000 }).toBe(true);
  const log = join(dataOf(follower), 'version-2', 'log.100000001');
  const transactions: Buffer[] = [];
  await scanLog(createReadStream(log), 0, (content) => transactions.push(Buffer.from(content)));
  writeFileSync(log, logWithRecords(edit(transactions)));
  writeFileSync(edited, '');
  return [follower, await applying.end];
}

async function expectEqualTrees(): Promise<void> {
  const ledger = await load.stop();
  expect(faultsOf(judge(ledger, await readTrees({ addresses: addresses(), root: '/' })))).toEqual([]);
}

test('a member that lacks ten znodes gets the data again in the same run', async () => {
  const [follower, end] = await restartWith((all) =>
    all.filter((one) => !/\/app-1\d/.test(one.toString('latin1'))),
  );
  expect(end.status, end.err).toBe(0);
  expect(end.err).toContain(`the data of ${follower} differ`);
  await expectEqualTrees();
});

const withOtherValue = (path: string) => (all: readonly Buffer[]) =>
  all.map((one) =>
    one.includes(path) ? Buffer.from(one.toString('latin1').replace('right', 'other'), 'latin1') : one,
  );

test('a difference that only the last check reaches ends the run with the status 7', async () => {
  const [follower, end] = await restartWith(withOtherValue('/folder-11/0-leaf/deepest'), 12);
  expect(end.status, end.err).toBe(7);
  expect(end.err).toContain(`data-differ on ${follower}`);
  expect(end.out).not.toContain('No write lost');
  expect((await cli('status', '--deep')).status).toBe(5);
});

test('a member with another value stops the run with its files kept, and the advice leads to equal data', async () => {
  const [follower, end] = await restartWith(withOtherValue('/app-7'));
  expect(end.status, end.err).toBe(4);
  expect(end.err).toMatch(/Stopped \(diverged\)[^]*\/app-7/);
  expect(end.err + end.out).not.toMatch(/--rebuild|No write lost|other value/);
  const copies = join(dataOf(follower), 'succession-backup');
  const kept = readdirSync(copies).find((name) => name.startsWith('disk-')) ?? expect.fail('nothing is kept');
  expect(readdirSync(join(copies, kept, 'version-2'))).toContain('log.100000001');

  // Each further check reads the whole tree, which the client would let grow.
  await load.stop();
  const name = /runs --abandon (\S+)/.exec(end.err)?.[1] ?? expect.fail(end.err);
  expect((await run(place.home, 'runs', '--abandon', name)).status).toBe(0);
  const status = await cli('status', '--deep');
  expect([status.status, status.out.includes('--rebuild')], status.out).toEqual([5, false]);
  const rebuilt = await cli('apply', '--rebuild', follower, '--yes', '--details');
  expect(rebuilt.status, rebuilt.err).toBe(0);
  expect(rebuilt.out.replaceAll(/\s+/g, ' ')).toContain('by the values and zxids');
  await expectEqualTrees();
});
