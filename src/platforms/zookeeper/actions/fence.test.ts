import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { localTransport } from '../../../remote/local.js';
import { checkPortsClosed } from './fence.js';
import type { ActionTarget } from './run-script.js';

test('a port that closes late is no failure', async () => {
  let probes = 0;
  const server = createServer((socket) => {
    socket.destroy();
    if ((probes += 1) === 6) server.close();
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const target = {
    hosts: { transport: localTransport(), signal: new AbortController().signal },
    host: { dial: '127.0.0.1', ports: { clientPort: port, quorumPort: port, electionPort: port } },
  } as ActionTarget;
  expect(await checkPortsClosed(target, [])).toMatchObject({ kind: 'done' });
});
