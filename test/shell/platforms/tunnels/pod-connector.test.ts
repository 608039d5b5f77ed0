// A stand-in for `kubectl proxy` answers by itself, and reaches no pod. Its first process hangs on demand: it keeps
// its connections, and accepts new ones without an answer. A real forward does that only at random.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { plainAccess } from '../../../../src/clients/zookeeper/access.js';
import { sendFourLetterWord } from '../../../../src/clients/zookeeper/four-letter.js';
import { podConnector } from '../../../../src/platforms/kubernetes/api/port-forward.js';
import { withConnections } from '../../../../src/servers/host/connections/connections.js';
import { long } from '../../../support/all-cases.js';

const standIn = `#!${process.execPath}
const fs = require('node:fs');
if (!process.argv.includes('proxy')) process.exit(1);
const isFirst = !fs.existsSync(__dirname + '/pids');
fs.appendFileSync(__dirname + '/pids', process.pid + '\\n');
const server = require('node:http').createServer((_, response) => response.end('{"status":{"phase":"Running"}}'));
server.on('upgrade', (_, socket) => {
  socket.write('HTTP/1.1 101 Switching Protocols\\r\\nConnection: Upgrade\\r\\nUpgrade: SPDY/3.1\\r\\n\\r\\n');
  const answered = new Set();
  let rest = Buffer.alloc(0);
  socket.on('error', () => {}).on('data', (chunk) => {
    rest = Buffer.concat([rest, chunk]);
    while (rest.length >= 8 && rest.length >= 8 + rest.readUIntBE(5, 3)) {
      const frame = rest.subarray(0, 8 + rest.readUIntBE(5, 3));
      rest = rest.subarray(frame.length);
      const hangs = isFirst && fs.existsSync(__dirname + '/hang');
      if (frame.readUInt32BE(0) === 0x80030001 && !hangs) answered.add(frame.readUInt32BE(8));
      if (answered.has(frame.readUInt32BE(0))) socket.write(frame.toString('latin1').replace('ruok', 'imok'), 'latin1');
    }
  });
});
server.listen(/--unix-socket=(\\S+)/.exec(process.argv.join(' '))[1], () => console.log('Starting to serve'));
`;

const soon = { timeout: 20_000 };
const imok = { kind: 'answered', text: 'imok' };

function runs(pid: string): boolean {
  try {
    return process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

/** Puts the program first in PATH. `processes`: whether each one that has started still runs. */
function fakeKubectl(program = standIn) {
  const folder = mkdtempSync(join(tmpdir(), 'succession-forward-'));
  writeFileSync(join(folder, 'kubectl'), program, { mode: 0o755 });
  vi.stubEnv('PATH', `${folder}:${process.env['PATH']}`);
  onTestFinished(() => {
    vi.unstubAllEnvs();
    rmSync(folder, { recursive: true });
  });
  return {
    hang: () => writeFileSync(join(folder, 'hang'), ''),
    processes: () => readFileSync(join(folder, 'pids'), 'utf8').trim().split('\n').map(runs),
  };
}

function client() {
  const connector = podConnector(
    { context: 'test', namespace: 'test', statefulSet: 'zk', dnsSeconds: 5 },
    'zookeeper',
  );
  const access = plainAccess(connector);
  const ask = (timeoutMs: number) => sendFourLetterWord('zk-0', 2181, 'ruok', { timeoutMs, access });
  return { connector, ask };
}

test('a forward that hangs is replaced, and ends after its last connection', async () => {
  const { hang, processes } = fakeKubectl();

  await withConnections(async () => {
    const { connector, ask } = client();
    const session = await connector.connect('zk-0', 2181, { timeoutMs: 10_000 });
    if (session.kind !== 'open') throw new Error(session.reason);
    expect(await connector.accepts('zk-0', 2181, { timeoutMs: 10_000 })).toBe(true);
    expect(await ask(10_000)).toEqual(imok);
    expect(processes()).toEqual([true]);

    hang();
    expect(await ask(200)).toMatchObject({ kind: 'silent' });
    await expect.poll(() => ask(2000), soon).toEqual(imok);

    session.stream.write('ping!');
    expect(String(await once(session.stream, 'data'))).toBe('ping!');
    session.stream.destroy();
    expect(await session.failure()).toBeNull();
    await expect.poll(processes, soon).toEqual([false, true]);
  });
});

test('the end of a forward that has missed an answer is no broken path', async () => {
  const { hang, processes } = fakeKubectl();

  await withConnections(async () => {
    const { ask } = client();
    hang();
    expect(await ask(200)).toMatchObject({ kind: 'silent' });
    await expect.poll(processes, soon).toEqual([false]);

    expect(await ask(10_000)).toEqual(imok);
  });
});

test('a forward that has not started in time keeps that reason after its end', long, async () => {
  const neverStarts = standIn.replace('console.log', 'String');
  const { processes } = fakeKubectl(neverStarts);
  const late = { kind: 'no-path', reason: 'kubectl has not reached the pod in time' };

  await withConnections(async () => {
    const { connector } = client();
    const connect = () => connector.connect('zk-0', 2181, { timeoutMs: 1000 });
    expect(await connect()).toEqual(late);
    await expect.poll(processes, soon).toEqual([false]);

    expect(await connect()).toEqual(late);
  });
});
