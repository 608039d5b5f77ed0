// The soak: at the end of a run, it changes nothing for some time and watches the ensemble.
//
// Like a quiet time, the soak is a request for approval with an end time, so a person can end it early. Unlike
// a quiet time, it counts only the time for which a process has watched. That time is journalled in pieces, so
// a resumed run continues with the rest.

import { duration } from '../../model/duration.js';
import { typedDuration } from '../../model/typed-duration.js';
import type { Stage } from '../../planner/plan.js';
import type { ApprovalRequest } from '../contract/approvals.js';
import type { WatchEnd } from '../contract/task.js';
import { decisionPlaceWords, givenWords, seenLines } from '../journal/event-wording.js';
import type { RunState } from '../journal/run-state.js';
import {
  isSoakRequest,
  soakedMs,
  soakLengthMs,
  soakPieces,
  soakRequestId as id,
  soakSentence,
} from '../journal/soak-state.js';
import { pausedBy, type Run } from '../run/run.js';
import { paused, stopped, type WaitEnd } from './wait-for-approval.js';
import { watchUntilDecision } from './watch-until-decision.js';

/** After the death of its process, a run repeats at most this much of the soak. */
const pieceMs = 300_000;

const byTimer = { by: 'the timer', via: 'timer', from: '' } as const;
const over: WaitEnd = { kind: 'continue' };

/** Watches the ensemble of the last `stage` for the rest of the soak. A rehearsal has no soak. */
export async function soak(run: Run, stage: Stage): Promise<WaitEnd> {
  const state = run.log.state();
  if (state.purpose !== 'apply') return over;
  const lengthMs = soakLengthMs(state, run.runTasks?.soakMs ?? 0);
  const leftMs = (): number => lengthMs - soakedMs(run.log.state());
  if (leftMs() <= 0 || isEndedByPerson(state)) return closeSoak(run, lengthMs);
  if (run.signal.aborted) return { kind: 'ended', end: pausedBy('abort') };
  if (run.pauseRequested()) return paused('at the request of the operator, before the soak');
  const request = requestOf(state, stage, lengthMs, run.now() + leftMs());
  await run.approvalChannel?.forget(id);
  await run.log.append({ kind: 'approval-requested', ...request });
  run.approvalChannel?.open(request);
  try {
    while (leftMs() > 0) {
      const end = await watchPiece(run, stage, lengthMs);
      if (end !== null) return end;
    }
    await run.log.append({ kind: 'approval-given', id, ...byTimer });
    return over;
  } finally {
    run.approvalChannel?.close(id);
  }
}

function isEndedByPerson({ approvals }: RunState): boolean {
  const given = approvals.find(isSoakRequest)?.given ?? null;
  return given !== null && given.via !== 'timer';
}

function requestOf(state: RunState, stage: Stage, lengthMs: number, until: number): ApprovalRequest {
  return {
    id,
    subject: {
      kind: 'quiet-time',
      stage: stage.number,
      step: state.stages.at(-1)?.steps.at(-1)?.step.id ?? '',
    },
    question: 'end the soak now?',
    about: [
      `the change is complete; the run only watches the ensemble, for ${typedDuration(lengthMs)} in all`,
      'yes ends the soak and finishes the run, no pauses the run',
    ],
    until,
  };
}

