import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { localTransport } from './local.js';
import { quote } from './quote.js';

const transport = localTransport();
const patient = (): { timeoutMs: number; signal: AbortSignal } => ({
  timeoutMs: 20_000,
  signal: new AbortController().signal,
});

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession-local-'));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

/** Waits until the process is gone, or a zombie that only waits to be reaped. */
async function untilGone(pid: number): Promise<void> {
  for (;;) {
    if (!existsSync(`/proc/${pid}/stat`)) return;
    if (/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'utf8'))) return;
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

/** Waits until the file holds a process id. */
async function pidIn(path: string): Promise<number> {
  for (;;) {
    const text = existsSync(path) ? readFileSync(path, 'utf8').trim() : '';
    if (text !== '') return Number(text);
    await new Promise((resolve) => setTimeout(resolve, 10));
  }
}

describe('local transport', () => {
  test('gives up a command that prints nothing any more', async () => {
    const result = await transport.run('any', 'sleep 600', { ...patient(), silenceMs: 100 });
    expect(result).toMatchObject({ kind: 'unknown', cause: 'timeout', reason: 'no output for 100 ms' });
  });

  test('passes the input, and returns status and outputs', async () => {
    const result = await transport.run('any', 'cat; echo oops >&2; exit 7', {
      ...patient(),
      stdin: 'grüße\n',
    });
    expect(result).toEqual({ kind: 'exited', status: 7, stdout: 'grüße\n', stderr: 'oops\n' });
  });

  test('a command that ignores a large input still ends with its own status', async () => {
    const result = await transport.run('any', 'exit 3', { ...patient(), stdin: 'x'.repeat(1_000_000) });
    expect(result).toMatchObject({ kind: 'exited', status: 3 });
  });

  test('a timeout gives an unknown outcome and kills the process group', async () => {
    const pidFile = join(folder, 'pid');
    const command = `sleep 1000 & echo $! >${quote(pidFile)}; wait`;
    const result = await transport.run('any', command, { ...patient(), timeoutMs: 500 });
    expect(result).toMatchObject({ kind: 'unknown', cause: 'timeout' });
    await untilGone(await pidIn(pidFile));
  });

  test('a stop gives an unknown outcome and kills the process group', async () => {
    const pidFile = join(folder, 'pid');
    const controller = new AbortController();
    const running = transport.run('any', `echo $$ >${quote(pidFile)}; sleep 1000; true`, {
      ...patient(),
      signal: controller.signal,
    });
    const pid = await pidIn(pidFile);
    controller.abort();
    expect(await running).toMatchObject({ kind: 'unknown', cause: 'stopped' });
    await untilGone(pid);
  });

  test('a command killed by a signal has an unknown outcome', async () => {
    const result = await transport.run('any', 'kill -9 $$', patient());
    expect(result).toMatchObject({ kind: 'unknown', reason: expect.stringContaining('SIGKILL') as string });
  });
});

test('nothing has run before onStart, however long that takes', async () => {
  const file = join(folder, 'ran');
  const hasRun: boolean[] = [];
  const onStart = (): void => {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
    hasRun.push(existsSync(file));
  };
  await transport.run('', `: >${quote(file)}`, { ...patient(), onStart });
  expect([...hasRun, existsSync(file)]).toEqual([false, true]);
});
