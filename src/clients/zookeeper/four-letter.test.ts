import type { Socket } from 'node:net';
import { afterEach, describe, expect, test } from 'vitest';
import { socketServer } from '../../../test/support/network/local-servers.js';
import { sendFourLetterWord } from './four-letter.js';
import { observeService } from './observe-service.js';

const cleanUps: (() => void)[] = [];
afterEach(() => cleanUps.splice(0).forEach((cleanUp) => cleanUp()));

/** The port of a server that treats each connection in this way. */
async function listen(serve: (socket: Socket) => void): Promise<number> {
  const { port, close } = await socketServer(serve);
  cleanUps.push(close);
  return port;
}

describe('askFourLetterWord', () => {
  test('reads the answer until the server closes the connection', async () => {
    const port = await listen((socket) => {
      socket.once('data', (word: Buffer) => {
        socket.write(`${word.toString()}: `);
        setImmediate(() => socket.end('fine'));
      });
    });
    expect(await sendFourLetterWord('127.0.0.1', port, 'srvr', { timeoutMs: 5000 })).toEqual({
      kind: 'answered',
      text: 'srvr: fine',
    });
  });

  test.each([
    ['closes', (socket: Socket) => socket.end()],
    ['resets', (socket: Socket) => socket.resetAndDestroy()],
  ])('reports no answer of a server that %s at once', async (_, serve) => {
    const port = await listen(serve);
    const answer = await sendFourLetterWord('127.0.0.1', port, 'srvr', { timeoutMs: 5000 });
    expect(answer).toEqual({ kind: 'answered', text: '' });
  });

  test('reports a refused connection', async () => {
    const port = await listen(() => undefined);
    cleanUps.splice(0).forEach((cleanUp) => cleanUp());
    expect(await sendFourLetterWord('127.0.0.1', port, 'srvr', { timeoutMs: 5000 })).toEqual({
      kind: 'refused',
      reason: `connect ECONNREFUSED 127.0.0.1:${port}`,
    });
  });

  test('reports a server that hangs as silent', async () => {
    const port = await listen(() => undefined);
    expect(await sendFourLetterWord('127.0.0.1', port, 'srvr', { timeoutMs: 50 })).toEqual({
      kind: 'silent',
      reason: expect.stringContaining('50 ms') as string,
    });
  });

  test('is silent when it is stopped', async () => {
    const port = await listen(() => undefined);
    const giveUp = new AbortController();
    const answer = sendFourLetterWord('127.0.0.1', port, 'srvr', {
      timeoutMs: 60_000,
      signal: giveUp.signal,
    });
    giveUp.abort();
    expect(await answer).toEqual({ kind: 'silent', reason: 'stopped' });
  });
});

describe('observeService', () => {
  test('reads mntr among megabytes of other figures', async () => {
    const others = Array.from(
      { length: 40_000 },
      (_, index) => `zk_cnt_name-${index}_write_per_namespace\t1.0`,
    );
    const port = await listen((socket) => {
      socket.once('data', (word: Buffer) => {
        const monitor = [
          'zk_version\t3.8.0',
          ...others,
          'zk_synced_followers\t2',
          'zk_digest_mismatches_count\t3',
          '',
        ];
        const server = 'Zookeeper version: 3.8.0, built on\nZxid: 0x100000004\nMode: leader\n';
        socket.end(word.toString() === 'mntr' ? monitor.join('\n') : server);
      });
    });
    expect(others.join('\n').length).toBeGreaterThan(1024 * 1024);
    expect(await observeService('127.0.0.1', port, { timeoutMs: 5000 })).toMatchObject({
      mode: 'leader',
      syncedFollowers: 2,
      digestMismatches: 3,
    });
  });

  test.each([
    ['', true],
    ['This ZooKeeper instance is not currently serving requests\n', false],
  ])('recognises the answer of a server that does not serve: %j', async (answer, isStatusUnknown) => {
    const port = await listen((socket) => {
      socket.once('data', () => socket.end(answer));
    });
    expect(await observeService('127.0.0.1', port, {})).toMatchObject({
      port: 'open',
      mode: null,
      isStatusUnknown,
    });
  });

  test('reports why mntr is unknown', async () => {
    const port = await listen((socket) => {
      socket.once('data', (word: Buffer) => {
        if (word.toString() === 'mntr') socket.write('x'.repeat(1024 * 1024 + 1));
        else socket.end('Zookeeper version: 3.8.0, built on\nZxid: 0x100000004\nMode: leader\n');
      });
    });
    const { syncedFollowers, evidence } = await observeService('127.0.0.1', port, { timeoutMs: 5000 });
    expect(syncedFollowers).toBeNull();
    expect(evidence).toMatch(/mntr .*too long/);
  });
});

test.each([
  [1, false],
  [Infinity, true],
])('after %s closed connections with srvr, the status is unknown: %s', async (closed, isStatusUnknown) => {
  let asked = 0;
  const port = await listen((socket) => {
    socket.once('data', (word: Buffer) => {
      if (word.toString() === 'srvr' && (asked += 1) <= closed) socket.end();
      else socket.end('This ZooKeeper instance is not currently serving requests\n');
    });
  });
  const seen = await observeService('127.0.0.1', port, { timeoutMs: 5000 });
  expect(seen).toMatchObject({ port: 'open', mode: null, isStatusUnknown });
});
