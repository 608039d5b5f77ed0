// A leader that has been an observer without a restart since, as Pravega's scripts leave it, would give an empty server only a
// part of the data.
// @module-tag long

import { afterEach, expect, test } from 'vitest';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { listChildren, makeNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import { readConfiguration, reconfigure } from '../../../src/clients/zookeeper/reconfigure.js';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { clientReach } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const [zk1, zk2, zk3, zk4] = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4'] as const;
const members = [zk1, zk2, zk3];
const soon = { timeout: 60_000 };
let place: TestLab;

afterEach(() => place?.end());

const on = <T>(host: string, work: (connection: Connection) => Promise<T>) =>
  withConnection({ ...serverReach(clientReach(place.lab.cluster), host), signal: never }, work);

const modeOf = async (host: string) =>
  (await zookeeperPlatform(place.lab.cluster, localTransport()).observeService(host, never)).mode;

async function restart(host: string): Promise<void> {
  await orderServer(place.lab.directory, 'kill', host);
  await orderServer(place.lab.directory, 'start', host);
  expect(await waitServing(place.lab.cluster, members)).toEqual([]);
}

/** With equal data, the election chooses the higher id of the two others. */
async function endLeader(isWanted: (host: string) => boolean): Promise<void> {
  for (;;) {
    const leader = members[(await Promise.all(members.map(modeOf))).indexOf('leader')] ?? expect.fail();
    if (isWanted(leader)) return;
    await restart(leader);
  }
}

async function giveZk3(role: 'observer' | 'participant'): Promise<void> {
  await on(zk1, async (connection) => {
    const { version, lines } = await readConfiguration(connection);
    const line = lines.get(3)?.replace(/observer|participant/, role) ?? expect.fail();
    await reconfigure(connection, version, new Map([...lines, [3, line]]));
  });
  await expect.poll(() => modeOf(zk3), soon).toBe(role === 'observer' ? 'observer' : 'follower');
}

test('a new member gets all data from it at the first try', async () => {
  place = await testLab(members, [zk4], '3.9.3', 500, { reconfig: true, idPolicy: 'explicit' });
  await endLeader((leader) => leader !== zk3);
  await giveZk3('observer');
  await on(zk1, async (connection) => {
    for (let number = 0; number < 1000; number += 1) await makeNode(connection, `/early/${number}`);
  });
  await giveZk3('participant');
  // Otherwise zk3 would empty the former leader already.
  await on(zk1, (connection) => makeNode(connection, '/late'));
  await endLeader((leader) => leader === zk3);

  const end = await run(place.home, ...(await place.plan('--replace', `${zk1}=${zk4}`)), '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(end.err).toContain('"kind":"stage-done"');
  expect(end.err).not.toContain('"kind":"reseed"');
  expect((await on(zk4, (connection) => listChildren(connection, '/early'))).value).toHaveLength(1000);
});
