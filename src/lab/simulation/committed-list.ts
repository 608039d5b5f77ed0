// Stand-in for a server list that the ensemble manages itself (reconfiguration). It has one list for all servers.

import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  quorumOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { isSeed, serverAt, type Servers, type SimulatedServer } from './server.js';

/**
 * The service of all servers in phase `in` under this list. `voters` can lead: the members of the list, by ascending id.
 * Both are empty without a quorum.
 */
export function serviceUnder(
  list: Ensemble,
  servers: Servers,
): { readonly serving: readonly Address[]; readonly voters: readonly Address[] } {
  const serving = [...servers.values()]
    .filter((server) => server.process?.phase === 'in')
    .map((server) => server.address);
  const voters = votersAmong(list, serving);
  return voters.length < quorumOf(list.length) ? { serving: [], voters: [] } : { serving, voters };
}

/** Why a change from `from` to `to` is refused, or null. `answering`: the followers that respond. */
export function refusalOf(
  committed: Ensemble,
  from: Ensemble,
  to: Ensemble,
  answering: readonly Address[],
): string | null {
  if (!sameEnsemble(committed, from)) return `the list is ${describeEnsemble(committed)}`;
  const without = [from, to].find((list) => votersAmong(list, answering).length < quorumOf(list.length));
  return without === undefined ? null : `no quorum of ${describeEnsemble(without)}`;
}

/** The members of a list among these addresses, by ascending id. */
export function votersAmong(list: Ensemble, addresses: readonly Address[]): readonly Address[] {
  return list.map((member) => member.address).filter((address) => addresses.includes(address));
}

/**
 * Whether the serving members refuse a server that starts, with Kerberos. Each accepts the hosts on the list that it started with. One with
 * a higher id must call back, which it can only if the present list has the server.
 */
export function refuses(
  { quorumKerberos, servers }: { readonly quorumKerberos?: boolean | undefined; readonly servers: Servers },
  { committed, serving }: { readonly committed: Ensemble | null; readonly serving: readonly Address[] },
  { address, process }: SimulatedServer,
): boolean {
  if (quorumKerberos !== true || committed === null || process === null || process.phase === 'in')
    return false;
  const isLate = committed.some(({ id }) => id > (process.serverId ?? 0));
  const isListed = idOf(committed, address) !== undefined;
  return (
    (isLate && !isListed) ||
    serving.some((member) => serverAt(servers, member).process?.accepted.includes(address) === false)
  );
}

/** The server receives the list, applies it and stores it on its disk. */
export function learn(server: SimulatedServer, list: Ensemble, version: number): void {
  server.list = list;
  server.listVersion = version;
  if (server.process !== null) server.process.list = list;
}

/**
 * Whether a starting server is in its own list. If not, it exits: 'My id … not in the peer list' (3.8.0). The file of a seed has a
 * line for the seed, which `list` leaves out.
 */
export function isInOwnList(server: SimulatedServer): boolean {
  const { list, listVersion, address } = server;
  return list !== null && (idOf(list, address) !== undefined || (listVersion === null && isSeed(server)));
}

/** A list version as servers write it: the zxid of a change in the first epoch. */
export function versionText(version: number): string {
  return `0x1${version.toString(16).padStart(8, '0')}`;
}
