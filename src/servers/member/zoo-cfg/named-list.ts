// The servers of a list, with their addresses in plans.

import { canonicalHost, type NameServer } from '../../../clients/zookeeper/server-lines.js';
import { type Address, type Ensemble, ensembleOf, type Member } from '../../../model/ensemble.js';
import type { ListedGroups, ListedServer, ServerList, UnsupportedList } from './server-list.js';

export interface NamedServer extends ListedServer {
  readonly address: Address;
}

/** A list in the words of plans. */
export type NamedList =
  | {
      readonly kind: 'list';
      readonly servers: readonly NamedServer[];
      /** The voters. */
      readonly ensemble: Ensemble;
      readonly groups?: ListedGroups;
    }
  | UnsupportedList;

/** Whether a server with this address on its line accepts connections at all its addresses. */
export function isWildcard(host: string): boolean {
  return ['0.0.0.0', '::', ''].includes(canonicalHost(host));
}

/** `own`: the id of the server that has the list; null: unknown. */
export function namedList(list: ServerList, own: number | null, nameServer: NameServer): NamedList {
  if (list.kind === 'unsupported') return list;
  const servers: NamedServer[] = [];
  for (const server of list.servers) {
    const { id, line, addresses } = server;
    const unsupported = (reason: string): UnsupportedList => ({ kind: 'unsupported', reason, line });
    const address = nameServer(addresses, id === own);
    if (address === null)
      return unsupported(
        `server.${id} has a wildcard address, and ${own === null ? 'there is no myid' : `myid is ${own}`}. Only a server's own line can have one`,
      );
    const twin = servers.find((other) => other.address === address);
    if (twin !== undefined) return unsupported(`server.${twin.id} and server.${id} are both ${address}`);
    servers.push({ ...server, address });
  }
  const voters = servers.filter((server) => server.role === 'participant');
  const ensemble = ensembleOf(voters.map(({ id, address }) => ({ id, address })));
  return { ...list, servers, ensemble };
}

/** The observers of a list, in the order of their ids. */
export function observersOf(servers: readonly NamedServer[]): readonly Member[] {
  return servers.flatMap(({ id, address, role }) => (role === 'observer' ? [{ id, address }] : []));
}

/** A member as the server line on another member names it. */
export interface PeerLine {
  readonly address: Address;
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}
