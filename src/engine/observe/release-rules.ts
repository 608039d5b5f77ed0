// Adds to the state of a stage what the run has learned about its releases. Pure.
//
// A plan knows the releases of the members. That of a new host shows only when its seed answers, and a plan of 0.5.0 or
// earlier names only one release. A server without a leader reports none, so the journal's gates count too.

import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { predict } from '../../planner/predict/predict.js';
import { plannedReleases, releaseRules } from '../../planner/stage-releases.js';
import type { StageState } from '../../planner/stage-state.js';
import { workOf } from '../../planner/work/stage-work.js';
import { gatesOf, type RunState, startedWithoutLeader } from '../journal/run-state.js';
import type { Services } from './cluster-snapshot.js';

/** The releases of the plan, and those that servers have reported during the run or in `services`. */
export function releasesMet(state: RunState, services: Services): readonly string[] {
  const reports = [...gatesOf(state).flatMap(({ servers }) => servers), ...services.values()];
  return [...new Set([...plannedReleases(state.plan), ...reports.flatMap(({ version }) => version ?? [])])];
}

export function withReleaseRules(
  state: RunState,
  stage: Stage,
  observed: StageState,
  services: Services,
): StageState {
  const stageState = { ...observed, ...releaseRules(workOf(stage), releasesMet(state, services)) };
  if (stageState.mustNotOutlive === undefined || predict(stageState).leader !== null) return stageState;
  const started = startedWithoutLeader(state);
  const stale = observed.servers.filter(({ running, address }) => running && !started.includes(address));
  return stale.length === 0 ? stageState : { ...stageState, stale: stale.map(({ address }) => address) };
}

/**
 * A leader whose file an interrupted step has left wrong must restart. Where that needs a full stop, it counts as a server
 * that has not had its step, so that the schedule includes the stop.
 */
export function withUnwrittenLeader(stageState: StageState, unwritten: readonly Address[]): StageState {
  const { mustNotOutlive, leader, servers } = stageState;
  if (mustNotOutlive === undefined || leader === null || !unwritten.includes(leader)) return stageState;
  return {
    ...stageState,
    servers: servers.map((server) => (server.address === leader ? { ...server, holds: 'from' } : server)),
  };
}
