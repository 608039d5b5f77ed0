// The observers of an ensemble, and the changes that they prevent.

import type { Address } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import { observerConflicts } from '../../engine/observe/observers.js';
import { notAsExpected } from '../problem.js';

/** Throws when the plan does not fit the observers that were found. */
export function refuseConflicts(plan: Plan, observers: readonly KnownObserver[]): void {
  const conflicts = observerConflicts(plan, observers);
  if (conflicts.length === 0) return;
  const remedy = 'Make the plan again from the live cluster. Nothing was changed.';
  throw notAsExpected(...conflicts, `  ${remedy}`);
}

/** What the operator must know about observers before a run. `listed`: the hosts of the cluster file. */
export function observerNotes(
  observers: readonly KnownObserver[],
  listed: readonly Address[],
): readonly string[] {
  return observers.flatMap(({ address, served }) => {
    if (!listed.includes(address))
      return [
        `The observer ${address} is not under \`hosts\` in the cluster file. Add it: a run must update it.`,
      ];
    return served ? [] : [`The observer ${address} does not serve now. A run does not wait for it.`];
  });
}
