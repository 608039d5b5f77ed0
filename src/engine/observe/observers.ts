// Finds the observers of an ensemble, and compares them with a plan.

import { type Address, type Ensemble, idOf, sameEnsemble, noObservers } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { observerListWords } from '../../planner/wording.js';
import { observerChangeOf } from '../../planner/work/stage-work.js';
import type { KnownObserver } from '../contract/observer.js';
import type { HostObservation } from '../contract/observation.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';
import { isSeedOfAnyRun } from './seed-state.js';

/**
 * The observers, sorted by id: those on the server list of any member, and those that serve although only
 * their own list names them.
 */
export function observersIn(
  { hosts, services }: ClusterSnapshot,
  members: Ensemble,
): readonly KnownObserver[] {
  const serves = (address: Address): boolean => services.get(address)?.mode === 'observer';
  const lists = [...hosts.values()].filter((host): host is HostObservation => host.kind === 'observed');
  const listed = lists.flatMap((host) => {
    const { address, observers = [] } = host;
    if (idOf(members, address) === undefined)
      return observers.filter((observer) => observer.address === address && serves(address));
    // An interrupted rebuild leaves a member with the files of a seed, which list that member as an observer.
    return isSeedOfAnyRun(host) ? observers.filter((observer) => observer.address !== address) : observers;
  });
  const known = new Map(listed.map((observer) => [observer.address, observer]));
  return [...known.values()]
    .map((observer) => ({ ...observer, served: serves(observer.address) }))
    .sort((a, b) => a.id - b.id);
}

/** One sentence for each conflict between a plan and the observers that the ensemble really has. */
export function observerConflicts(
  { stages, observers: planned = noObservers }: Pick<Plan, 'stages' | 'observers'>,
  observers: readonly KnownObserver[],
): readonly string[] {
  const members = stages.flatMap((stage) => stage.ensemble);
  const found = observers.map(({ id, address }) => ({ id, address }));
  if (stages.some((stage) => observerChangeOf(stage) !== null) && !sameEnsemble(found, planned.from)) {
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
