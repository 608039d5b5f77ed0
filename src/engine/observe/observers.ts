// The observers of an ensemble.

import { type Address, type Ensemble, idOf, sameEnsemble, noObservers } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { observerListWords } from '../../planner/wording.js';
import type { KnownObserver } from '../contract/observer.js';
import type { HostObservation } from '../contract/observation.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';

/** Observers in the server lists of the members, and observers that serve without being there. Sorted by id. */
export function observersIn(
  { hosts, services }: ClusterSnapshot,
  members: Ensemble,
): readonly KnownObserver[] {
  const serves = (address: Address): boolean => services.get(address)?.mode === 'observer';
  const lists = [...hosts.values()].filter((host): host is HostObservation => host.kind === 'observed');
  const listed = lists.flatMap(({ address, observers = [] }) =>
    idOf(members, address) === undefined
      ? observers.filter((observer) => observer.address === address && serves(address))
      : observers,
  );
  const known = new Map(listed.map((observer) => [observer.address, observer]));
  return [...known.values()]
    .map((observer) => ({ ...observer, served: serves(observer.address) }))
    .sort((a, b) => a.id - b.id);
}

/** Conflicts of a plan with the observers that were found, a sentence each. */
export function observerConflicts(
  { stages, observers: planned = noObservers }: Pick<Plan, 'stages' | 'observers'>,
  observers: readonly KnownObserver[],
): readonly string[] {
  const members = stages.flatMap((stage) => stage.ensemble);
  const found = observers.map(({ id, address }) => ({ id, address }));
  if (stages.some((stage) => stage.observers !== undefined) && !sameEnsemble(found, planned.from)) {
    return [
      `The plan starts with ${observerListWords(planned.from)}, but the ensemble has ${observerListWords(found)}.`,
    ];
  }
  return observers.flatMap(({ id, address }) => {
    if (idOf(planned.from, address) !== undefined) return [];
    if (members.some((member) => member.address === address))
      return [`${address} is an observer of this ensemble. The plan was made without it.`];
    const other = members.find((member) => member.id === id);
    return other === undefined
      ? []
      : [`The plan gives ${other.address} the id ${id}. The observer ${address} has this id.`];
  });
}
