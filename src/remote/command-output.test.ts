import { once } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { commandOutput } from './command-output.js';
import type { CommandOptions, Transport } from './transport.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A command that prints what the test says, and never ends by itself. */
function endless() {
  let given: CommandOptions | undefined;
  const transport: Transport = {
    run: async (_host, _command, options) => {
      given = options;
      await once(options.signal, 'abort');
      return { kind: 'unknown', cause: 'stopped', reason: 'stopped while it ran' };
    },
    close: () => Promise.resolve(),
  };
  const { signal } = new AbortController();
  const { chunks, result } = commandOutput(transport, 'zk1', '', { signal, silenceMs: 120_000 });
  const reader = chunks[Symbol.asyncIterator]();
  const readAfter = async (ms: number) => {
    const next = reader.next();
    await vi.advanceTimersByTimeAsync(ms);
    if (given?.signal.aborted === false) given.output?.write('a');
    return next;
  };
  return { reader, result, readAfter, given: () => given };
}

test('neither the duration nor the time of the reader ends a command', async () => {
  const { readAfter, given } = endless();
  for (let count = 0; count < 5; count += 1) {
    expect(await readAfter(119_000)).toEqual({ done: false, value: Buffer.from('a') });
    await vi.advanceTimersByTimeAsync(3_600_000);
  }
  expect(given()).toMatchObject({ timeoutMs: Infinity, signal: { aborted: false } });
});

test('silence ends it, also after a long time of the reader', async () => {
  const { readAfter, result } = endless();
  await readAfter(0);
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(await readAfter(120_000)).toMatchObject({ done: true });
  expect(result()).toMatchObject({ kind: 'unknown', cause: 'timeout' });
});

test('a reader that needs no more ends it', async () => {
  const { readAfter, reader, given } = endless();
  await readAfter(0);
  await reader.return?.();
  await vi.waitFor(() => expect(given()?.signal.aborted).toBe(true));
});
