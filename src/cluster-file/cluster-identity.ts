// What tells one cluster from another. A name is only a label: staging and production can both be called `zk`.

import { createHash } from 'node:crypto';
import * as z from 'zod';
import type { Address } from '../model/ensemble.js';
import type { HostAccess } from './cluster-keys.js';

/** Where a ZooKeeper server is, as seen from this machine. */
export const serverPlaceSchema = z
  .object({
    address: z.string(),
    /** Null: the cluster file leaves the port to the members, which were not asked. */
    clientPort: z.number().nullable(),
    /** The settings that decide which machine has the address. Two private networks can both have 10.0.0.1. */
    route: z.string(),
  })
  .readonly();

export type ServerPlace = z.infer<typeof serverPlaceSchema>;

/**
 * The place of a server. The SSH user and `sudo` are no part of it: another account reaches the same machine.
 *
 * @param standIn the address to connect to, if it is another one
 */
export function serverPlace(
  { transport, ssh }: HostAccess,
  address: Address,
  clientPort: number | null,
  standIn?: string,
): ServerPlace {
  return { address, clientPort, route: JSON.stringify([transport, ssh?.configFile, ssh?.port, standIn]) };
}

/**
 * Whether two lists of servers are one ensemble: they share at least half of the longer list. A change replaces one
 * member at a time. One shared server is too little, because the address of a lost host can return in another cluster.
 */
export function isOneEnsemble(first: readonly ServerPlace[], second: readonly ServerPlace[]): boolean {
  const shared = first.filter((server) => second.some((other) => isSameServer(server, other))).length;
  return shared > 0 && 2 * shared >= Math.max(first.length, second.length);
}

/** Hexadecimal digits that differ between ensembles, whatever the order of their servers. */
export function digestOfPlaces(places: readonly ServerPlace[]): string {
  const lines = places.map((place) => JSON.stringify(place)).toSorted();
  return createHash('sha256').update(lines.join('\n')).digest('hex');
}

function isSameServer(first: ServerPlace, second: ServerPlace): boolean {
  const ports = [first.clientPort, second.clientPort];
  return (
    first.address === second.address &&
    first.route === second.route &&
    (ports.includes(null) || first.clientPort === second.clientPort)
  );
}
