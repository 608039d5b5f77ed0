// A member that serves an empty tree at the zxid of the others does not block the change that repairs or removes it.
// @module-tag long

import { readdirSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { makeNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { waitServing } from '../../../src/lab/processes/lab.js';
import { clientReach, hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { sweep } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const [before, zk1, zk2, zk3, after] = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'] as const;
const members = [zk1, zk2, zk3];
let place: TestLab;

afterEach(() => place?.end());

const viewOf = (host: string) => hostView(place.lab.cluster, host) ?? expect.fail(host);
const control = (host: string, verb: 'stop' | 'start') =>
  localTransport().run('', viewOf(host).commands[verb], { timeoutMs: 30_000, signal: never });
const cli = (command: string, ...args: readonly string[]) =>
  run(place.home, command, '--cluster', place.lab.clusterFile, ...args);

const observe = (host: string) =>
  zookeeperPlatform(place.lab.cluster, localTransport()).observeService(host, never);

async function restart(host: string, whileStopped: () => void = () => undefined): Promise<void> {
  await control(host, 'stop');
  whileStopped();
  await control(host, 'start');
  expect(await waitServing(place.lab.cluster, members)).toEqual([]);
}

/** The highest id of the two others leads afterwards. */
async function restartLeader(): Promise<void> {
  const leader = (await Promise.all(members.map(observe))).find(({ mode }) => mode === 'leader');
  await restart(leader?.address ?? expect.fail('no leader'));
}

async function startWithEmptyFollower(odd: string): Promise<void> {
  place = await testLab(members, [before, after], '3.9.5', 500);
  if ((await observe(odd)).mode === 'leader') await restartLeader();
  // An earlier run has left this node.
  const reach = { ...serverReach(clientReach(place.lab.cluster), zk1), signal: never };
  await withConnection(reach, (connection) => makeNode(connection, '/succession/writes'));
  const zxids = async () => new Set((await Promise.all(members.map(observe))).map(({ zxid }) => zxid));
  await expect.poll(async () => (await zxids()).size, { timeout: 30_000 }).toBe(1);
  const [zxid] = await zxids();
  const files = join(viewOf(odd).dataDirectory, 'version-2');
  await restart(odd, () => {
    for (const name of readdirSync(files))
      if (/^(?:log|snapshot)\./.test(name) && name !== 'snapshot.0') rmSync(join(files, name));
    renameSync(join(files, 'snapshot.0'), join(files, `snapshot.${zxid?.slice(2)}`));
  });
  await expectOtherData(odd);
}

async function expectOtherData(odd: string): Promise<void> {
  const status = await cli('status');
  expect(status.status, status.out).toBe(5);
  expect(status.out).toContain(`${odd} has other data`);
  expect(status.out).toContain('The ensemble tolerates no failure');
}

async function expectRepair(...change: readonly string[]): Promise<void> {
  const end = await cli('apply', ...change, '--yes');
  expect(end.status, end.err).toBe(0);
  const status = await cli('status', '--details');
  expect(status.status, status.out).toBe(0);
  expect(status.out).toContain('compared by their digests');
}

test('a follower is rebuilt, and no other change begins before that', async () => {
  await startWithEmptyFollower(zk1);
  expect((await cli('apply', '--restart', zk2, '--yes')).status).toBe(5);
  await expectRepair('--rebuild', zk1);
});

test('a follower is replaced', sweep, async () => {
  await startWithEmptyFollower(zk1);
  await expectRepair('--replace', `${zk1}=${before}`);
});

test('the leader is rebuilt, and no new member copies its data', sweep, async () => {
  await startWithEmptyFollower(zk3);
  await restartLeader();
  expect(await observe(zk3)).toMatchObject({ mode: 'leader' });
  await expectOtherData(zk3);
  const refused = await cli('apply', '--replace', `${zk3}=${after}`, '--yes');
  expect(refused.status, refused.err).toBe(5);
  expect(refused.err).toContain(`--rebuild ${zk3}`);
  await expectRepair('--rebuild', zk3);
});
