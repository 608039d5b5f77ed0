// Finds the servers that outlive their leader because of a step (M.12 in docs/internals/joining-rules.md).
//
// Such a server is stale until its process ends. A crash of the leader also leaves stale servers, but no order of steps
// prevents that. So only steps count here.

import type { ServerSet } from '../../model/bit-set.js';
import type { ByList, Topology } from '../../proof/zookeeper/topology.js';
import type { Effect, Moment, ServerStep } from './predict.js';

export interface PlayedStep extends ServerStep {
  readonly effect: Effect;
}

/** The stale servers after each step. `mustNotOutlive`: see `StageState`. */
export function staleAfter(
  { all }: Topology,
  mustNotOutlive: ByList<boolean>,
  start: Moment,
  steps: readonly PlayedStep[],
): readonly ServerSet[] {
  const affected = ({ to }: Moment): ServerSet =>
    (mustNotOutlive.from ? all & ~to : 0) | (mustNotOutlive.to ? to : 0);
  let stale = 0;
  let before = start;
  return steps.map(({ server, effect }) => {
    const endsLeader = effect.elections > 0 || effect.failureTolerance < 0;
    if (endsLeader) stale |= before.serving & affected(before);
    stale &= ~(1 << server);
    before = effect.after;
    return stale;
  });
}
