// The search for the clients of sessions, with the real script and a port that answers `cons`.

import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import * as z from 'zod';
import { localTransport } from '../../../src/remote/local.js';
import { findSessionClients } from '../../../src/servers/actions/clients/session-clients.js';

test('from a connection, from an old line of the log, and from the output of a pod', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'succession sessions '));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const name of ['conf', 'data', 'logs']) mkdirSync(join(folder, name));
  const paths = { configuration: join(folder, 'conf/zoo.cfg'), dataDirectory: join(folder, 'data') };
  writeFileSync(paths.configuration, `dataDir=${paths.dataDirectory}\n`);
  const log = [
    'INFO Established session 0x20 with negotiated timeout 6000 for client /10.0.1.9:40312',
    'INFO Expiring session 0x2, timeout of 6000ms exceeded',
    'INFO Established session 0x2 with negotiated timeout 6000 for client /10.0.1.2:40312',
    'INFO session=0x5\tuser=app\tip=10.0.1.5\toperation=delete\tznode=/a',
    'INFO more\n'.repeat(30_000),
  ];
  writeFileSync(join(folder, 'logs/zookeeper.log'), log.join('\n'));
  const server = createServer((socket) =>
    socket.once('data', () =>
      socket.end(' /10.0.1.1:40312[1](queued=0,recved=5,sid=0x1,est=1,to=6000,llat=0)\n'),
    ),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = z.object({ port: z.int() }).parse(server.address());
  const address = '127.0.0.1';
  const hosts = {
    cluster: {
      name: 'test',
      ensemble: [{ address, id: 1 }],
      zookeeper: { version: '3.4.14', settings: {}, clientPort: port, quorumPort: port, electionPort: port },
      hosts: [{ address }],
      paths,
      commands: { running: 'false', enabled: 'true' },
    },
    reach: { clientPort: () => port, dial: () => address },
    transport: localTransport(),
    signal: new AbortController().signal,
  };
  const output = 'Session 0x3: auth success for scheme digest and address /10.0.1.3:40312';
  const sessions = new Set(['0x1', '0x2', '0x3', '0x4', '0x5']);
  const { clients, ...unread } = await findSessionClients(hosts, sessions, () => Promise.resolve(output));
  expect(unread).toEqual({ unlisted: [], unsearched: [] });
  expect([...clients].map(([id, one]) => `${id} ${one.address} ${one.knownFrom}`).sort()).toEqual([
    '0x1 10.0.1.1 connection',
    '0x2 10.0.1.2 log',
    '0x3 10.0.1.3 log',
    '0x5 10.0.1.5 log',
  ]);
});
