// Order of steps in a stage.

import { setOf } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import { type Moment, momentOf, playSteps } from '../predict/predict.js';
import { topologyOf } from '../../proof/zookeeper/topology.js';
import { type DetourSearch, safestSteps } from './detours.js';
import { fullStopSteps, type Order } from './full-stop.js';
import { reasonFor } from './reason.js';
import { pendingSeeds } from './seeds.js';
import { keyedReconfigure } from './reconfigure.js';
import { type ExcludedSteps, stepKey } from './search.js';
import type { StageState } from '../stage-state.js';
import type { PlannedAction, PlannedStep, KeyedSchedule } from './planned-step.js';
import { isReconfigureState } from '../../proof/zookeeper/script.js';
import { withoutStale } from './without-stale.js';
import { withoutStall } from './without-stall.js';
import { withMove } from './move.js';

/**
 * The cheapest order of steps that completes a stage from any of its states: its start, after any step, or
 * after a crash. Empty when the stage is complete. Null when no order obeys the rules. Throws
 * `InvariantError` when a list is empty.
 */
export function schedule(stageState: StageState): readonly PlannedStep[] | null {
  return keyedSchedule(stageState, new Set())?.steps ?? null;
}

/** `schedule` without the excluded steps. A full stop has only one order. */
export function keyedSchedule(stageState: StageState, excluded: ExcludedSteps): KeyedSchedule | null {
  if (isReconfigureState(stageState)) return keyedReconfigure(stageState, excluded);
  const { fullStop } = stageState;
  const topology = topologyOf(stageState);
  const start = momentOf(topology, stageState);
  const startable = setOf(stageState.startable?.map((address) => topology.addresses.indexOf(address)) ?? []);
  const leads = topology.addresses.findIndex((address) => address === stageState.dependentLeader);
  const dependent = { gate: stageState.serviceGate ?? null, leader: leads < 0 ? 0 : 1 << leads };
  const search = {
    topology,
    excluded,
    dependent,
    canGetOldList: stageState.isNewListFinal !== true,
    startable,
    known: setOf(stageState.known?.map((address) => topology.addresses.indexOf(address)) ?? []),
  };
  const order = withoutStale(topology, stageState, start, usualOrder(search, start, fullStop));
  if (order === null) return null;
  const { steps: found, fullStopFrom } = order;
  const moments = [start, ...found.map((step) => step.effect.after)];
  const steps = found.map((step, index): PlannedAction => ({
    kind: step.kind,
    host: at(topology.addresses, step.server),
    reason: reasonFor({ topology, before: at(moments, index), step, fullStop: index >= fullStopFrom }),
  }));
  // A member that is down returns first: it raises the failure tolerance.
  const starts = steps.findIndex((step) => step.kind !== 'start');
  const all = steps.toSpliced(
    Math.max(starts, 0),
    0,
    ...pendingSeeds(stageState, topology.addresses[start.leader]),
  );
  return {
    // The search uses approximate failure tolerances. The result has exact ones.
    steps: playSteps(stageState, withMove(stageState, all)).steps,
    // A move has no other order to try.
    keys: stageState.move === undefined ? found.map((step, index) => stepKey(at(moments, index), step)) : [],
    stopsAll: fullStopFrom < found.length,
  };
}

function usualOrder(search: DetourSearch, start: Moment, fullStop: boolean): Order | null {
  const steps = fullStop ? fullStopSteps(search.topology, start) : safestSteps(search, start);
  return steps && (fullStop ? { steps, fullStopFrom: 0 } : withoutStall(search, start, steps));
}
