import { mkdtempSync, rmSync } from 'node:fs';
import { createServer as createPlainServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createServer } from 'node:tls';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { certificatesIn } from '../../support/network/certificates.js';
import { listening } from '../../support/network/local-servers.js';
import { observeService } from '../../../src/clients/zookeeper/observe-service.js';
import { observeTls } from '../../../src/clients/tls.js';

const never = new AbortController().signal;
let folder: string;
let server: Server;
let port: number;
let text: (file: string) => string;

/** An authority, and a certificate of it for 127.0.0.1 and a name. */
beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'succession-tls-'));
  const made = certificatesIn(folder);
  for (const name of ['ca', 'other']) made.authority(name);
  made.certificate('leaf', 'IP:127.0.0.1,DNS:leader.mesos');
  text = made.text;
  server = createServer({ key: text('leaf.key'), cert: text('leaf.pem') });
  port = await listening(server);
});
afterAll(() => {
  server.close();
  rmSync(folder, { recursive: true, force: true });
});

test('distinguishes a client port with TLS from a server that hangs', async () => {
  const tls = await observeService('127.0.0.1', port, {});
  expect(tls).toMatchObject({ mode: null, speaksTls: true });
  const hanging = createPlainServer(() => undefined);
  const silent = await observeService('127.0.0.1', await listening(hanging), { timeoutMs: 400 });
  hanging.close();
  expect(silent).toMatchObject({ port: 'silent', speaksTls: false });
});

describe('observeTls', () => {
  test('returns names and expiry of a certificate that verifies', async () => {
    const reading = await observeTls('127.0.0.1', port, {
      authority: text('ca.pem'),
      timeoutMs: 10_000,
      signal: never,
    });
    expect(reading).toMatchObject({ kind: 'known', fault: null, names: ['127.0.0.1', 'leader.mesos'] });
    const days = reading.kind === 'known' ? (reading.expiresAt - Date.now()) / 86_400_000 : 0;
    expect(Math.round(days)).toBe(20);
  });

  test('reports a certificate of another authority', async () => {
    const authority = text('other.pem');
    const reading = await observeTls('127.0.0.1', port, { authority, timeoutMs: 10_000, signal: never });
    expect(reading.kind === 'known' && reading.fault).toMatch(/\w/);
  });

  test('a server without TLS and a silent server are unknown', async () => {
    for (const greeting of ['HTTP/1.1 400 Bad Request\r\n\r\n', null]) {
      const plain = createPlainServer((socket) => {
        socket.on('error', () => undefined);
        if (greeting !== null) socket.end(greeting);
      });
      const options = { authority: text('ca.pem'), timeoutMs: 300, signal: never };
      expect(await observeTls('127.0.0.1', await listening(plain), options)).toMatchObject({
        kind: 'unknown',
      });
      plain.close();
    }
  });
});
