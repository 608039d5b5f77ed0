// Which servers exchange votes and can follow each other while two server lists are in use (M.1 to M.5).

import { at } from '../../../model/invariant.js';
import { filterSet, has, lowest, membersOf, type ServerSet } from '../../../model/bit-set.js';
import type { ZooKeeperFamily } from '../../../model/family.js';
import { type ByList, noId, type Topology, type View } from '../topology.js';

/** What each server hears, knows and finds. An array has one entry for each server. */
export interface Hearing {
  readonly family: ZooKeeperFamily;
  readonly all: ServerSet;
  /** The servers whose votes it counts: their ids are in its list, and the two can exchange votes. */
  readonly hears: readonly ServerSet[];
  /** The servers that answer it when it starts while they follow a leader. */
  readonly reaches: readonly ServerSet[];
  /** The servers whose id is in its list, at any address. */
  readonly knows: readonly ServerSet[];
  /** The servers whose id has their own address in its list. */
  readonly finds: readonly ServerSet[];
  /** The id that it claims; `noId` if it has none. */
  readonly ids: readonly number[];
  /** How many servers claim a smaller id. */
  readonly idRanks: readonly number[];
  /** The quorum of its list. */
  readonly quorum: readonly number[];
  /** The size of its list. */
  readonly size: readonly number[];
}

const known = new WeakMap<Topology, Map<ServerSet, Hearing>>();

/** The hearing while the servers in `to` have the new server list, and all others the old one. */
export function hearingAt(topology: Topology, to: ServerSet): Hearing {
  const hearings = known.get(topology) ?? new Map<ServerSet, Hearing>();
  known.set(topology, hearings);
  const hearing = hearings.get(to) ?? computeHearing(topology, to);
  hearings.set(to, hearing);
  return hearing;
}

function computeHearing({ family, all, ids, views, addresses }: Topology, to: ServerSet): Hearing {
  const servers = addresses.map((_, server) => server);
  const listOf = (server: number): keyof ByList<unknown> => (has(to, server) ? 'to' : 'from');
  const viewOf = (server: number): View => views[listOf(server)];
  const claimed = servers.map((server) => at(ids[listOf(server)], server));
  const present = filterSet(all, (server) => claimed[server] !== noId);
  const mixed = (sets: ByList<ServerSet>): ServerSet => ((sets.from & ~to) | (sets.to & to)) & present;
  const row = ({ from, to: next }: ByList<readonly ServerSet[]>, server: number): ServerSet =>
    mixed({ from: at(from, server), to: at(next, server) });
  return {
    family,
    all,
    hears: servers.map((server) => row(viewOf(server).hears, server)),
    reaches: servers.map((server) => row(viewOf(server).reaches, server)),
    knows: servers.map((server) => mixed(viewOf(server).knows)),
    finds: servers.map((server) => mixed(viewOf(server).finds)),
    ids: claimed,
    idRanks: claimed.map((id) => claimed.filter((other) => other < id).length),
    quorum: servers.map((server) => viewOf(server).quorum),
    size: servers.map((server) => viewOf(server).size),
  };
}

/** The number of different ids. ZooKeeper counts ids, so two servers with one id are one vote. */
export function countIds({ ids }: Hearing, set: ServerSet): number {
  let seen = 0;
  let different = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) {
    const id = ids[lowest(rest)] ?? 0;
    if (id < 0 || id >= 32) return new Set(membersOf(set).map((server) => ids[server])).size;
    if ((seen & (1 << id)) === 0) different += 1;
    seen |= 1 << id;
  }
  return different;
}

/** Whether these servers are a quorum of the list that `server` has. */
export function isQuorumFor(hearing: Hearing, server: number, set: ServerSet): boolean {
  return countIds(hearing, set) >= at(hearing.quorum, server);
}

/**
 * The servers whose acknowledgements count for a leader: up to 3.4.14 all, later only members (M.5;
 * `Leader.processAck` at release-3.4.14 and release-3.8.0).
 */
export function countedBy(hearing: Hearing, leader: number): ServerSet {
  return hearing.family === '3.5.4' ? at(hearing.knows, leader) | (1 << leader) : hearing.all;
}

/** The same while a leader starts its epoch: up to 3.4.12 all, later only members (ZOOKEEPER-2959). */
export function countedAtStart(hearing: Hearing, leader: number): ServerSet {
  return hearing.family === '3.4.6' ? hearing.all : at(hearing.knows, leader) | (1 << leader);
}

/**
 * The votes that a server adopts: up to 3.4.12 all, later only those for ids of its list (M.2,
 * ZOOKEEPER-2988).
 */
export function adoptedBy(hearing: Hearing, server: number): ServerSet {
  return hearing.family === '3.4.6' ? hearing.all : at(hearing.knows, server);
}

/** Whether a server can join a leader (M.3). `group` has the leader and its followers. */
export function mayJoin(hearing: Hearing, server: number, leader: number, group: ServerSet): boolean {
  return canFollow(hearing, server, leader, at(hearing.hears, server) & group);
}

/**
 * Whether a server joins in any case. It starts while the group follows the leader, so only some servers
 * answer it (M.1).
 */
export function mustJoin(hearing: Hearing, server: number, leader: number, group: ServerSet): boolean {
  return canFollow(hearing, server, leader, at(hearing.reaches, server) & group);
}

function canFollow(hearing: Hearing, server: number, leader: number, heard: ServerSet): boolean {
  return has(heard, leader) && has(at(hearing.finds, server), leader) && isQuorumFor(hearing, server, heard);
}
