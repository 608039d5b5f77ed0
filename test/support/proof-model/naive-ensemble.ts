// The rules of hearing, joining and election from docs/internals/proof-model.md, without bits, tables or shortcuts.

import { addressOf, idOf, quorumOf, type Address, type Ensemble } from '../../../src/model/ensemble.js';
import type { ZooKeeperFamily } from '../../../src/model/family.js';

export type Servers = readonly Address[];

/** The lists of the servers, and the version. */
export interface Lists {
  readonly family: ZooKeeperFamily;
  readonly listOf: (server: Address) => Ensemble;
}

/** A possible result of an election. */
export interface Outcome {
  readonly leader: Address;
  /** The servers that voted or acknowledged the epoch. None of them had better data. */
  readonly voters: Servers;
  readonly group: Servers;
}

/** Sorted, without duplicates. */
export function serversOf(servers: Iterable<Address>): Servers {
  return [...new Set(servers)].sort();
}

export function without(servers: Servers, away: Servers): Servers {
  return servers.filter((one) => !away.includes(one));
}

export function same(a: Servers, b: Servers): boolean {
  return a.length === b.length && a.every((one) => b.includes(one));
}

/** All subsets, including the empty one. */
export function subsetsOf(servers: Servers): readonly Servers[] {
  const [first, ...rest] = servers;
  if (first === undefined) return [[]];
  const subsets = subsetsOf(rest);
  return [...subsets, ...subsets.map((subset) => serversOf([first, ...subset]))];
}

export function claimedId({ listOf }: Lists, server: Address): number | undefined {
  return idOf(listOf(server), server);
}

/** ZooKeeper counts ids, not machines. */
export function idsAmong(lists: Lists, servers: Servers): number {
  return new Set(servers.map((one) => claimedId(lists, one))).size;
}

export function quorumFor({ listOf }: Lists, server: Address): number {
  return quorumOf(listOf(server).length);
}

export function knows(lists: Lists, server: Address, other: Address): boolean {
  const id = claimedId(lists, other);
  return id !== undefined && addressOf(lists.listOf(server), id) !== undefined;
}

export function finds(lists: Lists, server: Address, other: Address): boolean {
  const id = claimedId(lists, other);
  return id !== undefined && addressOf(lists.listOf(server), id) === other;
}

function canExchangeVotes(lists: Lists, one: Address, two: Address): boolean {
  const [first, second] = [claimedId(lists, one), claimedId(lists, two)];
  if (first === undefined || second === undefined || first === second) return false;
  const [a, b] = first > second ? [one, two] : [two, one];
  const [listA, listB] = [lists.listOf(a), lists.listOf(b)];
  if (listA.length === 1 || listB.length === 1) return false;
  const label = idOf(listA, b);
  const highest = claimedId(lists, a);
  const lasts = label !== undefined && highest !== undefined && label < highest;
  return lasts || (lists.family === '3.5.4' && idOf(listB, a) !== undefined);
}

export function hears(lists: Lists, server: Address, other: Address): boolean {
  return canExchangeVotes(lists, server, other) && knows(lists, server, other);
}

/** Like `hears`, if the other server does not call: it answers only calls of this one. */
export function reaches(lists: Lists, server: Address, other: Address): boolean {
  const label = idOf(lists.listOf(server), other);
  const [own, theirs] = [claimedId(lists, server), claimedId(lists, other)];
  if (!hears(lists, server, other) || label === undefined || own === undefined || theirs === undefined)
    return false;
  if (own > theirs) return label < own;
  return lists.family === '3.5.4' || addressOf(lists.listOf(other), own) === server;
}

/** Whether a server can join a leader with this group. */
export function mayJoin(
  lists: Lists,
  server: Address,
  leader: Address,
  group: Servers,
  answered: typeof hears = hears,
): boolean {
  const heard = group.filter((other) => answered(lists, server, other));
  return (
    finds(lists, server, leader) &&
    heard.includes(leader) &&
    idsAmong(lists, heard) >= quorumFor(lists, server)
  );
}

/** Whether this group is a quorum for the leader. */
export function isQuorum(lists: Lists, leader: Address, group: Servers, counts: 'all' | 'known'): boolean {
  const counted = group.filter((one) => counts === 'all' || one === leader || knows(lists, leader, one));
  return group.includes(leader) && idsAmong(lists, counted) >= quorumFor(lists, leader);
}

/** All possible results of an election among `looking`. `blank`: servers without data. */
export function outcomesOf(lists: Lists, looking: Servers, blank: Servers): readonly Outcome[] {
  return looking
    .filter((leader) => claimedId(lists, leader) !== undefined)
    .flatMap((leader) =>
      subsetsOf(without(looking, [leader])).flatMap((others) =>
        outcomesWith(lists, leader, serversOf([leader, ...others]), looking),
      ),
    )
    .filter(({ leader, voters }) => !blank.includes(leader) || voters.every((one) => blank.includes(one)));
}

function outcomesWith(lists: Lists, leader: Address, voters: Servers, looking: Servers): readonly Outcome[] {
  if (lists.listOf(leader).length === 1)
    return voters.length === 1 ? [{ leader, voters, group: [leader] }] : [];
  if (!same(votersFor(lists, leader, voters), voters)) return [];
  const seesQuorum = (server: Address, among = voters): boolean => {
    const seen = among.filter((other) => other === server || hears(lists, server, other));
    return idsAmong(lists, seen) >= quorumFor(lists, server);
  };
  if (!seesQuorum(leader)) return [];
  const group = voters.filter(
    (server) => server === leader || (finds(lists, server, leader) && seesQuorum(server)),
  );
  const knowing = (server: Address): Servers => voters.filter((other) => knows(lists, other, server));
  const uncertain = without(group, [leader]).filter((server) => !seesQuorum(server, knowing(server)));
  return subsetsOf(uncertain).flatMap((outside) =>
    helped(lists, { leader, voters, group: without(group, outside) }, looking),
  );
}

/** The voters that the vote for the leader reaches, over others that adopt it. */
function votersFor(lists: Lists, leader: Address, voters: Servers): Servers {
  let reached: Servers = [leader];
  for (;;) {
    const next = voters.filter(
      (server) =>
        reached.includes(server) ||
        ((lists.family === '3.4.6' || knows(lists, server, leader)) &&
          reached.some((voter) => hears(lists, server, voter))),
    );
    if (same(next, reached)) return reached;
    reached = next;
  }
}

/** While the group is no quorum, servers that can join help it, in any order. */
function helped(lists: Lists, outcome: Outcome, looking: Servers): readonly Outcome[] {
  const { leader, voters, group } = outcome;
  if (isQuorum(lists, leader, group, lists.family === '3.4.6' ? 'all' : 'known')) return [outcome];
  return without(looking, group)
    .filter((server) => mayJoin(lists, server, leader, group))
    .flatMap((server) =>
      helped(
        lists,
        { leader, voters: serversOf([...voters, server]), group: serversOf([...group, server]) },
        looking,
      ),
    );
}
