// The predicted election: all running servers take part, and nothing fails (M.2, M.3, M.5).

import { filterSet, has, growSet, lowest, membersOf, type ServerSet } from '../../../model/bit-set.js';
import { at } from '../../../model/invariant.js';
import type { ByList, Topology } from '../topology.js';
import {
  adoptedBy,
  countedAtStart,
  countIds,
  hearingAt,
  isQuorumFor,
  mayJoin,
  mustJoin,
  type Hearing,
} from './hearing.js';

/** The running servers, their server lists and their data. */
export interface Voters {
  /** Running servers with the old and with the new list. */
  readonly holders: ByList<ServerSet>;
  /** Servers with every acknowledged write. */
  readonly current: ServerSet;
  /** Servers with any data. */
  readonly filled: ServerSet;
}

/** A leader, and the servers that serve with it, itself included. */
export interface Service {
  /** -1 if no server serves. */
  readonly leader: number;
  readonly serving: ServerSet;
}

export const noService: Service = { leader: -1, serving: 0 };

export interface Election extends Service {
  /** More than one if the first winner cannot be followed. */
  readonly rounds: number;
  /** The winners that no quorum follows. They wait for `initLimit` (M.11). */
  readonly stalled: ServerSet;
}

/**
 * The predicted result. Votes rank by data, then by id, and each server adopts the best vote that it hears. A
 * server that sees a quorum of its list behind its vote follows that leader, if its list has the leader's
 * address.
 *
 * A winner without a quorum waits for it until `initLimit`, with the servers that reached it. Meanwhile the
 * others hold another round (measured on 3.8.0). If that fails too, the prediction is that no server serves.
 */
export function elect(topology: Topology, voters: Voters): Election {
  const hearing = hearingOf(topology, voters);
  const running = runningOf(voters);
  const alone = membersOf(running).find((server) => hearing.size[server] === 1);
  if (alone !== undefined) return { leader: alone, serving: 1 << alone, rounds: 1, stalled: 0 };
  let looking = running;
  let stalled = 0;
  for (let rounds = 1; ; rounds += 1) {
    const round = holdRound(hearing, voters, looking);
    if (round.leader >= 0) return { ...join(topology, voters, round), rounds, stalled };
    if (round.waiting === 0) return { ...noService, rounds, stalled };
    looking &= ~round.waiting;
    stalled |= filterSet(round.waiting, (server) => round.votes[server] === server);
  }
}

/** One round. `waiting` has the servers of a winner without a quorum. */
function holdRound(
  hearing: Hearing,
  voters: Voters,
  looking: ServerSet,
): Service & { readonly waiting: ServerSet; readonly votes: readonly number[] } {
  const votes = settledVotes(hearing, voters, looking);
  let waiting = 0;
  for (const leader of membersOf(looking).filter((server) => votes[server] === server)) {
    const backers = filterSet(looking, (server) => votes[server] === leader);
    const decides = (server: number): boolean =>
      isQuorumFor(hearing, server, (at(hearing.hears, server) & backers) | (1 << server));
    if (!decides(leader)) continue;
    const serving = filterSet(
      backers,
      (server) => server === leader || (has(at(hearing.finds, server), leader) && decides(server)),
    );
    if (isQuorumFor(hearing, leader, serving & countedAtStart(hearing, leader)))
      return { leader, serving, waiting: 0, votes };
    waiting |= serving;
  }
  return { ...noService, waiting, votes };
}

/** The vote of each server after all have exchanged votes. */
function settledVotes(hearing: Hearing, voters: Voters, looking: ServerSet): readonly number[] {
  const votes = hearing.ids.map((_, server) => server);
  const ranks = hearing.idRanks.map((idRank, server) => {
    const data = has(voters.current, server) ? 2 : has(voters.filled, server) ? 1 : 0;
    return data * 32 + idRank;
  });
  for (let changed = true; changed;) {
    changed = false;
    for (const server of membersOf(looking)) {
      const adopted = adoptedBy(hearing, server);
      let best = at(votes, server);
      for (let rest = at(hearing.hears, server) & looking; rest !== 0; rest &= rest - 1) {
        const vote = at(votes, lowest(rest));
        if (vote !== best && has(adopted, vote) && at(ranks, vote) > at(ranks, best)) best = vote;
      }
      if (best === votes[server]) continue;
      votes[server] = best;
      changed = true;
    }
  }
  return votes;
}

/** Adds all servers that can join the leader (M.3). Servers in `arrived` start while the others follow it. */
export function join(topology: Topology, voters: Voters, service: Service, arrived: ServerSet = 0): Service {
  const { leader, serving } = service;
  const joins = (server: number, group: ServerSet): boolean =>
    canJoin(topology, voters, server, leader, group, arrived);
  return { leader, serving: growSet(serving, runningOf(voters), joins) };
}

/** Whether `server` can join the leader of `group` (M.3). */
export function canJoin(
  topology: Topology,
  voters: Voters,
  server: number,
  leader: number,
  group: ServerSet,
  arrived: ServerSet = 0,
): boolean {
  const joins = has(arrived, server) ? mustJoin : mayJoin;
  return joins(hearingOf(topology, voters), server, leader, group & runningOf(voters));
}

/** Whether these followers are enough for the leader to stay (M.5). */
export function keepsLeading(topology: Topology, voters: Voters, { leader, serving }: Service): boolean {
  const hearing = hearingOf(topology, voters);
  const members = at(hearing.knows, leader) & runningOf(voters);
  return isQuorumFor(hearing, leader, hearing.family === '3.5.4' ? serving & members : serving);
}

/** How many members of the leader's list serve in addition to its quorum. Negative if too few do. */
export function spareFollowers(topology: Topology, voters: Voters, { leader, serving }: Service): number {
  const hearing = hearingOf(topology, voters);
  const members = serving & runningOf(voters) & at(hearing.knows, leader);
  return countIds(hearing, members) - at(hearing.quorum, leader);
}

/** Whether `server` hears a quorum of its list, itself included, in `group`. */
export function seesQuorum(topology: Topology, voters: Voters, server: number, group: ServerSet): boolean {
  const hearing = hearingOf(topology, voters);
  const heard = at(hearing.hears, server) & group & runningOf(voters);
  return isQuorumFor(hearing, server, heard | (1 << server));
}

/** Whether the list of `server` has the leader's address under the leader's id. */
export function findsLeader(topology: Topology, voters: Voters, server: number, leader: number): boolean {
  return has(at(hearingOf(topology, voters).finds, server) & runningOf(voters), leader);
}

function hearingOf(topology: Topology, { holders }: Voters): Hearing {
  return hearingAt(topology, holders.to);
}

function runningOf({ holders }: Voters): ServerSet {
  return holders.from | holders.to;
}
