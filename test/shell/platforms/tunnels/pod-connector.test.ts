// A stand-in for `kubectl port-forward` answers by itself, and reaches no pod. Its first process hangs on demand: it keeps
// its connections, and accepts new ones without an answer. The real program does that only at random.

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { plainAccess } from '../../../../src/clients/zookeeper/access.js';
import { sendFourLetterWord } from '../../../../src/clients/zookeeper/four-letter.js';
import { podConnector } from '../../../../src/platforms/kubernetes/api/port-forward.js';
import { withConnections } from '../../../../src/servers/connections/connections.js';
import { long } from '../../../support/all-cases.js';

const standIn = `#!${process.execPath}
const fs = require('node:fs');
const isFirst = !fs.existsSync(__dirname + '/pids');
fs.appendFileSync(__dirname + '/pids', process.pid + '\\n');
const server = require('node:net').createServer((socket) => {
  const hangs = isFirst && fs.existsSync(__dirname + '/hang');
  socket.on('error', () => {}).on('data', (text) => hangs || socket.write(String(text) === 'ruok' ? 'imok' : text));
});
server.listen(0, '127.0.0.1', () => console.log('Forwarding from 127.0.0.1:' + server.address().port + ' -> 2181'));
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
  const connector = podConnector({ context: 'test', namespace: 'test', statefulSet: 'zk', dnsSeconds: 5 });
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
  const neverPrintsItsPort = standIn.replace('console.log', 'String');
  const { processes } = fakeKubectl(neverPrintsItsPort);
  const late = { kind: 'no-path', reason: 'kubectl port-forward has not started in time' };

  await withConnections(async () => {
    const { connector } = client();
    const connect = () => connector.connect('zk-0', 2181, { timeoutMs: 1000 });
    expect(await connect()).toEqual(late);
    await expect.poll(processes, soon).toEqual([false]);

    expect(await connect()).toEqual(late);
  });
});
