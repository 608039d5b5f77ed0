// Thousands of sessions in one process, which no client library allows: each of theirs has its own threads.
//
// They connect as ZooKeeper's Java client does: after a random wait of up to a second, and after another second when all
// servers have failed. Instead of a ping, each writes to the node /f0 of the tree. Arguments: COUNT HOST...

import { connect, type Socket } from 'node:net';
import process from 'node:process';

const [count, ...hosts] = process.argv.slice(2);
const timeoutMs = 30_000;
const setDataRequest = Buffer.concat([ints(23, 1, 5, 3), Buffer.from('/f0'), ints(0, -1)]);

function ints(...values: readonly number[]): Buffer {
  const bytes = Buffer.alloc(4 * values.length);
  values.forEach((value, index) => bytes.writeInt32BE(value, 4 * index));
  return bytes;
}

const connected = new Set<Socket>();
let expired = 0;
// The session id, the length of the password, and the password.
const noSession = ints(0, 0, 16, 0, 0, 0, 0);

const connectSoon = (session: Buffer, failures: number): void => {
  const hasTriedAll = failures > 0 && failures % hosts.length === 0;
  setTimeout(() => connectNow(session, failures), Math.random() * 1000 + (hasTriedAll ? 1000 : 0));
};
const connectNow = (known: Buffer, failures: number): void => {
  let session = known;
  const socket = connect(2181, hosts[Math.floor(Math.random() * hosts.length)]);
  let timer = setTimeout(() => socket.destroy(), timeoutMs / hosts.length);
  socket.write(Buffer.concat([ints(44, 0, 0, 0, timeoutMs), session]));
  const write = (): void => {
    socket.write(setDataRequest);
    timer = setTimeout(write, timeoutMs / 3);
  };
  socket.once('data', (answer: Buffer) => {
    clearTimeout(timer);
    const isExpired = answer.readInt32BE(8) <= 0;
    session = isExpired ? noSession : answer.subarray(12, 40);
    if (isExpired) {
      expired += 1;
      socket.destroy();
      return;
    }
    connected.add(socket);
    timer = setTimeout(write, (Math.random() * timeoutMs) / 3);
  });
  socket.on('error', () => socket.destroy());
  socket.once('close', () => {
    clearTimeout(timer);
    connectSoon(session, connected.delete(socket) ? 0 : failures + 1);
  });
};

for (let started = 0; started < Number(count); started += 1) connectSoon(noSession, 0);
setInterval(() => process.send?.({ connected: connected.size, expired }), 200);
process.once('disconnect', () => process.exit());
