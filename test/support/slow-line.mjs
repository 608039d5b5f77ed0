// A slow line to the API server of the lab: node slow-line.mjs PORT
//
// All connections share 4 Mbit/s in each direction, and each byte arrives 50 ms late. A line `cut BYTES` on the standard input
// makes the line reset each connection that has carried so many bytes. `cut Infinity` ends that.

import * as net from 'node:net';
import { createInterface } from 'node:readline';

const api = { host: '10.77.0.1', port: 6443 };
const [bytesPerMs, delayMs, pieceBytes] = [500, 50, 16_384];
let cutBytes = Infinity;
createInterface({ input: process.stdin }).on('line', (line) => {
  cutBytes = Number(line.split(' ')[1]);
  process.stdout.write('set\n');
});

function direction() {
  let freeAtMs = 0;
  /** @param {net.Socket} from @param {net.Socket} to @param {(bytes: number) => void} onBytes */
  return async (from, to, onBytes) => {
    // Timers with the same delay fire in their order.
    try {
      for await (const chunk of from.iterator({ destroyOnReturn: false }))
        for (let at = 0; at < chunk.length; at += pieceBytes) {
          const piece = chunk.subarray(at, at + pieceBytes);
          freeAtMs = Math.max(freeAtMs, performance.now()) + piece.length / bytesPerMs;
          await new Promise((resolve) => setTimeout(resolve, freeAtMs - performance.now()));
          setTimeout(() => to.write(piece), delayMs);
          onBytes(piece.length);
        }
      setTimeout(() => to.end(), delayMs);
    } catch {
      setTimeout(() => to.destroy(), delayMs);
    }
  };
}

const [up, down] = [direction(), direction()];
net
  .createServer({ allowHalfOpen: true, noDelay: true }, (client) => {
    const server = net.connect({ ...api, allowHalfOpen: true, noDelay: true });
    let carried = 0;
    /** @param {number} bytes */
    const onBytes = (bytes) => {
      if ((carried += bytes) >= cutBytes) for (const socket of [client, server]) socket.destroy();
    };
    for (const socket of [client, server]) socket.on('error', () => undefined);
    void up(client, server, onBytes);
    void down(server, client, onBytes);
  })
  .listen(Number(process.argv[2]), api.host, () => process.stdout.write('listens\n'));
