import { missingFrom } from '../model/change.js';
import { noObservers } from '../model/ensemble.js';
import type { ObserverChange, Plan } from './plan.js';
import { observerChangeOf, type StoredWork } from './work/stage-work.js';

/** The observers after these stages. `before`: at the start of the plan. */
export function observersAtEnd(before: ObserverChange, stages: readonly StoredWork[]): ObserverChange['to'] {
  return stages.flatMap((stage) => observerChangeOf(stage) ?? []).at(-1)?.to ?? before.from;
}

/**
 * The addresses that clients can reach only after the change, or only before it. Observers serve clients too.
 */
export function clientAddresses({
  from,
  to,
  observers = noObservers,
}: Pick<Plan, 'from' | 'to' | 'observers'>): Readonly<Record<'added' | 'removed', readonly string[]>> {
  const [before, after] = [
    [...from, ...observers.from],
    [...to, ...observers.to],
  ];
  return { added: missingFrom(before, after), removed: missingFrom(after, before) };
}
