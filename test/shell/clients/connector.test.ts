// A server at its limit of connections closes each new one at once. What the client sees depends on the timing.

import { execFileSync, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { directConnector, isAccepted } from '../../../src/clients/connector.js';

const closingServer = `import socket, struct, sys
server = socket.create_server(('127.0.0.1', 0))
print(server.getsockname()[1], flush=True)
client, _ = server.accept()
if sys.argv[1] == 'EPIPE': client.shutdown(socket.SHUT_WR)
client.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack('ii', 1, 0))
client.close()`;

test.each(['ECONNRESET', 'EPIPE'])(
  'a connection that ends with %s before Node reports it was accepted',
  async (code) => {
    const server = spawn('/usr/bin/python3', ['-I', '-c', closingServer, code]);
    onTestFinished(() => void server.kill());
    const errors = text(server.stderr);
    const line = await createInterface(server.stdout)[Symbol.asyncIterator]().next();
    if (line.done === true) throw new Error(`The server has not started: ${await errors}`);
    const port = Number(line.value);
    const link = directConnector.connect('127.0.0.1', port, { timeoutMs: 50_000 });
    await new Promise((resolve) => process.nextTick(resolve));
    // Blocks this process until the server has ended.
    execFileSync('sh', ['-c', `until grep -q '^State:.Z' /proc/${server.pid}/status; do sleep 0.01; done`], {
      timeout: 30_000,
    });
    expect(isAccepted(await link)).toBe(true);
  },
);
