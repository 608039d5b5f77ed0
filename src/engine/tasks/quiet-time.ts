// The quiet time: after each changed member, the run waits `settleMs` and only watches the ensemble.
//
// The journal stores a quiet time as a request for approval with an end time. So a person can end it early
// with `succession approve`, and a resumed run waits only for the rest of it.

import { invariant } from '../../model/invariant.js';
import type { Stage } from '../../planner/plan.js';
import type { ApprovalRequest } from '../contract/approvals.js';
import type { GateMoment } from '../contract/platform.js';
import type { WatchEnd } from '../contract/task.js';
import { decisionPlaceWords } from '../journal/event-wording.js';
import type { TakenStep } from '../journal/events.js';
import { type ApprovalState, isRollback, type RunState, stepsTakenIn } from '../journal/run-state.js';
import { type Run, pausedBy } from '../run/run.js';
import { paused, stopped, type WaitEnd } from './wait-for-approval.js';
import { watchUntilDecision } from './watch-until-decision.js';

/**
 * Whether the quiet time after the last step of `stage` is still to come, or was interrupted. A rollback has
 * none. None begins during an outage, or while a member lacks one of its services: the run must leave that state soon.
 */
export function isQuietTimeDue(run: Run, stage: Stage, moment: GateMoment): boolean {
  const state = run.log.state();
  const step = lastStepOf(state, stage);
  if ((run.settings.settleMs ?? 0) === 0 || step === undefined || isRollback(state)) return false;
  if (moment.expectation.serving.length === 0) return false;
  const begun = quietTimeAfter(state, step);
  return begun === undefined
    ? run.platform.dependent?.runsEverywhere(moment) !== false
    : begun.given === null;
}

/** Waits for the end of the quiet time. Call it only if {@link isQuietTimeDue}. */
export async function waitQuietTime(run: Run, stage: Stage): Promise<WaitEnd> {
  const state = run.log.state();
  const step = lastStepOf(state, stage);
  invariant(step !== undefined, `a quiet time follows a step, but stage ${stage.number} has none`);
  const id = quietTimeId(step);
  const begun = quietTimeAfter(state, step);
  const until = begun?.until ?? run.now() + (run.settings.settleMs ?? 0);
  const request: ApprovalRequest = {
    id,
    subject: { kind: 'quiet-time', stage: stage.number, step: step.id },
    question: 'end the quiet time now?',
    about: [
      `after the step “${step.kind} ${step.host}”, the run only watches the ensemble`,
      'yes continues now, no pauses the run',
    ],
    until,
  };
  await run.approvalChannel?.forget(id);
  await run.log.append({ kind: 'approval-requested', ...request });
  run.approvalChannel?.open(request);
  run.writeProbe.rest();
  try {
    const end = await endAfterWatch(run, id, await watchUntil(run, stage, id, until));
    if (end.kind === 'continue') await run.writeProbe.wake();
    return end;
  } finally {
    run.approvalChannel?.close(id);
  }
}

function lastStepOf(state: RunState, stage: Stage): TakenStep | undefined {
  return stepsTakenIn(state, stage).at(-1)?.step;
}

function quietTimeId(step: TakenStep): string {
  return `settle-${step.id}`;
}

function quietTimeAfter(state: RunState, step: TakenStep): ApprovalState | undefined {
  return state.approvals.find(({ id }) => id === quietTimeId(step));
}

/** `already-over`: the quiet time ended while no process worked on the run. */
type QuietWatchEnd = WatchEnd | { readonly kind: 'already-over' };

/** Watches the ensemble until the time `until`, a decision of a person, or a request to pause. */
async function watchUntil(run: Run, stage: Stage, id: string, until: number): Promise<QuietWatchEnd> {
  // If the clock was set back, `until` lies too far ahead. The quiet time still takes at most `settleMs`.
  const leftMs = Math.min(until - run.now(), run.settings.settleMs ?? 0);
  if (leftMs <= 0) return { kind: 'already-over' };
  return watchUntilDecision(run, stage, id, leftMs);
}

async function endAfterWatch(run: Run, id: string, watch: QuietWatchEnd): Promise<WaitEnd> {
  if (run.signal.aborted) return { kind: 'ended', end: pausedBy('abort') };
  const decision = (await run.approvalChannel?.poll(id, true)) ?? null;
  if (decision !== null) {
    const { approved, by, via, from } = decision;
    if (!approved) return paused(`${by} paused the run in a quiet time, ${decisionPlaceWords(decision)}`);
    await run.log.append({ kind: 'approval-given', id, by, via, from });
    return { kind: 'continue' };
  }
  if (run.pauseRequested()) return paused('at the request of the operator, in a quiet time');
  if (watch.kind === 'failed') {
    const { failure } = watch;
    // A server whose data differ need not stop the run. The next gate finds it again, and the loop then
    // decides whether that server can start again from an empty disk.
    if (failure.code === 'diverged') return { kind: 'continue' };
    return stopped(failure);
  }
  await run.log.append({ kind: 'approval-given', id, by: 'the timer', via: 'timer', from: '' });
  return { kind: 'continue' };
}
