// Which pods a plan keeps stopped because of the release of ZooKeeper. Pure.

import type { PlannedSteps } from '../../../engine/contract/examination.js';
import { type Address, idOf } from '../../../model/ensemble.js';
import { type FoundHazard, hazardIn } from '../../../model/releases.js';
import { hazardOfFullStops } from '../../../planner/stage-releases.js';
import { fullStopReleaseOf } from '../../../planner/work/stage-work.js';

export interface HeldPods {
  readonly pods: readonly Address[];
  readonly hazard: FoundHazard;
}

/** All pods that stay in a full stop, or the leader where its election can stall. Null: none. */
export function heldPods({ stages }: PlannedSteps, releases: readonly string[]): HeldPods | null {
  const hazard = hazardOfFullStops(stages) ?? hazardIn(releases, 'hold');
  const pods = stages.flatMap((stage) =>
    stage.steps
      .filter(({ kind, host, elections, failureTolerance }) =>
        fullStopReleaseOf(stage) === undefined
          ? (kind === 'restart' || kind === 'update') && elections > 0 && failureTolerance >= 0
          : kind === 'stop' && idOf(stage.ensemble, host) !== undefined,
      )
      .map(({ host }) => host),
  );
  return hazard === undefined || pods.length === 0 ? null : { pods: [...new Set(pods)].toSorted(), hazard };
}
