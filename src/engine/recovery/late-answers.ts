// While all servers are down, a run that ends prolongs the outage until somebody resumes it. So it asks again.

import type { Outcome } from '../contract/platform.js';
import type { TaskContext } from '../contract/task.js';

export type RetryClock = Pick<TaskContext, 'signal' | 'sleep' | 'elapsedMs' | 'pauseRequested'>;

const retryPauseMs = 2000;
/** Enough for the restart of an sshd or of an API server. */
const patienceMs = 20_000;
/** Work that fails after this time has waited for its answers already. */
const quickFailureMs = 120_000;

export function isCalledOff({ signal, pauseRequested }: RetryClock): boolean {
  return signal.aborted || pauseRequested();
}

/** Repeats `ask` while its answer is `unknown`: at least once, and for 20 s after the first such answer. */
export async function untilAnswered<Answer extends { readonly kind: string }>(
  clock: RetryClock,
  ask: () => Promise<Answer>,
): Promise<Answer> {
  let answer = await ask();
  const untilMs = clock.elapsedMs() + patienceMs;
  while (answer.kind === 'unknown' && clock.elapsedMs() < untilMs && (await mayRetry(clock)))
    answer = await ask();
  return answer;
}

/**
 * Repeats failed work once, with all its checks. Lateness can look like a failure: a process ends just after its stop
 * command, or the API server refuses one request.
 */
export async function withSecondTry<End extends Outcome>(
  clock: RetryClock,
  work: () => Promise<End>,
): Promise<End> {
  const untilMs = clock.elapsedMs() + quickFailureMs;
  const first = await work();
  if (first.kind !== 'failed' || clock.elapsedMs() > untilMs || !(await mayRetry(clock))) return first;
  const second = await work();
  if (second.kind === 'failed' && second.reason === first.reason) return first;
  return { ...second, evidence: [`first try: ${first.reason}`, ...second.evidence] };
}

/** Waits for the next try. False: the operator has paused or stopped the run. */
export async function mayRetry(clock: RetryClock): Promise<boolean> {
  if (!isCalledOff(clock)) await clock.sleep(retryPauseMs, clock.signal);
  return !isCalledOff(clock);
}
