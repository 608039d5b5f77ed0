// Stand-in for a host with a ZooKeeper server: its disk, its process, and whether it starts at boot.

import { type Address, describeEnsemble, type Ensemble, type Member } from '../../model/ensemble.js';
import { invariant } from '../../model/invariant.js';

/** A server process, with the list that it read at its start or received later. Times in ms since the epoch. */
export interface SimulatedProcess {
  readonly startedAt: number;
  readonly version: string | null;
  list: Ensemble;
  readonly observers: readonly Member[];
  /** All servers on the list that it read at its start. With Kerberos it accepts no others. */
  readonly accepted: readonly Address[];
  readonly serverId: number | null;
  /**
   * `java`: accepts no connection yet. `apart`: runs, but does not vote: it copies the leader's data, or was dropped by
   * the others. `in`: votes, follows or leads.
   */
  phase: 'java' | 'apart' | 'in';
  /** Whether it has copied the data of a leader without a vote: its list does not contain it. */
  observes: boolean;
  /** Since when it reports that it leads or follows. */
  seenFrom: number;
  /** Its ports are open, but it does not respond. */
  hangs: boolean;
  /** Whether a script has changed `zoo.cfg` or `myid` since this process read them. */
  isOutdated: boolean;
  /** Digest mismatches that it counted while it read its own log at the start. */
  mismatches: number;
}

export interface SimulatedServer {
  readonly address: Address;
  list: Ensemble | null;
  /** The observers in the same file. */
  observers: readonly Member[];
  /** Version of a list that the ensemble manages itself. Null when the list is in `zoo.cfg`. */
  listVersion: number | null;
  serverId: number | null;
  /** Whether `myid` has the mark of a removed server. ZooKeeper does not start with it. */
  isBlocked: boolean;
  stamp: string | null;
  /** The version that an upgrade installed. Null: that of all servers. */
  version: string | null;
  /** Completeness of the data on the disk. The engine cannot see it. */
  data: 'complete' | 'old' | 'none';
  /** Acknowledged writes on the disk, while the data is not complete. */
  writes: number;
  /** Whether a ZooKeeper has written files since the disk was last empty. */
  hasFiles: boolean;
  /**
   * Whether the data differs from the writes. It then counts a digest mismatch with each write until its disk is
   * emptied.
   */
  diverged: boolean;
  /** Whether its `currentEpoch` is empty. A running server does not notice that, and none starts with it. */
  hasHiddenDefect: boolean;
  /** How many of the next readings for the checks time out. */
  lostReadings: number;
  enabled: boolean;
  /** Whether it can reach no other server, as with wrong TLS settings or a firewall. */
  isolated: boolean;
  /** How often its process was ended, or confirmed to be down. */
  halts: number;
  process: SimulatedProcess | null;
  /** The seed beside a member. Its copy is complete from `completeAt` on. */
  second: { readonly stamp: string; readonly completeAt: number } | null;
}

export function bareServer(address: Address): SimulatedServer {
  return {
    address,
    list: null,
    observers: [],
    listVersion: null,
    serverId: null,
    isBlocked: false,
    stamp: null,
    version: null,
    data: 'none',
    writes: 0,
    hasFiles: false,
    diverged: false,
    hasHiddenDefect: false,
    lostReadings: 0,
    enabled: false,
    isolated: false,
    halts: 0,
    process: null,
    second: null,
  };
}

/** A member that has run for a while. */
export function oldMember(address: Address, id: number, list: Ensemble): SimulatedServer {
  return {
    ...bareServer(address),
    list,
    serverId: id,
    data: 'complete',
    hasFiles: true,
    enabled: true,
  };
}

/** A process that starts with the content of the host's disk. */
export function processOf(server: SimulatedServer, startedAt: number): SimulatedProcess {
  const { list, observers, serverId, version } = server;
  const begins = { phase: 'java', observes: false, seenFrom: Infinity, hangs: false, mismatches: 0 } as const;
  const accepted = [...(list ?? []), ...observers].map(({ address }) => address);
  return {
    startedAt,
    version,
    list: list ?? [],
    observers,
    accepted,
    serverId,
    isOutdated: false,
    ...begins,
  };
}

/** Whether a server is an observer that no list contains. */
export function isSeed({ list, serverId }: Pick<SimulatedServer, 'list' | 'serverId'>): boolean {
  return list !== null && serverId !== null && !list.some((member) => member.id === serverId);
}

/** The list in effect for a host: what its process read, otherwise what a process would read. Empty text for none. */
export function listInUse({ process, list }: SimulatedServer): string {
  return describeList(process?.list ?? list);
}

/** A list as comparable text. Empty for none. */
export function describeList(list: Ensemble | null): string {
  return list === null ? '' : describeEnsemble(list);
}

export type Servers = ReadonlyMap<Address, SimulatedServer>;

/** The server at an address. Throws `InvariantError` when there is none. */
export function serverAt(servers: Servers, address: Address): SimulatedServer {
  const server = servers.get(address);
  invariant(server !== undefined, `${address} is one of the ${servers.size} hosts`);
  return server;
}
