// When a copy that has broken off is continued, and when it is given up. Nothing limits the duration of a copy.
//
// No speed can be assumed for a laptop's line, or for the program behind `backup -`. The cost: a host that dies during a copy is
// given up only after 30 s to about 4 minutes.

import { commandLimitMs } from '../time/pace.js';
import { pause } from './pause.js';
import type { UnknownCause } from './transport.js';

export interface CopyPatience {
  /** An attempt ends if nothing has moved for this long, on a quick host. See src/time/pace.ts. */
  readonly silenceMs: number;
  /** The pause before each further attempt. The list begins anew when the copy has moved. */
  readonly pausesMs: readonly number[];
}

/** The silence is longer than the wait for an earlier script (lock.sh). The pauses outlast the restart of an sshd. */
export const usualPatience: CopyPatience = {
  silenceMs: 120_000,
  pausesMs: [0, 1000, 2000, 4000, 8000, 15_000],
};

/** Another attempt would meet the same refusal, and can lock the account. */
export function isRefusal(cause: UnknownCause | undefined): boolean {
  return cause === 'host-key' || cause === 'authentication' || cause === 'sudo';
}

/**
 * Call it before the first attempt, and its result after each attempt that has broken off, with the number of bytes
 * that have arrived in all. The result waits for the next attempt. False: the copy has stalled, or was stopped.
 */
export function copyAttempts(
  signal: AbortSignal,
  { silenceMs, pausesMs }: CopyPatience,
): (arrivedBytes: number) => Promise<boolean> {
  let best = { bytes: 0, atMs: performance.now() };
  let paused = 0;
  return async (bytes) => {
    if (bytes > best.bytes) [best, paused] = [{ bytes, atMs: performance.now() }, 0];
    const pauseMs = pausesMs[paused];
    if (pauseMs === undefined || performance.now() - best.atMs >= commandLimitMs(silenceMs)) return false;
    paused += 1;
    await pause(pauseMs, signal);
    return !signal.aborted;
  };
}
