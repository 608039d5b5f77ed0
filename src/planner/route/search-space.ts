// The graph of the route search: addresses and ids as small numbers.

import { has, setOf, type ServerSet } from '../../model/bit-set.js';
import type { Goal } from '../../model/change.js';
import { unusedIds } from '../../model/change/unused-ids.js';
import {
  addressesIn,
  addressOf,
  byCodeUnit,
  type Address,
  type Ensemble,
  type IdPolicy,
} from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';
import type { Consents } from '../plan.js';
import { traitsOf } from '../platform-traits.js';
import type { PlanRequest } from '../request.js';

/** DC/OS allows at most nine masters. */
export const largestEnsemble = 9;

/** With both ensembles, this many spare hosts fit in a `ServerSet`. No change needs more. */
export const maxSpares = 12;

/** For each id of `SearchSpace.ids` the index of its host in `addresses`, or `vacant`. */
export type Slots = readonly number[];

export const vacant = -1;

export interface SearchRequest
  extends
    Pick<Goal, 'target' | 'rebuilds'>,
    Pick<PlanRequest, 'platform' | 'current' | 'spares' | 'leader' | 'consents' | 'observers'> {
  readonly policy: IdPolicy;
  readonly down: readonly Address[];
  /** Members of `down` whose machines are permanently lost. */
  readonly gone: readonly Address[];
}

/** A request in numbers. Each set contains indexes of `addresses`. */
export interface SearchSpace {
  readonly policy: IdPolicy;
  readonly consents: Consents;
  /** All hosts, by code unit. With `sorted` ids, a smaller index means a smaller id. */
  readonly addresses: readonly Address[];
  /** Ascending. */
  readonly ids: readonly number[];
  readonly start: Slots;
  readonly target: Slots;
  /** For each host its slot in the target, or `vacant`. */
  readonly targetSlot: readonly number[];
  readonly members: ServerSet;
  readonly wanted: ServerSet;
  readonly spares: ServerSet;
  readonly rebuilds: ServerSet;
  readonly down: ServerSet;
  /** The part of `down` whose machines are permanently lost. */
  readonly gone: ServerSet;
  /** The current leader, or `vacant` if unknown. */
  readonly leader: number;
  /** The larger size of the two ensembles. Smaller ensembles on the route tolerate fewer failures. */
  readonly fullSize: number;
  readonly sizeAllowed: (size: number) => boolean;
}

/** Whether the platform accepts an ensemble of this size. */
export function sizeAllowed(platform: string, size: number): boolean {
  return size <= largestEnsemble && traitsOf(platform).sizes.includes(size);
}

/** Throws `InvariantError` for more hosts than a `ServerSet` can have. */
export function searchSpaceOf(request: SearchRequest): SearchSpace {
  const { current, target, spares, leader } = request;
  const addresses = [...new Set([...addressesIn(current, target), ...spares])].sort(byCodeUnit);
  invariant(addresses.length <= 2 * largestEnsemble + maxSpares, `hosts fit in 30 bits: ${addresses.length}`);
  const hosts = (named: readonly Address[]): ServerSet =>
    setOf(named.flatMap((host) => (addresses.includes(host) ? [addresses.indexOf(host)] : [])));
  const ids = usableIds(request);
  const goal = slotsFor(target, ids, addresses);
  return {
    policy: request.policy,
    consents: request.consents,
    addresses,
    ids,
    start: slotsFor(current, ids, addresses),
    target: goal,
    targetSlot: addresses.map((_, host) => goal.indexOf(host)),
    members: hosts(addressesIn(current)),
    wanted: hosts(addressesIn(target)),
    spares: hosts(spares),
    rebuilds: hosts(request.rebuilds),
    down: hosts(request.down),
    gone: hosts(request.gone),
    leader: leader === null ? vacant : addresses.indexOf(leader),
    fullSize: Math.max(current.length, target.length),
    sizeAllowed: (size) => sizeAllowed(request.platform, size),
  };
}

/** With `explicit` ids, spares can also use two unused ids: one stage adds at most two members. */
function usableIds({ policy, current, target, spares, observers = [] }: SearchRequest): readonly number[] {
  if (policy === 'sorted') return Array.from({ length: largestEnsemble }, (_, index) => index + 1);
  const taken = [...new Set([...current, ...target].map((member) => member.id))].sort((a, b) => a - b);
  const above =
    spares.length === 0
      ? []
      : unusedIds(
          [...current, ...target],
          2,
          observers.map((observer) => observer.id),
        );
  return [...taken, ...above].sort((a, b) => a - b);
}

function slotsFor(ensemble: Ensemble, ids: readonly number[], addresses: readonly Address[]): Slots {
  return ids.map((id) => {
    const address = addressOf(ensemble, id);
    return address === undefined ? vacant : addresses.indexOf(address);
  });
}

export function slotsOf({ ids, addresses }: SearchSpace, ensemble: Ensemble): Slots {
  return slotsFor(ensemble, ids, addresses);
}

export function ensembleAt({ ids, addresses }: SearchSpace, slots: Slots): Ensemble {
  return slots.flatMap((host, slot) => {
    const [id, address] = [ids[slot], addresses[host]];
    return id === undefined || address === undefined ? [] : [{ id, address }];
  });
}

export function hostNames({ addresses }: SearchSpace, hosts: ServerSet): readonly Address[] {
  return addresses.filter((_, host) => has(hosts, host));
}
