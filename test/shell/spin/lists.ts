// Which server knows, finds and hears another, by their lists: the first section of docs/internals/proof-model.md.

import type { Address, Ensemble } from '../../../src/model/ensemble.js';
import type { ZooKeeperFamily } from '../../../src/model/family.js';

export type ListName = 'from' | 'to';

/** The input for all rules about hearing and following. */
export interface Lists {
  readonly from: Ensemble;
  readonly to: Ensemble;
  readonly family: ZooKeeperFamily;
}

/** A set of servers: bit `i` is the server of that index in `serversOf`. */
export type Bits = number;

/** How one server with a list sees the others, if all of them have the same list. */
export interface Regard {
  /** Servers whose id is in its list. */
  readonly knows: Bits;
  /** Servers whose id has their own address in its list. */
  readonly finds: Bits;
  /** Servers that it knows and whose votes reach it. */
  readonly hears: Bits;
}

/** All addresses of both lists, those of `from` first. */
export function serversOf({ from, to }: Lists): readonly Address[] {
  return [...new Set([...from, ...to].map((member) => member.address))];
}

/** Throws for an address that is in neither list. */
export function bitsOf(servers: readonly Address[], addresses: readonly Address[]): Bits {
  return addresses.reduce((bits, address) => {
    const index = servers.indexOf(address);
    if (index === -1) throw new Error(`${address} is in neither list`);
    return bits | (1 << index);
  }, 0);
}

export function majorityOf(list: Ensemble): number {
  return Math.floor(list.length / 2) + 1;
}

/** The id of a server with this list. Undefined if the list does not have it. */
export function claimOf(list: Ensemble, address: Address): number | undefined {
  return list.find((member) => member.address === address)?.id;
}

/** How the server `me` with the list `mine` sees servers with the list `theirs`. */
export function regardOf(lists: Lists, me: Address, mine: ListName, theirs: ListName): Regard {
  const regard = { knows: 0, finds: 0, hears: 0 };
  const myClaim = claimOf(lists[mine], me);
  if (myClaim === undefined) return regard;
  serversOf(lists).forEach((other, index) => {
    const claim = claimOf(lists[theirs], other);
    if (claim === undefined) return;
    const entry = lists[mine].find((member) => member.id === claim);
    if (entry === undefined) return;
    regard.knows |= 1 << index;
    if (entry.address === other) regard.finds |= 1 << index;
    const [higher, lower] = myClaim > claim ? [mine, theirs] : [theirs, mine];
    const [highest, lowest] = myClaim > claim ? [me, other] : [other, me];
    if (myClaim === claim || lists[mine].length === 1 || lists[theirs].length === 1) return;
    const called = (claimOf(lists[higher], lowest) ?? Infinity) < Math.max(myClaim, claim);
    const calledBack = lists.family === '3.5.4' && claimOf(lists[lower], highest) !== undefined;
    if (called || calledBack) regard.hears |= 1 << index;
  });
  return regard;
}
