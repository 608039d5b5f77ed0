// If the data of one server differ after its restart or an election, that server starts again from an empty disk, before any other step.
//
// After a loss of quorum under load, a server of 3.8.0 can keep transactions that were never committed (measured in 2 of 8
// long runs). It serves wrong data, and spreads them if it becomes the leader.

import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { rollingWorkOf } from '../../planner/work/stage-work.js';
import type { DifferingMembers } from './compare-members.js';
import { reseedsOf, type RunState, stepsTakenIn } from '../journal/run-state.js';
import type { ProvedRest } from '../run/prove-rest.js';

/**
 * The host that the run may wipe by itself, if there is one. It is the only host whose data differ, it does not lead, this
 * stage has started its server or ended its leader, and the stage has not wiped it before. In every other case a person must find
 * out which data are right.
 */
export function reseedable(
  state: RunState,
  stage: Stage,
  stageState: StageState,
  {
    about: differing,
    leader,
    hasOutlivedLeader,
  }: Omit<DifferingMembers, 'failure'> & { readonly leader: Address | null },
): Address | null {
  const [host] = differing;
  if (host === undefined || differing.length > 1 || host === leader || leader === null) return null;
  const reseeds = reseedsOf(state, stage);
  const isAnotherOpen = stageState.servers.some(
    ({ address, installed }) => reseeds.includes(address) && !installed,
  );
  const steps = stepsTakenIn(state, stage);
  const wasStarted = steps.some(
    ({ step }) => step.host === host && step.kind !== 'stop' && step.kind !== 'fence',
  );
  // The start from an empty disk would count as the restart that the host awaits, but would not do its work.
  const isSpared = hasOutlivedLeader === true && rollingWorkOf(stage)?.servers.includes(host) !== true;
  return (wasStarted || isSpared) && !isAnotherOpen && !reseeds.includes(host) ? host : null;
}

/** The state in which the data of `host` are known to differ. The schedule then stops `host` before any other step. */
export function asReseeded(stageState: StageState, host: Address): StageState {
  return {
    ...stageState,
    reseeds: [...(stageState.reseeds ?? []), host],
    servers: stageState.servers.map((server) =>
      server.address === host ? { ...server, installed: false } : server,
    ),
  };
}

/** The failure if the rest of the stage is not safe while the server that differs has an empty disk. */
export function unprovedReseed(
  failure: Failure,
  rest: Exclude<ProvedRest, { readonly kind: 'proved' }>,
): Failure {
  return {
    ...failure,
    message: `${failure.message}; it can't start again from an empty disk now, because no order of the remaining steps is proved with that`,
    seen: [...failure.seen, ...(rest.kind === 'refuted' ? rest.failure.seen : [])],
  };
}
