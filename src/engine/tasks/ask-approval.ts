// Waits for the approval of a stage or a step.

import { addressesIn } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { ApprovalRequest } from '../contract/approvals.js';
import { decisionPlaceWords } from '../journal/event-wording.js';
import { lostWhileWaiting } from './verify-writes.js';
import type { EngineHost, RunEnd } from '../run/run.js';
import { observeServices } from '../observe/cluster-snapshot.js';
import { nextStepId } from '../journal/run-state.js';

/** A rollback needs no approval: an incomplete state would be worse. */
export function stageApproval(host: EngineHost, stage: Stage): Promise<ApprovalEnd> {
  const { approvalScope, undoes } = host.log.state();
  if (approvalScope !== 'stages' || undoes !== null) return Promise.resolve({ kind: 'given' });
  return approval(host, stage, {
    id: `stage-${stage.number}`,
    subject: { kind: 'stage', stage: stage.number },
    question: `begin stage ${stage.number}?`,
    about: [stage.reason, ...stage.steps.map((step) => `${step.id} ${step.kind} ${step.host}`)],
  });
}

export function stepApproval(
  host: EngineHost,
  stage: Stage,
  { kind, host: at, reason, failureTolerance }: PlannedStep,
): Promise<ApprovalEnd> {
  const { approvalScope, undoes } = host.log.state();
  if (approvalScope !== 'steps' || undoes !== null) return Promise.resolve({ kind: 'given' });
  const step = nextStepId(host.log.state(), stage);
  return approval(host, stage, {
    id: `${step}-${kind}-${at}`,
    subject: { kind: 'step', stage: stage.number, step },
    question: `${kind} ${at}?`,
    about: [
      reason,
      failureTolerance < 0
        ? 'the ensemble does not serve during this step'
        : `failure tolerance ${failureTolerance}`,
    ],
  });
}

/** Between two looks for a decision, in ms. */
const pollMs = 500;
/** Between two observations of the servers meanwhile, in ms. */
const observeMs = 2000;

/** Also of a quiet time. `given`: approved before, or not necessary. `given-now`: the run waited, so it must observe the cluster again. */
export type ApprovalEnd =
  { readonly kind: 'given' | 'given-now' } | { readonly kind: 'ended'; readonly end: RunEnd };

/** Waits for a decision. A refusal pauses the run, and the request is repeated after a resume. */
async function approval(host: EngineHost, stage: Stage, request: ApprovalRequest): Promise<ApprovalEnd> {
  const { log, approvalChannel } = host;
  const { id } = request;
  const known = log.state().approvals.find((one) => one.id === id);
  if (known?.given != null) return { kind: 'given' };
  if (approvalChannel === undefined) return paused(`no person can approve here: ${request.question}`);
  await approvalChannel.forget(id);
  // Journalled again after a resume, so that notifications are sent again.
  await log.append({ kind: 'approval-requested', ...request });
  approvalChannel.open(request);
  host.writeProbe.rest();
  const observe = serviceObserver(host, stage);
  try {
    for (;;) {
      observe();
      const decision = await approvalChannel.look(id);
      if (decision !== null) {
        const { approved, by, via, from } = decision;
        if (!approved)
          return paused(`${by} did not approve, ${decisionPlaceWords(decision)}: ${request.question}`);
        await log.append({ kind: 'approval-given', id, by, via, from });
        await host.writeProbe.wake();
        return { kind: 'given-now' };
      }
      // No gate checks the writes meanwhile.
      const failure = lostWhileWaiting(host.writeProbe.read());
      if (failure !== null) return { kind: 'ended', end: { kind: 'stopped', failure } };
      if (host.signal.aborted) return paused('stopped at once by the operator');
      if (host.pauseRequested()) return paused('paused by the operator before an approval');
      await host.sleep(pollMs, host.signal);
    }
  } finally {
    approvalChannel.close(id);
  }
}

/**
 * Shows the present state of the servers to the person who decides. The returned function does not wait for the answers, and
 * makes one observation at a time.
 */
function serviceObserver({ platform, onServices, elapsedMs, signal }: EngineHost, stage: Stage): () => void {
  const members = addressesIn(stage.from, stage.ensemble);
  let lookedAt = Number.NEGATIVE_INFINITY;
  let looking = false;
  return () => {
    if (onServices === undefined || looking || elapsedMs() - lookedAt < observeMs) return;
    lookedAt = elapsedMs();
    looking = true;
    void observeServices(platform, members, signal)
      .then(onServices, () => undefined)
      .finally(() => {
        looking = false;
      });
  };
}

/** Shows the present state of the servers during long tasks, when no gate does. */
export async function showServicesDuring<T>(
  host: EngineHost,
  stage: Stage,
  work: () => Promise<T>,
): Promise<T> {
  const timer = setInterval(serviceObserver(host, stage), pollMs);
  try {
    return await work();
  } finally {
    clearInterval(timer);
  }
}

/** The run pauses. */
export function paused(reason: string): ApprovalEnd {
  return { kind: 'ended', end: { kind: 'paused', reason } };
}
