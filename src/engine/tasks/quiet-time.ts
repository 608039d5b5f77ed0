// The quiet time after a changed master: the run only watches. A person can end it.

import type { Stage } from '../../planner/plan.js';
import { withLimit } from '../../time/limit.js';
import type { ApprovalRequest } from '../contract/approvals.js';
import { decisionPlaceWords } from '../journal/event-wording.js';
import type { EngineHost } from '../run/run.js';
import type { GateMoment } from '../contract/platform.js';
import { watchEnsemble } from '../gate/wait-for-stage.js';
import { type ApprovalEnd, paused } from './ask-approval.js';
import type { WatchEnd } from '../contract/task.js';

/**
 * Waits `settleMs` after the gate of the last step of `stage`; after a resume, the rest of that time. There is no quiet time
 * while a member lacks services: the run must leave that state soon.
 */
export async function quietTime(host: EngineHost, stage: Stage, moment: GateMoment): Promise<ApprovalEnd> {
  const { settleMs } = host.settings;
  const state = host.log.state();
  const last = state.stages.find((begun) => begun.number === stage.number)?.steps.at(-1);
  if (settleMs === undefined || settleMs === 0 || last === undefined || state.undoes !== null)
    return { kind: 'given' };
  const id = `settle-${last.step.id}`;
  const known = state.approvals.find((one) => one.id === id);
  if (known?.given != null) return { kind: 'given' };
  if (known === undefined && host.platform.isComplete?.(moment) === false) return { kind: 'given' };
  const until = known?.until ?? host.now() + settleMs;
  const { kind, host: at } = last.step;
  const request: ApprovalRequest = {
    id,
    subject: { kind: 'quiet-time', stage: stage.number, step: last.step.id },
    question: `continue now, before the quiet time after ${kind} ${at} ends?`,
    about: ['the run watches every condition meanwhile', 'yes continues now, no pauses the run'],
    until,
  };
  await host.approvalChannel?.forget(id);
  if (known === undefined) await host.log.append({ kind: 'approval-requested', ...request });
  host.approvalChannel?.open(request);
  host.writeProbe.rest();
  try {
    const end = await watchUntil(host, stage, id, until);
    if (end.kind === 'given-now') await host.writeProbe.wake();
    return end;
  } finally {
    host.approvalChannel?.close(id);
  }
}

async function watchUntil(host: EngineHost, stage: Stage, id: string, until: number): Promise<ApprovalEnd> {
  const look = async (): Promise<boolean> =>
    host.pauseRequested() || (await host.approvalChannel?.look(id)) != null;
  // A clock that was set back must not make the quiet time longer.
  const leftMs = Math.min(until - host.now(), host.settings.settleMs ?? 0);
  const watch = (): Promise<WatchEnd> =>
    withLimit({ stop: host.signal }, ({ signal, abort }) => {
      const sleep: EngineHost['sleep'] = async (ms, stop) => {
        await host.sleep(ms, stop);
        if (await look()) abort();
      };
      return watchEnsemble({ ...host, signal, sleep }, stage, leftMs);
    });
  const end = leftMs > 0 ? await watch() : null;
  if (host.signal.aborted) return paused('stopped at once by the operator');
  const decision = (await host.approvalChannel?.look(id)) ?? null;
  if (decision !== null) {
    const { approved, by, via, from } = decision;
    if (!approved) return paused(`${by} paused the run in a quiet time, ${decisionPlaceWords(decision)}`);
    await host.log.append({ kind: 'approval-given', id, by, via, from });
    return { kind: 'given-now' };
  }
  if (host.pauseRequested()) return paused('paused by the operator in a quiet time');
  if (end?.kind === 'failed') {
    const { failure } = end;
    // The next gate decides whether a server with different data starts again.
    return failure.code === 'diverged'
      ? { kind: 'given-now' }
      : { kind: 'ended', end: { kind: 'stopped', failure } };
  }
  await host.log.append({ kind: 'approval-given', id, by: 'the timer', via: 'timer', from: '' });
  return { kind: 'given-now' };
}
