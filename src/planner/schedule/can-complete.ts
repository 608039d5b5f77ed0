// Checks whether any order completes a stage from a given state, at any cost.

import { momentOf, type Moment } from '../predict/predict.js';
import { topologyOf, type Topology } from '../../proof/zookeeper/topology.js';
import { fullStopSteps } from './full-stop.js';
import { keyedReconfigure } from './reconfigure.js';
import { isComplete, allowedSteps } from './rules.js';
import { schedule } from './schedule.js';
import { momentKey } from './search.js';
import type { StageState } from '../stage-state.js';
import { isReconfigureState } from '../../proof/zookeeper/script.js';

/** Returns a check for many states of one stage. Results are reused. */
export function completionCheck(): (stageState: StageState) => boolean {
  const known = new Map<string, boolean>();
  let topology: Topology | undefined;
  return (stageState) => {
    if (isReconfigureState(stageState)) return keyedReconfigure(stageState, new Set()) !== null;
    topology ??= topologyOf(stageState);
    const moment = momentOf(topology, stageState);
    if (stageState.mustNotOutlive !== undefined)
      return fullStopSteps(topology, moment, topology.all) !== null || schedule(stageState) !== null;
    return stageState.fullStop
      ? fullStopSteps(topology, moment) !== null
      : canComplete(topology, moment, known);
  };
}

/** Depth first. Steps that stop no server come first, because they rarely lead to a dead end. */
function canComplete(topology: Topology, moment: Moment, known: Map<string, boolean>): boolean {
  if (isComplete(topology, moment)) return true;
  const key = momentKey(moment);
  const before = known.get(key);
  if (before !== undefined) return before;
  known.set(key, false);
  const steps = [...allowedSteps(topology, moment, 'lenient')].sort(
    (a, b) => b.effect.failureTolerance - a.effect.failureTolerance,
  );
  const answer = steps.some((step) => canComplete(topology, step.effect.after, known));
  known.set(key, answer);
  return answer;
}
