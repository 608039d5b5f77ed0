import { mkdtempSync, rmSync } from 'node:fs';
import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createSecureContext } from 'node:tls';
import { afterEach, expect, test } from 'vitest';
import { certificatesIn } from '../../../support/network/certificates.js';
import { listening } from '../../../support/network/local-servers.js';
import type { SecureClient } from '../../../../src/clients/socket.js';
import { queryAdminServer } from '../../../../src/clients/zookeeper/admin-server.js';
import { observeService } from '../../../../src/clients/zookeeper/observe-service.js';

const closing: (() => void)[] = [];
afterEach(() => closing.splice(0).forEach((close) => close()));

function answering(commands: Readonly<Record<string, unknown>>): RequestListener {
  return (request, response) => {
    const answer = commands[request.url?.replace('/commands/', '') ?? ''];
    response.writeHead(answer === undefined ? 404 : 200).end(JSON.stringify(answer));
  };
}

/** A server of 3.8.0 that allows only `srvr`, and its admin server with these answers. */
async function observed(
  commands: Readonly<Record<string, unknown>>,
  further: readonly (readonly [string, string])[] = [],
): ReturnType<typeof observeService> {
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word) => socket.end(answerTo(word.toString())));
  });
  const admin = createHttpServer(answering(commands));
  closing.push(
    () => server.close(),
    () => admin.close(),
  );
  const port = await listening(server);
  const settings = new Map([['admin.serverPort', `${await listening(admin)}`], ...further]);
  return observeService('127.0.0.1', port, { findSettings: () => Promise.resolve(settings) });
}

function answerTo(word: string): string {
  return word === 'srvr'
    ? 'Zookeeper version: 3.8.0, built on\nZxid: 0x100000005\nMode: leader\n'
    : `${word} is not executed because it is not in the whitelist.\n`;
}

const member = { client_address: '', learner_type: 'participant' };

test('the admin server replaces commands that are not allowed', async () => {
  const seen = await observed({
    monitor: { server_state: 'leader', synced_followers: 2, leader_uptime: 57_372, error: null },
    configuration: { server_id: 3, client_port: -1, error: null },
    voting_view: {
      current_config: {
        '1': { ...member, server_addresses: ['127.77.1.1:2888'], election_addresses: ['127.77.1.1:3888'] },
        '3': { ...member, server_addresses: ['[::1]:2888'], election_addresses: ['[::1]:3888'] },
      },
      error: null,
    },
  });
  expect(seen).toMatchObject({
    mode: 'leader',
    serverId: 3,
    syncedFollowers: 2,
    leaderUptimeMs: 57_372,
    isMonitored: true,
    ensemble: [
      { id: 1, address: '127.77.1.1' },
      { id: 3, address: '::1' },
    ],
  });
});

test('an admin server that accepts HTTPS only must have a certificate of our authority, if we name one', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession-admin-'));
  closing.push(() => rmSync(folder, { recursive: true }));
  const { authority, certificate, text } = certificatesIn(folder);
  authority('ca');
  authority('other');
  certificate('server', 'IP:127.0.0.1');
  const keys = { key: text('server.key'), cert: text('server.pem') };
  const admin = createHttpsServer(keys, answering({ configuration: { server_id: 3 } }));
  closing.push(() => admin.close());
  const place = { port: await listening(admin), isSecure: true, clientPort: null };
  const limits = { timeoutMs: 5000, signal: new AbortController().signal };
  const trusting = (name: string): SecureClient => ({
    context: createSecureContext({ ca: text(`${name}.pem`) }),
    checksNames: true,
    sessions: new Map(),
  });
  const known = { configuration: { kind: 'parsed', value: { serverId: 3 } } };
  for (const tls of [null, trusting('ca')])
    expect(await queryAdminServer('127.0.0.1', place, { ...limits, tls })).toMatchObject(known);
  const refused = await queryAdminServer('127.0.0.1', place, { ...limits, tls: trusting('other') });
  expect(refused.configuration).toBeNull();
});

test('the admin server of another member on the machine tells nothing about this one', async () => {
  const commands = {
    monitor: { server_state: 'leader' },
    configuration: { server_id: 3, client_port: 2183 },
  };
  expect(await observed(commands, [['clientPort', '2183']])).toMatchObject({
    serverId: 3,
    isMonitored: true,
  });
  expect(await observed(commands, [['clientPort', '2181']])).toMatchObject({
    serverId: null,
    isMonitored: false,
  });
});

test('without any other answer, the role is known and further figures are not', async () => {
  expect(await observed({ monitor: { server_state: 7 } })).toMatchObject({
    mode: 'leader',
    isMonitored: false,
    serverId: null,
    ensemble: null,
  });
});

test('a command that is not allowed is sent once', async () => {
  const words: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (word) => {
      words.push(word.toString());
      // 3.4 gets no client session.
      socket.end(answerTo(word.toString()).replace('3.8.0', '3.4.14'));
    });
  });
  closing.push(() => server.close());
  const port = await listening(server);
  const options = { refusals: new Map() };
  const first = await observeService('127.0.0.1', port, options);
  expect(words.splice(0).sort()).toEqual(['conf', 'mntr', 'srvr']);
  expect(await observeService('127.0.0.1', port, options)).toEqual(first);
  expect(words).toEqual(['srvr']);
});
