// Ensembles: members, server ids and quorum.

import { invariant } from './invariant.js';

/**
 * An IPv4 address; on platforms that allow it also an IPv6 address or a host name. Validated by
 * `parseAddress`.
 */
export type Address = string;

/** A voting ZooKeeper server. `id` is its `myid`. */
export interface Member {
  readonly id: number;
  readonly address: Address;
}

/** The voting servers, in ascending order of ids. Ids and addresses are unique. */
export type Ensemble = readonly Member[];

/**
 * How server ids are assigned. `sorted`: DC/OS' static master list, where the id is the position among the
 * addresses sorted by code unit, from 1 (`calculate_exhibitor_static_ensemble` in dcos/dcos gen/calc.py).
 * `explicit`: plain ZooKeeper.
 */
export type IdPolicy = 'sorted' | 'explicit';

/**
 * Compares two strings by code unit, as Python's `sort` does for ASCII. A locale would give another order.
 */
export function byCodeUnit(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** The ensemble of a DC/OS static master list. Throws `InvariantError` on duplicates. */
export function sortedEnsemble(addresses: readonly Address[]): Ensemble {
  return ensembleOf([...addresses].sort(byCodeUnit).map((address, index) => ({ id: index + 1, address })));
}

/**
 * Members in order of their ids. Throws `InvariantError` on a duplicate id or address, or a number that is no
 * id.
 */
export function ensembleOf(members: readonly Member[]): Ensemble {
  const ordered = [...members].sort((a, b) => a.id - b.id);
  const ids = new Set(ordered.map((member) => member.id));
  const addresses = new Set(ordered.map((member) => member.address));
  invariant(ids.size === ordered.length, `ids are unique: ${describeEnsemble(ordered)}`);
  invariant(addresses.size === ordered.length, `addresses are unique: ${describeEnsemble(ordered)}`);
  invariant(
    ordered.every((member) => isServerId(member.id)),
    `ids are whole numbers from 0: ${describeEnsemble(ordered)}`,
  );
  return ordered;
}

/**
 * Whether ZooKeeper accepts this id. Its documentation names 1 to 255, but 0 and larger numbers are in use
 * and work. With `extendedTypesEnabled`, a server with an id above 254 does not start
 * (`EphemeralType.validateServerId`).
 */
export function isServerId(id: number): boolean {
  return Number.isSafeInteger(id) && id >= 0;
}

/** Number of servers in a majority of `size` voters. */
export function quorumOf(size: number): number {
  return Math.floor(size / 2) + 1;
}

/** Whether this many servers are too few for a quorum of one server list beside a quorum of another, with these sizes. */
export function fitsOneQuorum(servers: number, firstSize: number, secondSize: number): boolean {
  return servers < quorumOf(firstSize) + quorumOf(secondSize);
}

export function idOf(ensemble: Ensemble, address: Address): number | undefined {
  return ensemble.find((member) => member.address === address)?.id;
}

export function addressOf(ensemble: Ensemble, id: number): Address | undefined {
  return ensemble.find((member) => member.id === id)?.address;
}

/** Every address of these ensembles once, in the order of their first occurrence. */
export function addressesIn(...ensembles: readonly Ensemble[]): readonly Address[] {
  return [...new Set(ensembles.flat().map((member) => member.address))];
}

/** Whether both ensembles have the same ids and addresses. */
export function sameEnsemble(a: Ensemble, b: Ensemble): boolean {
  return (
    a.length === b.length &&
    a.every((member, index) => member.id === b[index]?.id && member.address === b[index]?.address)
  );
}

/** Addresses that are in both ensembles under different ids. */
export function renumbered(from: Ensemble, to: Ensemble): readonly Address[] {
  return from
    .filter((member) => {
      const id = idOf(to, member.address);
      return id !== undefined && id !== member.id;
    })
    .map((member) => member.address);
}

/** One line, as Exhibitor writes it: `1:10.10.0.149,2:10.10.0.158`. */
export function describeEnsemble(ensemble: Ensemble): string {
  return ensemble.map((member) => `${member.id}:${member.address}`).join(',');
}

/**
 * The observers before and after a plan that has none. Not beside the schema of a plan, which takes long to
 * build.
 */
export const noObservers: { readonly from: Ensemble; readonly to: Ensemble } = { from: [], to: [] };
