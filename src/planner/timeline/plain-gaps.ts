// The gaps of each step, where the run starts ZooKeeper itself.

import { leavesServerDown } from '../../model/stage.js';
import { addedElectionMs, addedMs } from '../data-size.js';
import {
  addedStepMs,
  bootMs,
  fullStopMs,
  handOverMs,
  oneElectionMs,
  restartMs,
  type TimeBasis,
} from '../durations.js';
import type { Stage, Step } from '../plan.js';
import { traitsOf } from '../platform-traits.js';
import { isByReconfiguration, restartFactsOf } from '../work/stage-work.js';
import type { StepGaps } from './step-gaps.js';

export function plainGaps(stages: readonly Stage[], basis: TimeBasis): readonly StepGaps[] {
  return stages.flatMap((stage) =>
    stage.steps.map((step, index) => {
      const withoutWritesMs = writeGapMs(stage, step, stage.steps[index - 1], basis);
      return { stage, step, withoutWritesMs, dependent: null };
    }),
  );
}

function writeGapMs(stage: Stage, step: Step, previous: Step | undefined, basis: TimeBasis): number {
  const { platform, size } = basis;
  const { stepMs, holdMs = 0, returnMs } = traitsOf(platform);
  const [loadMs, snapshotMs] = [addedMs('start', size), addedElectionMs(basis.zookeeper, size)];
  // Where members must first find each other again, as new pods do, the steps of a full stop add up.
  if (stage.fullStop && returnMs === undefined)
    return step === endOfFullStop(stage) ? fullStopMs + loadMs + snapshotMs : 0;
  if (isByReconfiguration(stage)) return step.elections * (handOverMs + snapshotMs);
  const awayMs = step.failureTolerance < 0 ? bootMs(stage, step) : 0;
  // Without a leader the gap lasts until a later step completes a quorum, not only until a server is back.
  if (step.leader === null || previous?.leader === null) {
    // A gate holds where a server has started and no leader is expected.
    const gateMs = leavesServerDown(step.kind) ? 0 : holdMs;
    return awayMs + stepMs[step.kind] + gateMs + addedStepMs(step, basis);
  }
  const oneMs = oneElectionMs(basis, restartFactsOf(stage).versions?.from);
  if (step.failureTolerance >= 0) return step.elections * oneMs;
  // Without a quorum there is no service until the server is back, and a leader is elected.
  return awayMs + (returnMs ?? restartMs) + loadMs + Math.max(1, step.elections) * oneMs;
}

/** A full stop was measured as a whole. Its time counts for the step after which the ensemble serves again. */
function endOfFullStop({ steps }: Stage): Step | undefined {
  return steps[steps.findLastIndex(({ leader }) => leader === null) + 1] ?? steps.at(-1);
}
