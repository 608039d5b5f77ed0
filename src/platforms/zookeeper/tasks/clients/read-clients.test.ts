// The server is this process: its sockets are those that the kernel reports.

import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testTask } from '../../../../../test/support/dcos/task-context.js';
import { listening } from '../../../../../test/support/network/local-servers.js';
import { fakeCluster, put } from '../../../../../test/support/zookeeper/fake-host.js';
import {
  clientsByAddress,
  type ClientsReading,
  formerWords,
  readingWords,
} from '../../../../engine/contract/connected-clients.js';
import { directConnector } from '../../../../clients/connector.js';
import { localTransport } from '../../../../remote/local.js';
import type { Transport } from '../../../../remote/transport.js';
import { parseSocketAddress } from '../../../../servers/host/socket-address.js';
import type { ClusterHosts } from '../../cluster-file/cluster-file.js';
import { clientsTasks } from './clients-tasks.js';
import { readClients } from '../../../../servers/actions/clients/read-clients.js';

/** The second member of a cluster has connections from these addresses at a port of its `zoo.cfg`, or of the cluster file. */
async function connected(
  addresses: readonly string[],
  { runs = true, key = '' } = {},
): Promise<ClusterHosts> {
  const sockets: Socket[] = [];
  const server = createServer((socket) => void sockets.push(socket));
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const port = await listening(server, '::');
  const fake = fakeCluster(key === '' ? { clientPort: port } : {});
  onTestFinished(fake.remove);
  if (runs) put(join(fake.home('10.0.0.2'), 'run'), `${process.pid}\n`);
  if (key !== '') put(join(fake.home('10.0.0.2'), 'conf/zoo.cfg'), `dataDir=/data\r\n${key}${port}\r\n`);
  for (const localAddress of addresses) {
    const host = localAddress.includes(':') ? '::1' : '127.0.0.1';
    const socket = connect({ port, host, localAddress });
    sockets.push(socket);
    await once(socket, 'connect');
  }
  return { cluster: fake.cluster, transport: localTransport(), signal: new AbortController().signal };
}

async function clientsAfter(...setting: Parameters<typeof connected>): Promise<ClientsReading> {
  return readClients(await connected(...setting), '10.0.0.2');
}

test('the clients of a member are counted by address', async () => {
  const seen = await clientsAfter(['127.0.0.8', '127.0.0.7', '127.0.0.8']);
  expect(seen).toEqual({
    kind: 'known',
    connected: {
      member: '10.0.0.2',
      connections: 3,
      clients: [
        { address: '127.0.0.8', connections: 2 },
        { address: '127.0.0.7', connections: 1 },
      ],
    },
  });
  expect(readingWords(seen)).toBe(
    '2 clients are connected to 10.0.0.2: 127.0.0.8 (2 connections) and 127.0.0.7',
  );
});

async function ownConnection(address: string, port: number): Promise<Socket> {
  const link = await directConnector.connect(address, port, { timeoutMs: 5000 });
  const own = link.kind === 'open' ? (link.stream as Socket) : expect.fail(link.kind);
  onTestFinished(() => void own.destroy());
  return own;
}

test.each([
  ['the same member', '127.0.0.2'],
  ['another member', '127.0.0.1'],
])('a client counts although an own connection to %s has its port', async (_name, address) => {
  const hosts = await connected([]);
  const { clientPort: port } = hosts.cluster.zookeeper;
  const other = createServer();
  onTestFinished(() => void other.close());
  const ownTarget = address === '127.0.0.2' ? port : await listening(other);
  const { localPort = 0 } = await ownConnection(address, ownTarget);
  const client = connect({ port, host: '127.0.0.2', localAddress: '127.0.0.7', localPort });
  onTestFinished(() => void client.destroy());
  await once(client, 'connect');
  const reading = await readClients(hosts, '10.0.0.2');
  expect(reading).toMatchObject({ connected: { clients: [{ address: '127.0.0.7', connections: 1 }] } });
});

test('an own connection that ends before the answer of the host is no client', async () => {
  const hosts = await connected([]);
  const own = await ownConnection('127.0.0.2', hosts.cluster.zookeeper.clientPort);
  const run: Transport['run'] = async (...command) => {
    const end = await hosts.transport.run(...command);
    await once(own.destroy(), 'close');
    return end;
  };
  const reading = await readClients({ ...hosts, transport: { ...hosts.transport, run } }, '10.0.0.2');
  expect(reading).toMatchObject({ connected: { connections: 0 } });
});

