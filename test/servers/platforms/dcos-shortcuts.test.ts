// The shortcuts of one step on a real ZooKeeper. The answers of Mesos and of the hosts are stand-ins.

import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { plainAccess } from '../../../src/clients/zookeeper/access.js';
import { listChildren, createNode, deleteNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import type { Action } from '../../../src/engine/contract/action.js';
import type { DependentState, StepShortcuts } from '../../../src/engine/contract/dependent.js';
import { sortedEnsemble } from '../../../src/model/ensemble.js';
import { at } from '../../../src/model/invariant.js';
import { withShortcuts } from '../../../src/platforms/dcos/actions/shortcuts/with-shortcuts.js';
import type { MesosMasters } from '../../../src/platforms/dcos/observe/services/mesos-leader.js';
import { localTransport } from '../../../src/remote/local.js';
import type { Transport } from '../../../src/remote/transport.js';
import { connectorOver } from '../../../src/servers/host/connections/cluster-connector.js';
import { testCluster } from '../../support/dcos/task-context.js';
import { actionContext } from '../../support/zookeeper/action-context.js';
import { distributions, type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const server = '127.42.7.1';
const [leader, second, third] = ['127.42.7.2', '127.42.7.3', server];
const [stopped, silent] = ['127.42.7.4', '127.42.7.5'];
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
  for (const path of ['/mesos', '/mesos/log_replicas']) await create(path);
});
afterAll(() => servers.stopAll());

/** Mesos votes on `voters`, does not answer on `silent`, and refuses connections elsewhere. `stdout`: of each script. Null: its answer is lost. */
function step(
  voters: readonly string[],
  stdout: string | null,
  more: Partial<StepShortcuts>,
  act: () => Promise<void>,
  {
    kind = 'stop',
    state,
  }: { readonly kind?: 'stop' | 'retire'; readonly state?: MesosMasters['state'] } = {},
) {
  const registrar = { recovered: true, ensembleSize: null };
  const mesos: MesosMasters = {
    read: async (address) =>
      voters.includes(address)
        ? { kind: 'answered', value: { elected: false, hasRegistry: false, registrar, overlay: null } }
        : { kind: address === silent ? 'silent' : 'refused', reason: '' },
    state: state ?? (async (address) => (voters.includes(address) ? 'runs' : 'stopped')),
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
    { kind, address: leader } as Action,
    { ...actionContext(new AbortController().signal), shortcuts },
    async () => {
      await act();
      return { kind: 'done', evidence: [] };
    },
  );
}

test("the stopped replica's znode goes at once, and the leader's only when a quorum can vote", async () => {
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

const numbersLeft = async (): Promise<readonly number[]> =>
  (await childrenOf('/mesos'))
    .toSorted()
    .flatMap((name) => (name === 'log_replicas' ? [] : Number(name.at(-1))));

/** Gives these masters the numbers 1, 2 and so on in the election. */
async function queue(...addresses: readonly string[]): Promise<void> {
  const prefix = '/mesos/json.info_000000000';
  for (const [index, address] of addresses.entries())
    await create(`${prefix}${index + 1}`, JSON.stringify({ pid: `master@${address}:5050` }));
  onTestFinished(async () => {
    for (const number of await numbersLeft())
      await inZooKeeper((connection) => deleteNode(connection, `${prefix}${number}`));
  });
}

test.each([
  ['has restarted', [second, third, second], [3, 4]],
  ['has stopped', [stopped, second, third], [3, 4]],
  ['has restarted twice, after another has stopped', [stopped, second, second, third, second], [5, 6]],
  ['does not answer, and keeps its place', [silent, second, third], [2, 3, 4]],
  ['runs, and the nodes behind it stay', [third, stopped, second], [2, 3, 4]],
])('the next master in the election %s', async (_, standbys, expected) => {
  await queue(leader, ...standbys);
  await step([second, third], 'ended=yes\n', { kinds: ['leader-node'], quorum: 2 }, async () => undefined);
  expect(await numbersLeft()).toEqual(expected);
});

test.each(['stop', 'retire'] as const)(
  'another master leads before a `%s` lets ZooKeeper elect',
  async (kind) => {
    await queue(leader, second, third, second);
    const states: DependentState[] = ['runs', 'runs', 'leads'];
    const state: MesosMasters['state'] = async (address) =>
      address === third ? (states.shift() ?? 'leads') : 'runs';
    const act = async (): Promise<void> => {
      expect(states).toEqual([]);
      expect(await numbersLeft()).toEqual([3, 4]);
    };
    await step([second, third], 'ended=yes\n', { kinds: ['leader-node'], elects: true, quorum: 2 }, act, {
      kind,
      state,
    });
  },
);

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
