// Notices that something else has undone a step of the run. The proof assumes that a fence holds, and that a file stays.

import { idOf, sameEnsemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { PlannedStep } from '../../planner/schedule/planned-step.js';
import type { Failure } from '../contract/failure.js';
import type { HostObservation } from '../contract/observation.js';
import { begunStage, type RunState, type StepState, stepsTakenIn } from '../journal/run-state.js';
import { isSameStep } from '../journal/unneeded-steps.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';
import { remarksOf } from './state-failures.js';

/**
 * The failure for a step of this process whose result is gone, or null. A resumed run takes such a step again, because the
 * operator can have paused the other program since. Pure.
 */
export function undoneStep(state: RunState, stage: Stage, { hosts }: ClusterSnapshot): Failure | null {
  const lastSteps = new Map(stepsTakenIn(state, stage).map((taken) => [taken.step.host, taken]));
  for (const [address, taken] of lastSteps) {
    const host = hosts.get(address);
    if (host?.kind !== 'observed' || taken.session !== state.resumes) continue;
    const sign = signOfUndoing(stage, taken, host);
    if (sign === null) continue;
    return {
      code: 'unexpected-configuration',
      responsible: 'operator',
      message: `something has undone ${taken.step.kind} ${address}: ${sign}`,
      seen: [`${address}: ${sign}`, ...remarksOf(host)],
      expected: 'no other program starts a server or writes its files during a run',
      next: [
        `find out what manages ${address}, such as Exhibitor, Puppet or a job of cron, and pause it on all members. Until then, do not resume: two servers could get one id`,
        ...(taken.step.kind === 'update'
          ? []
          : ['a resumed run fences that host again, and watches it for a minute before it goes on']),
      ],
    };
  }
  return null;
}

function signOfUndoing(stage: Stage, taken: StepState, host: HostObservation): string | null {
  const { step, result, done } = taken;
  if (step.kind !== 'update') return result === 'done' ? signOfReturn(stage, taken, host) : null;
  const hasOldList =
    sameEnsemble(host.ensemble ?? [], stage.from) && !sameEnsemble(stage.from, stage.ensemble);
  return done !== null && hasOldList ? 'its file has the old server list again' : null;
}

/** What shows that a server can run again, although the step has prevented that. */
function signOfReturn({ ensemble }: Stage, { step, done }: StepState, host: HostObservation): string | null {
  // The stop of an outgoing member marks its myid, as a fence does.
  const hasMarked =
    step.kind === 'fence' || (step.kind === 'stop' && idOf(ensemble, step.host) === undefined);
  if (hasMarked && host.start === 'allowed')
    return `its myid was written again${host.running ? ', and its server runs' : ''}`;
  if (step.kind !== 'fence') return null;
  if (host.running) return 'its server runs again';
  return done !== null && host.enabled === true ? 'its service was enabled again' : null;
}

/** Longer than a minute of cron, and than two checks of Exhibitor. */
const fenceTrialMs = 65_000;

/**
 * How long `next` must still wait, because it starts a member with an id, and the stage has had to fence a host twice. Only time
 * shows whether the second fence holds. Pure.
 */
export function fenceTrialLeftMs(state: RunState, stage: Stage, next: PlannedStep, now: number): number {
  const { steps = [], unneeded = [] } = begunStage(state, stage) ?? {};
  const marksAtStop = traitsOf(state.plan.platform).capabilities.editableServerList;
  const fences = steps.filter(
    ({ step: { kind, host }, result }) =>
      result === 'done' &&
      (kind === 'fence' || (kind === 'stop' && marksAtStop && idOf(stage.ensemble, host) === undefined)),
  );
  // A stop that has fenced its host makes the planned fence unneeded.
  const skipped = unneeded.filter(({ kind }) => kind === 'fence');
  const repeated = fences.findLast(({ step }, index) =>
    [...fences.slice(0, index).map((earlier) => earlier.step), ...skipped].some((other) =>
      isSameStep(step, other),
    ),
  );
  if (repeated === undefined || next.kind !== 'install') return 0;
  const passedMs = now - repeated.startedAt;
  // The clock was set back.
  return passedMs < 0 ? 0 : Math.max(0, fenceTrialMs - passedMs);
}
