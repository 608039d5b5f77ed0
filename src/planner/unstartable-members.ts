// Plans for an ensemble in which several members are down and can't start as they are.

import { type Address, idOf } from '../model/ensemble.js';
import { makePlan } from './plan-change.js';
import type { PlanRequest, PlanResult } from './request.js';

/**
 * Like {@link makePlan}, but never starts a member of `unstartable` before the stage that rebuilds or removes it.
 *
 * Example: zk1 and zk2 have lost their disks. Stage 1 rebuilds zk1, and would first start zk2, because that is down. But an
 * empty zk2 would vote for a leader that lacks acknowledged writes. So zk2 counts as gone until stage 2 rebuilds it.
 */
export function planWithUnstartable(request: PlanRequest, unstartable: readonly Address[]): PlanResult {
  const result = makePlan(request);
  if (result.kind !== 'planned') return result;
  const { down, gone, stages } = result.plan;
  const stageOf = (address: Address): number =>
    stages.findIndex(
      ({ fresh, ensemble }) => fresh.includes(address) || idOf(ensemble, address) === undefined,
    );
  const waiting = down.filter(
    (address) => unstartable.includes(address) && !gone.includes(address) && stageOf(address) > 0,
  );
  return waiting.length === 0 ? result : makePlan({ ...request, gone: [...gone, ...waiting] });
}
