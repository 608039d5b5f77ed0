// All elections that some servers can hold, whichever of them are slow or silent (M.2, M.3, M.5, M.10).

import { count, filterSet, growSet, has, membersOf, type ServerSet } from '../../../model/bit-set.js';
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
      for (const option of electedBy(hearing, leader, others | (1 << leader), looking))
        if (!found.some((earlier) => leadsTo(hearing, earlier, option))) found.push(option);
    }
    options.push(...found);
  }
  return options;
}

/** The results if exactly these voters take part and all vote for `leader`, smaller groups first. */
function electedBy(
  hearing: Hearing,
  leader: number,
  voters: ServerSet,
  looking: ServerSet,
): readonly ElectionOption[] {
  const bit = 1 << leader;
  if (hearing.size[leader] === 1) return voters === bit ? [{ leader, voters: bit, group: bit }] : [];
  if (!isHeardByAll(hearing, leader, voters) || !seesQuorum(hearing, leader, voters)) return [];
  const possible = filterSet(
    voters & ~bit,
    (server) => has(at(hearing.finds, server), leader) && seesQuorum(hearing, server, voters),
  );
  // A server can miss the vote of one that does not know its id (M.10).
  const certain = filterSet(possible, (server) => {
    const knowing = filterSet(voters, (other) => has(at(hearing.knows, other), server));
    return seesQuorum(hearing, server, knowing);
  });
  return subsetsBySize(possible & ~certain).flatMap(
    (further) => withHelpers(hearing, { leader, voters, group: bit | certain | further }, looking) ?? [],
  );
}

/** Whether a server hears, with itself, a quorum of its list among `voters`. */
function seesQuorum(hearing: Hearing, server: number, voters: ServerSet): boolean {
  return isQuorumFor(hearing, server, (at(hearing.hears, server) & voters) | (1 << server));
}

/** Until the leader starts its epoch, servers that can join help it to reach its quorum. Null if they are too few. */
function withHelpers(hearing: Hearing, elected: ElectionOption, looking: ServerSet): ElectionOption | null {
  const { leader, voters } = elected;
  const counted = countedAtStart(hearing, leader);
  let { group } = elected;
  for (const server of membersOf(looking & ~group)) {
    if (isQuorumFor(hearing, leader, group & counted)) break;
    if (mayJoin(hearing, server, leader, group)) group |= 1 << server;
  }
  return isQuorumFor(hearing, leader, group & counted) ? { leader, voters: voters | group, group } : null;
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
