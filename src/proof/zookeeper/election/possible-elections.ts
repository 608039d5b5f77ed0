// All elections that some servers can hold, whichever of them are slow or silent (M.2, M.3, M.5).

import { count, growSet, has, membersOf, type ServerSet } from '../../../model/bit-set.js';
import { at } from '../../../model/invariant.js';
import { noId } from '../topology.js';
import { adoptedBy, countedAtStart, isQuorumFor, mayJoin, type Hearing } from './hearing.js';

/** A possible result. The group has synced with the leader and is a quorum of its list. */
export interface ElectionOption {
  readonly leader: number;
  /** The servers that voted for the leader or acknowledged its epoch. None of them had better data. */
  readonly voters: ServerSet;
  readonly group: ServerSet;
}

/**
 * The results that matter. Each other result is reached from one of these when more servers join. Any server
 * can win here, because the callers compare the data.
 */
export function electionOptions(hearing: Hearing, looking: ServerSet): ElectionOption[] {
  const options: ElectionOption[] = [];
  for (const leader of membersOf(looking)) {
    if (hearing.ids[leader] === noId) continue;
    const found: ElectionOption[] = [];
    for (const others of subsetsBySize(looking & ~(1 << leader))) {
      const option = electedBy(hearing, leader, others | (1 << leader), looking);
      if (option !== null && !found.some((earlier) => leadsTo(hearing, earlier, option))) found.push(option);
    }
    options.push(...found);
  }
  return options;
}

/** The result if exactly these voters take part and all vote for `leader`. Null if it cannot lead. */
function electedBy(
  hearing: Hearing,
  leader: number,
  voters: ServerSet,
  looking: ServerSet,
): ElectionOption | null {
  const bit = 1 << leader;
  if (hearing.size[leader] === 1) return voters === bit ? { leader, voters: bit, group: bit } : null;
  if (!isHeardByAll(hearing, leader, voters)) return null;
  if (!isQuorumFor(hearing, leader, (at(hearing.hears, leader) & voters) | bit)) return null;
  let group = bit;
  for (const server of membersOf(voters & ~bit)) {
    const seesQuorum = isQuorumFor(hearing, server, (at(hearing.hears, server) & voters) | (1 << server));
    if (seesQuorum && has(at(hearing.finds, server), leader)) group |= 1 << server;
  }
  // Until the leader starts its epoch, other servers that can join help it to reach its quorum.
  let helpers = 0;
  const counted = countedAtStart(hearing, leader);
  for (const server of membersOf(looking & ~group)) {
    if (isQuorumFor(hearing, leader, (group | helpers) & counted)) break;
    if (mayJoin(hearing, server, leader, group | helpers)) helpers |= 1 << server;
  }
  group |= helpers;
  return isQuorumFor(hearing, leader, group & counted) ? { leader, voters: voters | helpers, group } : null;
}

/**
 * Whether the vote for `leader` reaches all voters, from one to the next, and each of them adopts it (M.2).
 */
function isHeardByAll(hearing: Hearing, leader: number, voters: ServerSet): boolean {
  const adopts = (server: number, reached: ServerSet): boolean =>
    (at(hearing.hears, server) & reached) !== 0 && has(adoptedBy(hearing, server), leader);
  return growSet(1 << leader, voters, adopts) === voters;
}

/**
 * Whether `earlier` leads to all that `later` leads to: with no more voters, and the rest of the group can
 * join.
 */
function leadsTo(hearing: Hearing, earlier: ElectionOption, later: ElectionOption): boolean {
  if ((earlier.voters & ~later.voters) !== 0 || (earlier.group & ~later.group) !== 0) return false;
  const joins = (server: number, group: ServerSet): boolean => mayJoin(hearing, server, later.leader, group);
  return growSet(earlier.group, later.group, joins) === later.group;
}

/** Smaller subsets first. */
function subsetsBySize(set: ServerSet): readonly ServerSet[] {
  const subsets: ServerSet[] = [0];
  for (let subset = set & -set; subset !== 0; subset = (subset - set) & set) subsets.push(subset);
  return subsets.sort((a, b) => count(a) - count(b) || a - b);
}
