import type { Outcome } from '../../engine/contract/platform.js';
import type { TaskContext } from '../../engine/contract/task.js';
import { failed } from '../../engine/contract/outcome.js';

const pollMs = 10_000;

/** What is not ready yet, one line each, and what the operator can do if it stays so. */
interface Missing {
  readonly kind: 'checked';
  readonly missing: readonly string[];
  readonly remedy: string;
}

/**
 * Calls `check` every 10 s until nothing is missing, or until it returns an outcome. After `limitMs` the
 * outcome is `failed`, with the last `remedy`; after a stop by the operator it is `unknown`.
 */
export async function waitUntilReady(
  { signal, elapsedMs, sleep, progress }: Pick<TaskContext, 'signal' | 'elapsedMs' | 'sleep' | 'progress'>,
  limitMs: number,
  check: () => Promise<Missing | Outcome>,
): Promise<Outcome> {
  const until = elapsedMs() + limitMs;
  for (;;) {
    const found = await check();
    if (found.kind !== 'checked') return found;
    const { missing, remedy } = found;
    if (signal.aborted)
      return { kind: 'unknown', reason: 'stopped by the operator', evidence: missing, remedy };
    if (missing.length === 0) return { kind: 'done', evidence: [] };
    const leftMs = until - elapsedMs();
    if (leftMs <= 0) return failed(`not ready after ${durationText(limitMs)}`, remedy, missing);
    progress({ kind: 'waiting', for: missing, leftMs });
    await sleep(Math.min(pollMs, leftMs), signal);
  }
}

/** `42 min`, `30 s`, `1 min 30 s`. */
export function durationText(ms: number): string {
  const total = Math.round(ms / 1000);
  const [minutes, seconds] = [Math.floor(total / 60), total % 60];
  if (minutes === 0) return `${seconds} s`;
  return seconds === 0 ? `${minutes} min` : `${minutes} min ${seconds} s`;
}