/** Watches and journals one piece. Null: nothing has interrupted it. */
async function watchPiece(run: Run, stage: Stage, lengthMs: number): Promise<WaitEnd | null> {
  const lock = await run.lock.confirm();
  if (run.signal.aborted) return { kind: 'ended', end: pausedBy('abort') };
  if (lock.kind !== 'held') return stopped(lock.failure);
  const state = run.log.state();
  const beforeMs = soakedMs(state);
  const piece = `soak.${soakPieces(state).filter(({ done }) => done !== null).length + 1}`;
  const sentence = soakSentence(lengthMs);
  const place = { when: 'after-run', stage: null } as const;
  await run.log.append({ kind: 'task-intent', id: piece, task: 'soak', place, sentence });
  run.onTaskProgress?.({ kind: 'soak', until: run.now() + lengthMs - beforeMs });
  const { watch, tookMs, findings } = await timedWatch(run, stage, Math.min(pieceMs, lengthMs - beforeMs));
  if (watch.kind === 'failed') {
    const { failure } = watch;
    const seen = [`watched for ${duration(beforeMs + tookMs)}`, ...seenLines(failure)];
    const evidence = [failure.message, ...seen];
    await run.log.append({ kind: 'task-acted', id: piece, result: 'failed', evidence });
    const message = `the soak has failed: ${failure.message}`;
    return stopped({ ...failure, code: 'soak', responsible: 'cluster', message });
  }
  const soFar = `watched for ${duration(beforeMs + tookMs)} of ${typedDuration(lengthMs)}`;
  const record = (...why: readonly string[]): Promise<void> =>
    recordPiece(run, piece, tookMs, [soFar, ...why, findings]);
  const decision = (await run.approvalChannel?.poll(id, beforeMs + tookMs >= lengthMs)) ?? null;
  if (decision?.approved === true) {
    const { by, via, from } = decision;
    await run.log.append({ kind: 'approval-given', id, by, via, from });
    await record(`ended ${givenWords(decision)}`);
    return over;
  }
  if (decision !== null) {
    await record(`paused ${givenWords(decision)}`);
    return paused(`${decision.by} paused the run in the soak, ${decisionPlaceWords(decision)}`);
  }
  if (run.signal.aborted || run.pauseRequested()) {
    await record(`paused by ${run.by}`);
    return run.signal.aborted
      ? { kind: 'ended', end: pausedBy('abort') }
      : paused('at the request of the operator, in the soak');
  }
  await record();
  return null;
}

interface TimedWatch {
  readonly watch: WatchEnd;
  readonly tookMs: number;
  /** What the watch has seen, in one line. */
  readonly findings: string;
}

async function timedWatch(run: Run, stage: Stage, holdMs: number): Promise<TimedWatch> {
  const startedAt = run.elapsedMs();
  // A watch that a person interrupts has no result, so its samples must tell what it saw.
  const unmet = new Set<string>();
  let samples = 0;
  const onProgress: Run['onProgress'] = (progress) => {
    samples += 1;
    for (const { state, label } of progress.conditions) if (state !== 'pass') unmet.add(label);
    run.onProgress(progress);
  };
  const watch = await watchUntilDecision({ ...run, onProgress }, stage, id, holdMs);
  const findings = samples === 0 ? 'no observation was complete' : findingWords(watch, [...unmet]);
  return { watch, tookMs: run.elapsedMs() - startedAt, findings };
}

function findingWords(watch: WatchEnd, unmet: readonly string[]): string {
  const conditions = unmet.length === 0 ? 'all conditions held' : `not met at times: ${unmet.join(', ')}`;
  if (watch.kind !== 'held') return conditions;
  const { longestBreakMs, elections } = watch;
  return [
    conditions,
    ...(longestBreakMs === 0 ? [] : [`the longest break lasted ${duration(longestBreakMs)}`]),
    ...(elections === null || elections === 0 ? [] : [`elections: ${elections}`]),
  ].join('; ');
}

/**
 * Completes the records of a soak that has no time left. Its request or its last piece is still open if the
 * operator has shortened the soak after an interruption, or if a process died between two records.
 */
async function closeSoak(run: Run, lengthMs: number): Promise<WaitEnd> {
  const state = run.log.state();
  const request = state.approvals.find(isSoakRequest);
  const open = soakPieces(state).find(({ done }) => done === null);
  const isShortened = lengthMs === 0 || state.options?.soakMs !== undefined;
  const byOperator = { by: run.by, via: 'command', from: `soak set to ${typedDuration(lengthMs)}` } as const;
  const given = request?.given ?? (open !== undefined || isShortened ? byOperator : byTimer);
  const { by, via, from } = given;
  if (request?.given === null) await run.log.append({ kind: 'approval-given', id, by, via, from });
  if (open !== undefined)
    await recordPiece(run, open.id, 0, [
      `watched for ${duration(soakedMs(state))}, not counting this piece, which did not complete`,
      `ended ${givenWords(given)}`,
    ]);
  return over;
}

function recordPiece(run: Run, piece: string, tookMs: number, evidence: readonly string[]): Promise<void> {
  return run.log.append({ kind: 'task-done', id: piece, tookMs, evidence, outputs: {}, ignoredBy: null });
}
