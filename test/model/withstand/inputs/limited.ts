// Runs parsers in a thread with limits. Time is processor time, so a busy machine causes no failure.

import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import { build } from 'esbuild';
import { inlineShell } from '../../../../scripts/inline-shell.mjs';
import type { Order, Tally } from './worker.js';

/** For one input. Most take less than a millisecond. */
export const limitMs = 3000;
/** For the heap of the thread, and again for its buffers. */
export const limitMb = 128;

/** A thread for parsers. A broken limit is a fault of the present input, and ends the order. */
export interface LimitedThread {
  readonly run: (order: Order) => Promise<Tally & { readonly processorMs: number }>;
  readonly end: () => Promise<void>;
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Bundles `entry`, a file beside this one that calls `serve`. */
export async function limitedThread(entry: string): Promise<LimitedThread> {
  const folder = await mkdtemp(join(tmpdir(), 'succession-inputs-'));
  const outfile = join(folder, 'worker.mjs');
  const js = "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);";
  const format = {
    bundle: true,
    format: 'esm',
    platform: 'node',
    jsx: 'automatic',
    jsxImportSource: 'preact',
  } as const;
  // src/operations/version.ts would look for package.json beside the bundle.
  const define = { builtVersion: '"0.0.0"' };
  await build({
    ...format,
    entryPoints: [join(import.meta.dirname, entry)],
    outfile,
    banner: { js },
    plugins: [inlineShell],
    define,
  });
  const progress = new Int32Array(new SharedArrayBuffer(4));
  const resourceLimits = { maxOldGenerationSizeMb: limitMb };
  let worker: Worker | null = null;

  const tallyOf = async (thread: Worker, order: Order): Promise<Tally> => {
    Atomics.store(progress, 0, -1);
    let last = { number: -1, ms: 0 };
    const watch = setInterval(() => {
      const number = Atomics.load(progress, 0);
      if (number !== last.number || number < 0) last = { number, ms: processorMs() };
      else if (processorMs() - last.ms > limitMs) thread.emit('error', new Error(`more than ${limitMs} ms`));
    }, 100);
    try {
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no origin
      thread.postMessage(order);
      return ((await once(thread, 'message')) as [Tally])[0];
    } catch (error) {
      const number = Atomics.load(progress, 0);
      return { tried: number, accepted: 0, faults: [{ number, error: String(error) }], externalBytes: 0 };
    } finally {
      clearInterval(watch);
    }
  };
  const stop = async (): Promise<void> => {
    await worker?.terminate();
    worker = null;
  };
  return {
    run: async (order) => {
      const before = processorMs();
      worker ??= new Worker(outfile, { workerData: progress, resourceLimits, execArgv: [] });
      const tally = await tallyOf(worker, order);
      const tooMuch = { number: -1, error: `${tally.externalBytes} bytes of buffers` };
      const faults = tally.externalBytes > limitMb * 2 ** 20 ? [...tally.faults, tooMuch] : tally.faults;
      if (faults.length > 0) await stop();
      return { ...tally, faults, processorMs: processorMs() - before };
    },
    end: async () => {
      await stop();
      await rm(folder, { recursive: true });
    },
  };
}
