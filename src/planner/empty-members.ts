// Plans for an ensemble in which several members have lost their data.

import { type Address, idOf } from '../model/ensemble.js';
import { makePlan } from './plan-change.js';
import type { PlanRequest, PlanResult } from './request.js';

/**
 * Like {@link makePlan}, but never starts a stopped member of `empty` before the stage that rebuilds or removes it.
 *
 * A plan repairs one member in each stage, and first starts the other members that are down. One without data must not
 * start, because it would vote for a leader that lacks acknowledged writes. So it counts as gone until its own stage.
 */
export function planWithEmptyMembers(request: PlanRequest, empty: readonly Address[]): PlanResult {
  const result = makePlan(request);
  if (result.kind !== 'planned') return result;
  const { down, gone, stages } = result.plan;
  const stageOf = (address: Address): number =>
    stages.findIndex(
      ({ fresh, ensemble }) => fresh.includes(address) || idOf(ensemble, address) === undefined,
    );
  const waiting = down.filter(
    (address) => empty.includes(address) && !gone.includes(address) && stageOf(address) > 0,
  );
  return waiting.length === 0 ? result : makePlan({ ...request, gone: [...gone, ...waiting] });
}
