// What becomes of a plan when members are lost in the middle of its run.

import { type Address, idOf } from '../model/ensemble.js';
import { observersAtEnd } from './observer-changes.js';
import type { Plan, Stage } from './plan.js';
import { observerChangeOf } from './work/stage-work.js';

/** The plan that ends after these stages, which begin with its first one. */
export function endingWith(plan: Plan, stages: readonly Stage[]): Plan {
  const { observers } = plan;
  return {
    ...plan,
    to: stages.at(-1)?.ensemble ?? plan.from,
    ...(observers === undefined
      ? {}
      : { observers: { ...observers, to: observersAtEnd(observers, stages) } }),
    stages,
  };
}

/**
 * The plan without the servers on `lost`, from the stage `current` on. They count as gone, and no stage starts them.
 *
 * The later stages were proved for a whole ensemble. So if a lost server is still a member after the current stage, the
 * plan ends with that stage, and the operator replaces that member first. The same holds if a later stage adds it.
 */
export function withoutMembers(plan: Plan, current: number, lost: readonly Address[]): Plan {
  const isNeeded = plan.stages.some(
    (stage) =>
      stage.number >= current &&
      lost.some(
        (address) =>
          idOf(stage.ensemble, address) !== undefined ||
          idOf(observerChangeOf(stage)?.to ?? [], address) !== undefined,
      ),
  );
  const stages = plan.stages
    .filter(({ number }) => number <= current || !isNeeded)
    .map((stage) => ({ ...stage, fresh: stage.fresh.filter((address) => !lost.includes(address)) }));
  return {
    ...endingWith(plan, stages),
    down: [...new Set([...plan.down, ...lost])],
    gone: [...new Set([...plan.gone, ...lost])],
  };
}
