// Which pods a plan keeps stopped because of the release of ZooKeeper. Pure.

import type { PlannedSteps } from '../../../engine/contract/examination.js';
import { type Address, idOf } from '../../../model/ensemble.js';
import { type FoundHazard, hazardIn } from '../../../model/releases.js';

export interface HeldPods {
  readonly pods: readonly Address[];
  readonly hazard: FoundHazard;
}

/** All pods that stay in a full stop, or the leader where its election can stall. Null: none. */
export function heldPods({ stages }: PlannedSteps, releases: readonly string[]): HeldPods | null {
  const stopsFor = stages.flatMap(({ fullStopFor }) => fullStopFor ?? []);
  const hazard = hazardIn(stopsFor, 'full-stop') ?? hazardIn(releases, 'hold');
  const pods = stages.flatMap(({ steps, ensemble, fullStopFor }) =>
    steps
      .filter(({ kind, host, elections, failureTolerance }) =>
        fullStopFor === undefined
          ? (kind === 'restart' || kind === 'update') && elections > 0 && failureTolerance >= 0
          : kind === 'stop' && idOf(ensemble, host) !== undefined,
      )
      .map(({ host }) => host),
  );
  return hazard === undefined || pods.length === 0 ? null : { pods: [...new Set(pods)].toSorted(), hazard };
}