test('connections that end meanwhile do not hide the others', async () => {
  const hosts = await connected(['127.0.0.7']);
  let isReading = true;
  onTestFinished(() => void (isReading = false));
  const openAndClose = (): void => {
    for (const file of Array.from({ length: 1000 }, () => openSync('/dev/null', 'r'))) closeSync(file);
    if (isReading) setImmediate(openAndClose);
  };
  openAndClose();
  for (let tries = 0; tries < 10; tries += 1)
    expect(await readClients(hosts, '10.0.0.2')).toMatchObject({ connected: { connections: 1 } });
});

test('a client counts once while the kernel adds other connections to its table', async () => {
  const hosts = await connected(Array.from({ length: 30 }, () => '127.0.0.7'));
  const other = createServer((socket) => void socket.on('error', () => undefined));
  const port = await listening(other, '::');
  let isReading = true;
  const openAndReset = async (): Promise<void> => {
    const sockets = Array.from({ length: 20 }, () => connect({ port, host: '::1' }));
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    for (const socket of sockets) socket.resetAndDestroy();
    if (isReading) await openAndReset();
  };
  const traffic = openAndReset();
  onTestFinished(async () => {
    isReading = false;
    await traffic.finally(() => other.close());
  });
  for (let tries = 0; tries < 20; tries += 1)
    expect(await readClients(hosts, '10.0.0.2')).toMatchObject({ connected: { connections: 30 } });
});

test.each(['secureClientPort = ', 'clientPort='])(
  'clients at the port of `%s` in zoo.cfg count too, also over IPv6',
  async (key) => {
    expect(await clientsAfter(['::1', '127.0.0.7'], { key })).toMatchObject({
      connected: { clients: [{ address: '127.0.0.7' }, { address: '::1' }] },
    });
  },
);

const many = Array.from(
  { length: 1000 },
  (_, index) => `127.0.${Math.floor(index / 250)}.${(index % 250) + 1}`,
).sort();

test('a thousand clients are a short line', async () => {
  const seen = await clientsAfter(many);
  expect(seen).toMatchObject({ connected: { connections: 1000, unlisted: 800 } });
  expect(readingWords(seen)).toMatch(/^1000 clients are .* and 995 others$/);
});

test('a member that does not run has no clients', async () => {
  expect(await clientsAfter([], { runs: false })).toMatchObject({
    kind: 'known',
    connected: { clients: [] },
  });
});

test.each([
  ['0100007F:0885', '127.0.0.1', 2181],
  ['0000000000000000FFFF00000A01000A:C350', '10.0.1.10', 50_000],
  ['B80D0120000000000000000001000000:0001', '2001:db8::1', 1],
])('the kernel writes %s for %s', (text, address, port) => {
  expect(parseSocketAddress(text)).toEqual({ address, port });
});

test('of a thousand clients, those are named that have not moved to another member', async () => {
  const { cluster, transport } = await connected(many.slice(3));
  const [leaving, staying] = cluster.ensemble;
  const plan = { from: cluster.ensemble, to: cluster.ensemble.slice(1), down: [], gone: [], stages: [] };
  const tasks = clientsTasks(cluster, transport, plan);
  const method = { kind: 'shrink', method: 'restart', fullStop: false } as const;
  const rest = { number: 1, renumbered: [], fresh: [], reason: '', steps: [] };
  const stage = { ...method, ...rest, from: plan.from, ensemble: plan.to };
  expect(staying?.address).toBe('10.0.0.2');
  const { context } = testTask({ formerClients: [clientsByAddress(leaving?.address ?? '', many)] });
  const seen = await tasks.afterRun([stage])[0]?.check(context);
  expect(seen).toMatchObject({ outputs: { formerClients: [{ lost: many.slice(0, 3) }] } });
});

test('a client without a connection at the end is named', () => {
  const clients = [{ address: '10.0.1.7', connections: 1 }];
  expect(formerWords({ member: 'zk2', clients, connections: 1, lost: ['10.0.1.7'] })).toBe(
    '1 client was connected to zk2: 10.0.1.7; 10.0.1.7 is connected to no member now',
  );
});

test('a thousand clients without a connection are a short line', () => {
  const former = { ...clientsByAddress('zk2', many), lost: many.slice(0, 200) };
  expect(formerWords(former)).toMatch(
    /^1000 clients were .* and 995 others; .* and 195 others are connected/,
  );
});
