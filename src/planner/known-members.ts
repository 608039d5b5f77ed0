// Clients know only the members in their connection strings. This finds the steps in which none of those serves.

import { type Address, addressesIn, type Ensemble, idOf, noObservers } from '../model/ensemble.js';
import type { StepKind } from '../model/stage.js';
import type { Plan, Stage, Step } from './plan.js';
import { traitsOf } from './platform-traits.js';

export type KnownChange = Pick<
  Plan,
  'platform' | 'from' | 'to' | 'down' | 'observers' | 'stages' | 'recentMembers'
>;

/** The steps that close the connections to their host. */
export const interrupting: readonly StepKind[] = ['stop', 'update', 'restart', 'remove'];

/** A platform that supervises ZooKeeper also gives the members to its own services. */
export function hasOwnClients({ platform }: Pick<Plan, 'platform'>): boolean {
  return traitsOf(platform).supervised === null;
}

/** The steps that interrupt the last known member while other members keep a quorum. */
export function stepsWithoutKnownMember(
  plan: KnownChange,
): readonly { readonly stage: Stage; readonly step: Step }[] {
  const { from, observers = noObservers, stages, recentMembers = [] } = plan;
  const known = addressesIn(from).filter((address) => !recentMembers.includes(address));
  const keepsObserver = observers.from.some(({ address }) => idOf(observers.to, address) !== undefined);
  if (!hasOwnClients(plan) || keepsObserver) return [];
  const isLast = ({ kind, host, serving, failureTolerance }: Step): boolean =>
    interrupting.includes(kind) &&
    failureTolerance >= 0 &&
    known.includes(host) &&
    serving.every((other) => other === host || !known.includes(other));
  return stages.flatMap((stage) => stage.steps.filter(isLast).map((step) => ({ stage, step })));
}

/** `StageState.known` for a stage after which only one of the members `first` is left. Empty for other stages. */
export function knownMembers(
  first: Ensemble,
  from: Ensemble,
  to: Ensemble,
): { readonly known?: readonly Address[] } {
  const known = addressesIn(from).filter((address) => idOf(first, address) !== undefined);
  const staying = known.filter((address) => idOf(to, address) !== undefined);
  return staying.length === 1 && known.length > 1 ? { known } : {};
}

/** The same during a run. It keeps to an order of its plan that spares the clients, and does not look for a better one. */
export function sparedMembers(plan: Plan, stage: Stage): { readonly known?: readonly Address[] } {
  const gaps = stepsWithoutKnownMember({ ...plan, recentMembers: [], stages: [stage] });
  const isSpared = hasOwnClients(plan) && stage.steps.length > 0 && gaps.length === 0;
  return isSpared ? knownMembers(plan.from, stage.from, stage.ensemble) : {};
}
