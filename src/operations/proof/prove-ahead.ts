// Proves the next steps of a run in a thread, while gates hold and servers start.

import type { Worker } from 'node:worker_threads';
import type { Run } from '../../engine/run/run.js';
import type { ProvedRest, RestToProve } from '../../engine/run/prove-rest.js';
import { proveWhileClientsWrite, provingThread } from './proving-thread.js';

/** The ports of the engine for proofs. */
export type Prover = Required<Pick<Run, 'proveRest' | 'proveAhead'>>;

/**
 * Gives `work` a prover, and ends its thread afterwards. A proof from the thread counts only for exactly the
 * state that the run then observes. For any other state, and if the thread fails, `proveNow` makes the proof.
 */
export async function withProver<T>(
  work: (prover: Prover) => Promise<T>,
  newThread: () => Worker = provingThread,
  proveNow: Prover['proveRest'] = proveWhileClientsWrite,
): Promise<T> {
  const thread = newThread();
  const ended = new Promise<null>((resolve) => {
    thread.once('error', () => resolve(null)).once('exit', () => resolve(null));
  });
  const prove = (rest: RestToProve): Promise<ProvedRest | null> => {
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no origin
    thread.postMessage(rest);
    return Promise.race([ended, new Promise<ProvedRest>((resolve) => thread.once('message', resolve))]);
  };
  let proofs = new Map<string, Promise<ProvedRest | null>>();
  let queue = Promise.resolve<ProvedRest | null>(null);
  const enqueue = (key: string, rest: RestToProve): Promise<ProvedRest | null> =>
    (queue = queue.then(() => (proofs.has(key) && thread.threadId >= 0 ? prove(rest) : null)));
  try {
    return await work({
      proveRest: async (rest) => (await proofs.get(keyOf(rest))) ?? proveNow(rest),
      proveAhead: (rests) => {
        const keyed = rests.map((rest) => [keyOf(rest), rest] as const);
        proofs = new Map(keyed.map(([key, rest]) => [key, proofs.get(key) ?? enqueue(key, rest)]));
      },
    });
  } finally {
    proofs.clear();
    await thread.terminate();
  }
}

/** Equal for equal data, in any order of their fields. */
function keyOf(rest: RestToProve): string {
  return JSON.stringify(rest, (_, value: unknown) =>
    typeof value !== 'object' || value === null || Array.isArray(value)
      ? value
      : Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))),
  );
}
