// All hosts are this machine, with loopback addresses.

import { createServer, type Server } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../test/support/dcos/task-context.js';
import { sortedEnsemble } from '../../../model/ensemble.js';
import { localTransport } from '../../../remote/local.js';
import type { Transport } from '../../../remote/transport.js';
import { checkNetwork } from './check-network.js';
import { preflightOf } from './check-subject.js';

const [master, added, outgoing] = ['127.92.0.1', '127.92.0.2', '127.92.0.3'] as const;
const servers: Server[] = [];
afterEach(async () => {
  await Promise.all(servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
});

async function listen(...ports: readonly number[]): Promise<void> {
  for (const port of ports) {
    const server = createServer((socket) => socket.destroy());
    servers.push(server);
    await new Promise<void>((resolve) => server.listen(port, master, resolve));
  }
}

function check(transport: Transport = localTransport()) {
  const from = sortedEnsemble([master, outgoing]);
  const ensemble = sortedEnsemble([master, added]);
  const plan = { from, down: [], stages: [{ number: 1, from, ensemble, fresh: [added] }] };
  return checkNetwork(preflightOf({ cluster: testCluster, transport }, plan, testTask().context));
}

test('a new master must reach ZooKeeper of the running ones, and needs no open port itself', async () => {
  await listen(2181, 3888);
  expect(await check()).toEqual({
    problems: [],
    outputs: {},
    notes: [expect.stringMatching(`^${added}: .* ${master} .*2181, 2888, 3888, 5050$`)],
  });
});

test('a new master beside which no running master stays is reported as not checked', async () => {
  const [from, ensemble] = [sortedEnsemble([outgoing]), sortedEnsemble([added])];
  const plan = { from, down: [], stages: [{ number: 1, from, ensemble, fresh: [added] }] };
  const hosts = { cluster: testCluster, transport: localTransport() };
  const { notes } = await checkNetwork(preflightOf(hosts, plan, testTask().context));
  expect(notes).toEqual([expect.stringMatching(`^${added}: .*not checked`)]);
});

test('a firewall that refuses is a fault before the first change', async () => {
  await listen(2181);
  expect((await check()).problems).toEqual([
    {
      kind: 'fault',
      host: added,
      seen: expect.stringMatching(`port 3888 of ${master}`) as string,
      remedy: expect.stringContaining('3888') as string,
    },
  ]);
});

test('a firewall that drops packets is a fault where no server listens, too', async () => {
  const stdout = '2181=refused\n2888=silent\n3888=silent\n5050=refused\n';
  const transport: Transport = {
    run: (address) =>
      Promise.resolve(
        address === master
          ? { kind: 'exited', status: 0, stdout, stderr: '' }
          : { kind: 'unknown', reason: 'no route' },
      ),
    close: () => Promise.resolve(),
  };
  expect((await check(transport)).problems).toMatchObject([
    { host: master, seen: expect.stringMatching(`port 2888, 3888 of ${added}`) as string },
  ]);
});
