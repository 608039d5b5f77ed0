// The shortcuts of one step on a real ZooKeeper. The answers of Mesos and of the hosts are stand-ins.

import { afterAll, beforeAll, expect, test } from 'vitest';
import { plainAccess } from '../../../src/clients/zookeeper/access.js';
import { listChildren, createNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import type { Action } from '../../../src/engine/contract/action.js';
import type { StepShortcuts } from '../../../src/engine/contract/dependent.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { at } from '../../../src/model/invariant.js';
import { withShortcuts } from '../../../src/platforms/dcos/actions/shortcuts/with-shortcuts.js';
import type { MesosMasters } from '../../../src/platforms/dcos/observe/services/mesos-leader.js';
import { localTransport } from '../../../src/remote/local.js';
import type { Transport } from '../../../src/remote/transport.js';
import { connectorOver } from '../../../src/servers/connections/cluster-connector.js';
import { testCluster } from '../../support/dcos/task-context.js';
import { actionContext } from '../../support/zookeeper/action-context.js';
import { distributions, type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const server = '127.42.7.1';
const [leader, second, third] = ['127.42.7.2', '127.42.7.3', server];
const masters = [third, second, leader];
const [leaderPath, replicaPath] = ['/mesos/json.info_0000000001', '/mesos/log_replicas/0000000001'];
const inZooKeeper = <Value>(work: (connection: Connection) => Promise<Value>): Promise<Value> =>
  withConnection({ address: server, port: 2181 }, work);
const create = (path: string, text = '') =>
  inZooKeeper((connection) => createNode(connection, path, Buffer.from(text), 'persistent'));
const childrenOf = async (path: string) =>
  (await inZooKeeper((connection) => listChildren(connection, path))).value;

let servers: Servers;
beforeAll(async () => {
  servers = await startServers(at(await distributions(), 0), [server]);
});
afterAll(() => servers.stopAll());

/** Mesos votes on `voters`, and refuses connections elsewhere. `stdout`: of each script. Null: its answer is lost. */
function step(
  voters: readonly string[],
  stdout: string | null,
  more: Partial<StepShortcuts>,
  act: () => Promise<void>,
) {
  const registrar = { recovered: true, ensembleSize: null };
  const mesos: MesosMasters = {
    read: async (address) =>
      voters.includes(address)
        ? { kind: 'answered', value: { elected: false, hasRegistry: false, registrar, overlay: null } }
        : { kind: 'refused', reason: '' },
    state: async (address) => (voters.includes(address) ? 'runs' : 'stopped'),
  };
  const transport: Transport = {
    ...localTransport(),
    run: async () =>
      stdout === null
        ? { kind: 'unknown', reason: 'lost', cause: 'lost' }
        : { kind: 'exited', status: 0, stdout, stderr: '' },
  };
  const reach = { clientPort: () => 2181, dial: String, access: plainAccess(connectorOver(transport)) };
  const shortcuts = {
    kinds: [],
    serving: { before: masters, after: masters },
    ensemble: sortedEnsemble(masters),
    updated: { before: [], after: [] },
    waitsForOthers: false,
    quorum: 3,
    elects: false,
    routes: [],
    ...more,
  };
  return withShortcuts(
    { cluster: testCluster, transport, reach, mesos },
    { kind: 'stop', address: leader } as Action,
    { ...actionContext(new AbortController().signal), shortcuts },
    async () => {
      await act();
      return { kind: 'done', evidence: [] };
    },
  );
}

test("the stopped replica's znode goes at once, and the leader's only when a quorum can vote", async () => {
  for (const path of ['/mesos', '/mesos/log_replicas']) await create(path);
  await create(leaderPath, JSON.stringify({ pid: `master@${leader}:5050` }));
  await create(replicaPath, `log-replica(1)@${leader}:5050`);
  await create('/mesos/log_replicas/0000000002', `log-replica(1)@${second}:5050`);
  const voters = [second, third];
  await step(voters, 'ended=no\n', { kinds: ['leader-node'] }, async () => undefined);
  expect(await childrenOf('/mesos/log_replicas')).toHaveLength(2);

  await step(voters, 'ended=yes\n', { kinds: ['leader-node'] }, async () => undefined);
  expect(await childrenOf('/mesos/log_replicas')).toEqual(['0000000002']);
  expect(await childrenOf('/mesos')).toContain('json.info_0000000001');

  await step(voters, 'ended=yes\n', { kinds: ['leader-node'] }, async () => {
    await create('/mesos/log_replicas/0000000003', `log-replica(1)@${leader}:5050`);
    voters.push(leader);
  });
  expect(await childrenOf('/mesos')).toEqual(['log_replicas']);
  expect(await childrenOf('/mesos/log_replicas')).toHaveLength(2);

  // Before an election of ZooKeeper, the leadership moves first, but only if the others are a quorum.
  await create(leaderPath, JSON.stringify({ pid: `master@${leader}:5050` }));
  for (const quorum of [3, 2])
    await step([second, third], 'ended=yes\n', { kinds: ['leader-node'], elects: true, quorum }, async () => {
      expect((await childrenOf('/mesos')).includes('json.info_0000000001')).toBe(quorum === 3);
    });
});

test.each([
  ['is slow', 'opened=yes\n', 'unknown'],
  ['gives no answer', null, 'unknown'],
  ['was known to the gate', '', 'done'],
])('an early start before a step %s', async (_, stdout, kind) => {
  let hasActed = false;
  const outcome = await step(
    [],
    stdout,
    { kinds: ['early-start'], updated: { before: [third], after: [] } },
    async () => {
      hasActed = true;
    },
  );
  expect([outcome.kind, hasActed]).toEqual([kind, kind === 'done']);
});
