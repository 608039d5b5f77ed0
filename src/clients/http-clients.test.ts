import { createServer, type RequestListener, type Server } from 'node:http';
import { afterEach, expect, test } from 'vitest';
import { listening } from '../../test/support/network/local-servers.js';
import { queryClusterStatus, queryConfiguration, queryOwnState, parseServersSpec } from './exhibitor.js';
import { queryMesosAgent } from './mesos-agent.js';
import { queryMesosMaster, mesosReplicas } from './mesos.js';
import { directConnector } from './connector.js';

const servers: Server[] = [];
afterEach(async () => {
  await Promise.all(
    servers.splice(0).map((server) => {
      server.closeAllConnections();
      return new Promise((done) => server.close(done));
    }),
  );
});

/** Stand-in for Exhibitor and Mesos: answers as the samples of the real ones do. */
async function standIn(listener: RequestListener): Promise<number> {
  const server = createServer(listener);
  servers.push(server);
  return listening(server);
}

function answering(documents: Readonly<Record<string, unknown>>): RequestListener {
  return (request, response) => {
    const document = documents[request.url ?? ''];
    response.statusCode = document === undefined ? 404 : 200;
    response.end(JSON.stringify(document ?? ''));
  };
}

const never = new AbortController().signal;
const options = { timeoutMs: 5000, signal: never };

test("reads an Exhibitor's servers, its own state and its server list", async () => {
  const port = await standIn(
    answering({
      '/exhibitor/v1/cluster/status': [
        { code: 3, description: 'serving', hostname: '172.31.16.60', isLeader: true },
        { code: 1, description: 'down', hostname: '172.31.18.152', isLeader: false },
      ],
      '/exhibitor/v1/cluster/state': {
        switches: { restarts: true, cleanup: true, backups: true },
        state: 3,
        description: 'serving',
        isLeader: false,
      },
      '/exhibitor/v1/config/get-state': {
        running: true,
        config: { serversSpec: '1:172.31.16.60,2:172.31.18.152', serverId: -1, checkMs: 30_000 },
      },
    }),
  );
  expect(await queryClusterStatus('127.0.0.1', { ...options, port })).toMatchObject({
    kind: 'answered',
    value: [{ code: 3 }, { code: 1, hostname: '172.31.18.152' }],
  });
  expect(await queryOwnState('127.0.0.1', { ...options, port })).toMatchObject({
    value: { description: 'serving' },
  });
  expect(await queryConfiguration('127.0.0.1', { ...options, port })).toEqual({
    kind: 'answered',
    value: {
      ensemble: [
        { id: 1, address: '172.31.16.60' },
        { id: 2, address: '172.31.18.152' },
      ],
      serverId: null,
    },
  });
});

test('sends a password, and reports a missing one', async () => {
  const port = await standIn((request, response) => {
    const isAdmin = request.headers.authorization === `Basic ${btoa('admin:open sesame')}`;
    response.statusCode = isAdmin ? 200 : 401;
    response.end(JSON.stringify({ config: { serversSpec: '1:10.0.0.1', serverId: 1 } }));
  });
  expect(await queryConfiguration('127.0.0.1', { ...options, port })).toMatchObject({ kind: 'forbidden' });
  const login = { user: 'admin', password: 'open sesame' };
  expect(await queryConfiguration('127.0.0.1', { ...options, port, login })).toMatchObject({
    kind: 'answered',
  });
});

test('errors and redirections are not answers', async () => {
  const port = await standIn((request, response) => {
    if (request.url?.startsWith('/exhibitor/v1/cluster/status') === true) return;
    response.writeHead(307, { location: 'http://127.0.0.1/' }).end();
  });
  const silent = await queryClusterStatus('127.0.0.1', { timeoutMs: 100, signal: never, port });
  expect(silent).toMatchObject({ kind: 'silent' });
  const redirected = await queryMesosAgent('127.0.0.1', { ...options, port });
  expect(redirected).toEqual({ kind: 'unreadable', reason: 'status 307', status: 307 });
  const gone = await standIn(answering({}));
  await new Promise((done) => servers.pop()?.close(done));
  expect(await queryMesosAgent('127.0.0.1', { ...options, port: gone })).toMatchObject({ kind: 'refused' });
});

test("reads a master's logs by the names of its version, and whether an agent knows the leader", async () => {
  const port = await standIn(
    answering({
      '/metrics/snapshot': {
        'master/elected': 1,
        'master/slaves_active': 3,
        'registrar/log/recovered': 1,
        'registrar/log/ensemble_size': 5,
        'overlay/master/log/recovered': 0,
        'slave/registered': 1,
      },
    }),
  );
  const ask = (overlayRecovered: string): ReturnType<typeof queryMesosMaster> =>
    queryMesosMaster('127.0.0.1', { overlayRecovered }, { ...options, port });
  expect(await ask('overlay/master/log/recovered')).toEqual({
    kind: 'answered',
    value: {
      hasRegistry: false,
      elected: true,
      registrar: { recovered: true, ensembleSize: 5 },
      overlay: { recovered: false, ensembleSize: null },
    },
  });
  expect(await ask('overlay/log/recovered')).toMatchObject({ value: { overlay: null } });
  expect(await queryMesosAgent('127.0.0.1', { ...options, port })).toMatchObject({
    value: { knowsLeader: true },
  });
});

test('replicas are unknown when no member answers', async () => {
  expect(await mesosReplicas([], 2181, { ...options, connector: directConnector })).toMatchObject({
    kind: 'unknown',
  });
});

test.each([
  ['1:10.0.0.1', 1],
  ['S:2:10.0.0.2, S:1:10.0.0.1', 2],
  ['', null],
  ['1:10.0.0.1,1:10.0.0.2', null],
  ['0:10.0.0.1', null],
])('the list %j', (text, length) => {
  expect(parseServersSpec(text)?.length ?? null).toBe(length);
});

test('an answer of more than 32 MB is rejected', async () => {
  let sent = 0;
  const port = await standIn((_, response) => {
    const chunk = Buffer.alloc(1024 * 1024, ' ');
    const write = (): void => {
      while (!response.destroyed) {
        sent += chunk.length;
        if (!response.write(chunk)) break;
      }
    };
    response.on('drain', write);
    write();
  });
  const answer = await queryOwnState('127.0.0.1', { timeoutMs: 60_000, signal: never, port });
  expect(answer).toEqual({ kind: 'unreadable', reason: 'more than 33554432 bytes' });
  expect(sent).toBeLessThan(100 * 1024 * 1024);
});
