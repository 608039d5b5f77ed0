// Observers are added, replaced, removed, promoted and demoted while clients write.
// @module-tag long

import { readFile, writeFile } from 'node:fs/promises';
import { afterEach, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { rolesIn, statusIn, zooCfgOf } from '../../support/zookeeper/observer.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let lab: TestLab;

afterEach(() => lab.end());

async function setUp(version: string | null, spares: readonly string[]): Promise<void> {
  lab = await testLab(members, spares, version);
  const file = lab.lab.clusterFile;
  await writeFile(file, (await readFile(file, 'utf8')).replace('idPolicy: sorted', 'idPolicy: explicit'));
}

async function apply(...change: readonly string[]): Promise<void> {
  const end = await run(lab.home, ...(await lab.plan(...change)), '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
}

const voters = members.map((address, index) => `${index + 1} ${address} voter`);

/** The observers in the file of each member. */
async function listed(): Promise<readonly string[]> {
  const files = await Promise.all(members.map((address) => readFile(zooCfgOf(lab.lab, address), 'utf8')));
  return files.map((text) => (text.match(/^server\..*(?==.*:observer)/gm) ?? []).join());
}

async function processes(): Promise<readonly unknown[]> {
  const platform = zookeeperPlatform(lab.lab.cluster, localTransport());
  const hosts = await Promise.all(members.map((address) => platform.observeHost(address, never)));
  return hosts.map((host) => (host.kind === 'observed' ? host.process : host.reason));
}

// In 3.4 a member opens connections only to servers in the list that it started with.
test('no voting member restarts when an observer is added, replaced and removed', async () => {
  await setUp('3.4.14', ['10.0.0.8', '10.0.0.9']);
  const before = await processes();
  await apply('--add-observer', '10.0.0.8');
  expect(await rolesIn(lab)).toEqual([...voters, '4 10.0.0.8 observer']);
  expect(await listed()).toEqual(Array(3).fill('server.4'));
  await apply('--replace', '10.0.0.8=10.0.0.9');
  expect(await rolesIn(lab)).toEqual([...voters, '5 10.0.0.9 observer']);
  expect(await listed()).toEqual(Array(3).fill('server.5'));
  expect(await processes()).toEqual(before);
  // The observer finds the next leader, although no member has read its line.
  await orderServer(lab.lab.directory, 'kill', '10.0.0.3');
  expect(await waitServing(lab.lab.cluster, ['10.0.0.1', '10.0.0.2', '10.0.0.9'])).toEqual([]);
  await orderServer(lab.lab.directory, 'start', '10.0.0.3');
  expect(await waitServing(lab.lab.cluster, members)).toEqual([]);
  await apply('--remove', '10.0.0.9');
  expect(await rolesIn(lab)).toEqual(voters);
  expect(await listed()).toEqual(['', '', '']);
});

test('an observer becomes a voting member, and a voting member an observer', async () => {
  await setUp(null, ['10.0.0.8']);
  await apply('--add-observer', '10.0.0.8');
  await apply('--promote', '10.0.0.8');
  expect(await rolesIn(lab)).toEqual([...voters, '4 10.0.0.8 voter']);
  expect(await listed()).toEqual(['', '', '']);
  // Without an outage: first, another member leads.
  const { leader } = await statusIn(lab);
  await apply('--demote', leader ?? '');
  expect(await rolesIn(lab)).toEqual([
    ...[...voters, '4 10.0.0.8 voter'].filter((role) => !role.includes(`${leader} `)),
    `5 ${leader} observer`,
  ]);
});
