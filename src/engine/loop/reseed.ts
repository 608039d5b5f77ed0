// If the data of one server differ after its restart, it starts again from an empty disk, before any other step.
//
// After a loss of quorum under load, a server of 3.8.0 can keep transactions that were never committed (measured in 2 of 8 long
// runs). It serves wrong data, and spreads them if it becomes the leader.

import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { StageState } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import type { ProvedRest } from '../run/prove-rest.js';
import type { RunState } from '../journal/run-state.js';

/** Hosts that start again from an empty disk in this stage. */
export function reseedsOf(state: RunState, stage: Stage): readonly Address[] {
  return state.reseeds.filter((one) => one.stage === stage.number).map((one) => one.host);
}

/**
 * The host that can start again from an empty disk: only its data differ, this stage restarted it, it does not lead, and it has
 * not done so before. Null: a person must find out which data are right.
 */
export function reseedable(
  state: RunState,
  stage: Stage,
  stageState: StageState,
  differing: readonly Address[],
  leader: Address | null,
): Address | null {
  const [host] = differing;
  if (host === undefined || differing.length > 1 || host === leader || leader === null) return null;
  const reseeds = reseedsOf(state, stage);
  const waiting = stageState.servers.some((server) => reseeds.includes(server.address) && !server.installed);
  const begun = state.stages.find((one) => one.number === stage.number);
  const touched = begun?.steps.some(
    ({ step }) => step.host === host && step.kind !== 'stop' && step.kind !== 'fence',
  );
  return touched === true && !waiting && !reseeds.includes(host) ? host : null;
}

/** The state in which the data of `host` are known to differ. It must stop before any other step. */
export function asReseeded(stageState: StageState, host: Address): StageState {
  return {
    ...stageState,
    reseeds: [...(stageState.reseeds ?? []), host],
    servers: stageState.servers.map((server) =>
      server.address === host ? { ...server, installed: false } : server,
    ),
  };
}

/** The failure if the rest of the stage is not safe without this host. */
export function unprovedReseed(
  failure: Failure,
  host: Address,
  rest: Exclude<ProvedRest, { readonly kind: 'proved' }>,
): Failure {
  return {
    ...failure,
    message: `${failure.message}; it can't start again from an empty disk now, because no order of the remaining steps is proved with that`,
    seen: [...failure.seen, ...(rest.kind === 'refuted' ? rest.failure.seen : [])],
    next: [`while a quorum of the other members serves, stop ${host}, empty its data directory and start it`],
  };
}
