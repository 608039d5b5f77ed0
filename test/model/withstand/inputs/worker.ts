// The thread that gives inputs to parsers. The test watches its processor time, and Node limits its memory.

import { getHeapStatistics } from 'node:v8';
import { parentPort, workerData } from 'node:worker_threads';
import { mutatedInput } from './mutate.js';
import { isAccepted, type Parser } from './parser.js';

/** `inputs`: texts, or how many mutated ones, beginning with the number `first`. */
export interface Order {
  readonly name: string;
  readonly inputs: number | readonly string[];
  readonly first?: number;
}

/** `faults`: the first inputs that threw. `externalBytes`: the most memory outside the heap. */
export interface Tally {
  readonly tried: number;
  readonly accepted: number;
  readonly faults: readonly { readonly number: number; readonly error: string }[];
  readonly externalBytes: number;
}

async function work(parsers: readonly Parser[], { name, inputs, first = 0 }: Order): Promise<Tally> {
  // The number of the present input.
  const progress = workerData as Int32Array;
  const parser = parsers.find((one) => one.name === name);
  if (parser === undefined) throw new Error(`there is no parser ${name}`);
  const count = typeof inputs === 'number' ? inputs : inputs.length;
  const faults: Tally['faults'][number][] = [];
  let [tried, accepted, externalBytes] = [0, 0, 0];
  for (; tried < count && faults.length < 3; tried += 1) {
    Atomics.store(progress, 0, tried);
    const text = typeof inputs === 'number' ? mutatedInput(parser, first + tried) : (inputs[tried] ?? '');
    try {
      if (isAccepted(await parser.parse(text))) accepted += 1;
    } catch (error) {
      faults.push({ number: tried, error: String(error).slice(0, 200) });
    }
    if (tried % 50 !== 49) continue;
    externalBytes = Math.max(externalBytes, getHeapStatistics().external_memory);
    // Lets closed streams and timers go.
    await new Promise(setImmediate);
  }
  return { tried, accepted, faults, externalBytes };
}

/** Works on the orders of the test. */
export function serve(parsers: readonly Parser[]): void {
  // Half of the time of a refusal would go into its stack.
  Error.stackTraceLimit = 0;
  // The YAML library reads the environment for each token, and a plain object is faster.
  process.env = { ...process.env };
  parentPort?.on('message', (order: Order) => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no origin
    void work(parsers, order).then((tally) => parentPort?.postMessage(tally));
  });
}
