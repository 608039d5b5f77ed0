// Waits until a person approves a stage or a step, if the run was started with `--approve`.

import { addressesIn, type Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import { stepVerb } from '../../planner/work/stage-work.js';
import type { ApprovalRequest, ApprovalScope, ApprovalDecision } from '../contract/approvals.js';
import { decisionPlaceWords } from '../journal/event-wording.js';
import { isRollback, nextStepId, type RunState } from '../journal/run-state.js';
import { type Run, pausedBy, type RunEnd } from '../run/run.js';
import type { Failure } from '../contract/failure.js';
import { missingWritesFailure } from './verify-writes.js';
import { watchingServers } from './watch-servers.js';

/**
 * How the wait for an approval or a quiet time ended. After `continue` the cluster can have changed, so the
 * run must observe it again.
 */
export type WaitEnd = { readonly kind: 'continue' } | { readonly kind: 'ended'; readonly end: RunEnd };

export function paused(reason: string): WaitEnd {
  return { kind: 'ended', end: { kind: 'paused', reason } };
}

export function stopped(failure: Failure): WaitEnd {
  return { kind: 'ended', end: { kind: 'stopped', failure } };
}

/** Whether a person must still approve the start of `stage`. */
export function needsStageApproval(state: RunState, stage: Stage): boolean {
  return needsApproval(state, 'stages', stageRequest(stage));
}

/** Whether a person must still approve `step` as the next step of `stage`. */
export function needsStepApproval(state: RunState, stage: Stage, step: PlannedStep): boolean {
  return needsApproval(state, 'steps', stepRequest(state, stage, step));
}

/** Requests the approval of `stage`, and waits for the decision. */
export function awaitStageApproval(run: Run, stage: Stage): Promise<WaitEnd> {
  const { down } = run.log.state().plan;
  const serving = addressesIn(stage.from).filter((address) => !down.includes(address));
  return awaitDecision(run, stage, stageRequest(stage), serving);
}

/** Requests the approval of `step`, and waits for the decision. `serving`: the members that have served at its gate. */
export function awaitStepApproval(
  run: Run,
  stage: Stage,
  step: PlannedStep,
  serving: readonly Address[],
): Promise<WaitEnd> {
  return awaitDecision(run, stage, stepRequest(run.log.state(), stage, step), serving);
}

/** A rollback never waits for an approval: it would leave the ensemble half changed meanwhile. */
function needsApproval(state: RunState, scope: ApprovalScope, { id }: ApprovalRequest): boolean {
  if (state.approvalScope !== scope || isRollback(state)) return false;
  return !state.approvals.some((approval) => approval.id === id && approval.given !== null);
}

function stageRequest(stage: Stage): ApprovalRequest {
  return {
    id: `stage-${stage.number}`,
    subject: { kind: 'stage', stage: stage.number },
    question: `begin stage ${stage.number}?`,
    about: [
      stage.reason,
      ...stage.steps.map((step) => `${step.id} ${stepVerb(step.kind, stage)} ${step.host}`),
    ],
  };
}

/**
 * The id names the action and its host. If the leader changes while the run waits, and the next step becomes
 * `update zk3` instead of `update zk2`, the approval of `update zk2` does not count for it.
 */
function stepRequest(state: RunState, stage: Stage, planned: PlannedStep): ApprovalRequest {
  const { kind, host, reason, failureTolerance } = planned;
  const step = nextStepId(state, stage);
  return {
    id: `${step}-${kind}-${host}`,
    subject: { kind: 'step', stage: stage.number, step },
    question: `${stepVerb(kind, stage)} ${host}?`,
    about: [
      reason,
      failureTolerance < 0
        ? 'the ensemble does not serve during this step'
        : `failure tolerance ${failureTolerance}`,
    ],
  };
}

/** The time between two checks for a decision. */
const pollMs = 500;

/** A refusal pauses the run, and an outage stops it. After a `resume`, the run asks again. */
async function awaitDecision(
  run: Run,
  stage: Stage,
  request: ApprovalRequest,
  serving: readonly Address[],
): Promise<WaitEnd> {
  const { approvalChannel } = run;
  if (approvalChannel === undefined) return paused(`no person can approve here: ${request.question}`);
  await approvalChannel.forget(request.id);
  // After a `resume` this repeats an earlier record, so that the notifications are sent again.
  await run.log.append({ kind: 'approval-requested', ...request });
  approvalChannel.open(request);
  run.writeProbe.rest();
  try {
    return await watchingServers(run, stage, async (look) => {
      for (;;) {
        const outage = look(serving);
        if (outage !== null) return stopped(outage);
        const decision = await approvalChannel.poll(request.id);
        if (decision !== null) return await followDecision(run, request, decision);
        // No gate runs during this wait, so only this check notices that a member has lost a write.
        const { readsMissing } = run.writeProbe.read();
        if (readsMissing > 0) return stopped(missingWritesFailure(readsMissing));
        if (run.signal.aborted) return { kind: 'ended', end: pausedBy('abort') };
        if (run.pauseRequested()) return paused('at the request of the operator, before an approval');
        await run.sleep(pollMs, run.signal);
      }
    });
  } finally {
    approvalChannel.close(request.id);
  }
}

async function followDecision(
  run: Run,
  { id, question }: ApprovalRequest,
  decision: ApprovalDecision,
): Promise<WaitEnd> {
  const { approved, by, via, from } = decision;
  if (!approved) return paused(`${by} did not approve, ${decisionPlaceWords(decision)}: ${question}`);
  await run.log.append({ kind: 'approval-given', id, by, via, from });
  await run.writeProbe.wake();
  return { kind: 'continue' };
}
