// The order of steps on releases where a server must not outlive its leader (R15 in docs/internals/joining-rules.md).
//
// Members that serve are a quorum. When their leader ends, only they can elect the next one, so no order without an outage
// spares them. Therefore a stage either ends no leader that such a server follows, or stops all servers once.

import { filterSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import type { Topology } from '../../proof/zookeeper/topology.js';
import type { Moment } from '../predict/predict.js';
import { staleAfter } from '../predict/stale.js';
import type { StageState } from '../stage-state.js';
import { awaitingStop, fullStopSteps, type Order } from './full-stop.js';
import type { AllowedStep } from './rules.js';

type Steps = readonly AllowedStep[];

/** `usual`: the order for other releases, or null if they have none. */
export function withoutStale(
  topology: Topology,
  { mustNotOutlive, stale }: StageState,
  start: Moment,
  usual: Order | null,
): Order | null {
  if (mustNotOutlive === undefined) return usual;
  // Without a leader, a full stop is under way. A single server has no other one to stop.
  if (start.leader < 0 && topology.views.from.size > 1) {
    const isStale = (server: number): boolean =>
      stale?.includes(at(topology.addresses, server)) ?? awaitingStop(topology, start) !== 0;
    const steps = fullStopSteps(topology, start, filterSet(start.running, isStale));
    return steps && { steps, fullStopFrom: 0 };
  }
  const { steps = [], fullStopFrom = 0 } = usual ?? {};
  const firstStale = staleAfter(topology, mustNotOutlive, start, steps).findIndex((set) => set !== 0);
  if (usual !== null && firstStale < 0) return usual;
  const first = workBefore(topology, steps.slice(0, Math.min(firstStale, fullStopFrom)));
  const rest = fullStopSteps(topology, first.at(-1)?.effect.after ?? start, topology.all);
  return rest && { steps: [...first, ...rest], fullStopFrom: first.length };
}

/**
 * The restarts of followers stay before the outage. They can take minutes, and they show that a server comes back with its
 * new files. A `start` after the last of them is left out, because the full stop has stopped that server.
 */
function workBefore({ restarts }: Topology, harmless: Steps): Steps {
  return restarts ? harmless.slice(0, harmless.findLastIndex(({ kind }) => kind === 'restart') + 1) : [];
}
