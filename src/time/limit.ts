import { setMaxListeners } from 'node:events';

/** Above this many ms `setTimeout` fires at once (Node's documentation of timers). */
const longestTimerMs = 2 ** 31 - 1;

/** The end of one piece of work. */
export interface Limit {
  /** Aborts when the time is over, when the caller stops the work, or after `abort`. Any number can listen to it. */
  readonly signal: AbortSignal;
  /** Resolves when `signal` aborts. */
  readonly ended: Promise<void>;
  /** True only when the time ended the work. False when the caller or `abort` did. */
  readonly timedOut: () => boolean;
  /** Ends the work from inside. */
  readonly abort: () => void;
}

/** What ends the work. Without `limitMs` there is no time limit. */
export interface LimitOptions {
  readonly limitMs?: number;
  /** The caller's own signal, such as an operator's Ctrl-C. */
  readonly stop?: AbortSignal | undefined;
}

/**
 * Runs `work` with a limit, and removes the timer and the listener when the work ends.
 *
 * Use this instead of `AbortSignal.any` and `AbortSignal.timeout`. On Node 20 a timeout that only `AbortSignal.any`
 * refers to is garbage-collected and never fires (measured on v20.20.2). Here the running timer holds the signal.
 */
export async function withLimit<T>(
  { limitMs, stop }: LimitOptions,
  work: (limit: Limit) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const { signal } = controller;
  setMaxListeners(0, signal);
  const ended = new Promise<void>((resolve) => {
    signal.addEventListener('abort', () => resolve(), { once: true });
  });
  let timedOut = false;
  const onStop = (): void => controller.abort(stop?.reason);
  const onTime = (): void => {
    timedOut = !signal.aborted;
    controller.abort(new DOMException(`no end within ${limitMs} ms`, 'TimeoutError'));
  };
  const timer = limitMs === undefined ? undefined : setTimeout(onTime, Math.min(limitMs, longestTimerMs));
  if (stop !== undefined) {
    // Many limits share a run's signal. Each removes its listener, so Node's warning about a leak would be false.
    setMaxListeners(0, stop);
    if (stop.aborted) onStop();
    else stop.addEventListener('abort', onStop, { once: true });
  }
  try {
    return await work({ signal, ended, timedOut: () => timedOut, abort: () => controller.abort() });
  } finally {
    clearTimeout(timer);
    stop?.removeEventListener('abort', onStop);
  }
}

/**
 * The value of `work`, or that of `late` when the limit ends the wait first. The work itself continues, because
 * other callers can wait for it too.
 */
export function inTime<Value, Late>(
  work: Promise<Value>,
  options: LimitOptions,
  late: (cause: 'timeout' | 'stopped') => Late,
): Promise<Value | Late> {
  return withLimit(options, ({ ended, timedOut }) =>
    Promise.race([work, ended.then(() => late(timedOut() ? 'timeout' : 'stopped'))]),
  );
}
