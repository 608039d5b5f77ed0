// Threads that prove.

import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import { addressesIn } from '../../model/ensemble.js';
import { type ProvedRest, proveRest, type RestToProve } from '../../engine/run/prove-rest.js';

/** Up to this size a proof takes about 0.1 s, which clients do not notice. */
const maxServersHere = 6;

/** A new thread. Tests use the built program too. */
export function provingThread(): Worker {
  const program = import.meta.url.endsWith('.ts') ? '../../../dist/proving-thread.js' : './proving-thread.js';
  return new Worker(fileURLToPath(new URL(program, import.meta.url)));
}

/**
 * Proves the rest of a stage during a run: in a thread when the ensemble is large, so that clients can write.
 */
export async function proveWhileClientsWrite(
  rest: RestToProve,
  newThread = provingThread,
): Promise<ProvedRest> {
  const { from, to } = rest.stageState;
  if (addressesIn(from, to).length <= maxServersHere) return proveRest(rest);
  // An upgrade of this program during a run replaces the file of the thread.
  return inThread(rest, newThread()).catch(() => proveRest(rest));
}

/** Proves it in a new thread, which ends. */
export async function inThread(rest: RestToProve, worker: Worker = provingThread()): Promise<ProvedRest> {
  try {
    return await new Promise<ProvedRest>((resolve, reject) => {
      worker.once('error', reject);
      worker.once('exit', () => reject(new Error('a proving thread ended by itself')));
      worker.once('message', resolve);
      // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a thread has no origin
      worker.postMessage(rest);
    });
  } finally {
    await worker.terminate();
  }
}
