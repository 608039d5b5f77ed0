// The comparison of znodes on real servers under 500 writes a second. The outside judge says what is true.
// @module-tag long

import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { createNode, deleteNode, makeNode, replaceAcl } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import type { MemberChecks } from '../../../src/engine/contract/member-checks.js';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import { clientReach, hostView } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { zookeeperPlatform } from '../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../src/remote/local.js';
import { type Load, readTrees, startLoad } from '../../../tools/judge/client.js';
import { faultsOf, judge } from '../../../tools/judge/judge.js';
import { cases } from '../../support/all-cases.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { never } from '../../support/zookeeper/temporary-lab.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
let place: TestLab;
let load: Load | undefined;

afterEach(async () => {
  await load?.stop();
  await place?.end();
});

const platform = () => zookeeperPlatform(place.lab.cluster, localTransport());
const reachOf = (member: string) => serverReach(clientReach(place.lab.cluster), member);
const clientPorts = () => ({
  addresses: members.map(reachOf).map(({ address, port }) => `${address}:${port}`),
});
const check = async (depth: 'quick' | 'deep'): Promise<MemberChecks> =>
  (await platform().examine({ depth, comparesZnodes: true, members }, never)).checks;
const differing = ({ findings }: MemberChecks) => findings.filter(({ code }) => code === 'data-differ');

function inSession<Result>(work: (connection: Connection) => Promise<Result>): Promise<Result> {
  return withConnection({ ...reachOf(members[0] ?? ''), signal: never }, work);
}

async function restart(...hosts: readonly string[]): Promise<void> {
  await Promise.all(hosts.map((host) => orderServer(place.lab.directory, 'kill', host)));
  await Promise.all(hosts.map((host) => orderServer(place.lab.directory, 'start', host)));
  expect(await waitServing(place.lab.cluster, members)).toEqual([]);
}

const presentLeader = async () =>
  (await Promise.all(members.map((member) => platform().observeService(member, never)))).find(
    ({ mode }) => mode === 'leader',
  );

/** Resolves when the leader has had so many transactions in its epoch. */
async function leaderAfter(transactions: number): Promise<string> {
  const counter = async () => Number(BigInt((await presentLeader())?.zxid ?? 0) & 0xffff_ffffn);
  await expect.poll(counter, { timeout: 60_000 }).toBeGreaterThan(transactions);
  return (await presentLeader())?.address ?? expect.fail('no leader');
}

/** The followers find its last proposals only after its end. */
async function endWithOpenProposals(leader: string): Promise<void> {
  const order = (what: 'pause' | 'continue') =>
    Promise.all(
      members.flatMap((one) => (one === leader ? [] : orderServer(place.lab.directory, what, one))),
    );
  await order('pause');
  await orderServer(place.lab.directory, 'kill', leader);
  await order('continue');
  await restart(leader);
}

/** A follower that is 500 transactions behind gets the tree of the leader. So the leader waits until Java has started. */
async function restartInTime(follower: string, leader: string): Promise<void> {
  await orderServer(place.lab.directory, 'pause', leader);
  await orderServer(place.lab.directory, 'kill', follower);
  await orderServer(place.lab.directory, 'start', follower);
  const port = async () => (await platform().observeService(follower, never)).port;
  await expect.poll(port, { timeout: 60_000 }).toBe('open');
  await orderServer(place.lab.directory, 'continue', leader);
  expect(await waitServing(place.lab.cluster, members)).toEqual([]);
}

/** Creates and deletes the same znodes all the time, as locks do. */
async function churn(connection: Connection, state: { readonly isOver: boolean }): Promise<void> {
  await makeNode(connection, '/locks');
  const paths = Array.from({ length: 10 }, (_, index) => `/locks/${index}`);
  while (!state.isOver) {
    await Promise.all(paths.map((path) => createNode(connection, path, Buffer.from(path), 'ephemeral')));
    await Promise.all(paths.map((path) => deleteNode(connection, path)));
  }
}

test.each(cases(['3.4.14', '3.9'], ['3.4.6', '3.4.8', '3.5.10']))(
  'healthy members of %s without digests do not differ, and hidden znodes are not compared',
  async (version) => {
    place = await testLab(members, [], version, 2000);
    for (const member of members) {
      const { configurationPath, dataDirectory } = hostView(place.lab.cluster, member) ?? expect.fail(member);
      await orderServer(place.lab.directory, 'kill', member);
      appendFileSync(configurationPath, 'digest.enabled=false\n');
      // With that setting, 3.9 does not load a snapshot that has a digest.
      rmSync(join(dataDirectory, 'version-2'), { recursive: true });
    }
    await restart(...members);
    await inSession(async (connection) => {
      await makeNode(connection, '/hidden/below');
      await replaceAcl(connection, '/hidden', [{ permissions: 31, scheme: 'digest', id: 'other:hash' }], 0);
    });
    load = await startLoad(clientPorts());
    for (let elections = 0; elections < 2; elections += 1) {
      await restart(await leaderAfter(1000));
      const state = { isOver: false };
      const locking = inSession((connection) => churn(connection, state));
      const looks = [await check('quick'), await check('deep'), await check('quick')];
      state.isOver = true;
      await locking;
      expect(looks.flatMap(differing)).toEqual([]);
      for (const { dataCompared, znodes } of looks) {
        expect(dataCompared).toBe('znodes');
        expect(znodes?.compared).toBeGreaterThan(500);
        expect(znodes?.notCompared[0]).toContain('1 znode that an ACL hides');
      }
    }
    expect(faultsOf(judge(await load.stop(), await readTrees(clientPorts())))).toEqual([]);
  },
);

test('what the end of a leader of 3.4.10 leaves is found under load, and no only copy is offered for a rebuild', async () => {
  place = await testLab(members, [], '3.4.10', 2000);
  load = await startLoad(clientPorts());
  let found: ReturnType<typeof differing> = [];
  // A proposal without a commit leaves a tree behind its log (ZOOKEEPER-2845). A restart of that server shows it.
  for (let elections = 0; elections < 12 && found.length === 0; elections += 1) {
    await endWithOpenProposals(await leaderAfter(1000));
    const leader = await leaderAfter(500);
    for (const follower of members.filter((member) => member !== leader))
      await restartInTime(follower, leader);
    found = differing(await check('quick'));
  }
  const ledger = await load.stop();
  const trees = await readTrees(clientPorts());
  expect(judge(ledger, trees).differing).not.toEqual([]);
  expect(found).not.toEqual([]);

  const status = await run(place.home, 'status', '--deep', '--cluster', place.lab.clusterFile);
  expect(status.status, status.out).toBe(5);
  expect(status.out).toContain('Failing: data-differ');
  const failuresWithout = (member: string): number => {
    const rest = trees.filter((_, index) => members[index] !== member);
    const { lost, wrong } = judge(ledger, rest);
    return [...lost, ...wrong].filter((write) => write.members.length === rest.length).length;
  };
  for (const member of members.filter((one) => status.out.includes(`--rebuild ${one}`)))
    expect(failuresWithout(member)).toBe(failuresWithout('none'));
});
