// Leaders that copy their data to followers, but never serve (M.8 in docs/internals/joining-rules.md).

import { growSet, has, membersOf, type ServerSet } from '../../../model/bit-set.js';
import type { ZooKeeperFamily } from '../../../model/family.js';
import { mayJoin, type Hearing } from './hearing.js';
import type { ElectionOption } from './possible-elections.js';

export interface FalseStart {
  readonly leader: number;
  /** The voters, and the servers that can join them. */
  readonly participants: ServerSet;
  /** The blank server that gets the leader's data. */
  readonly synced: number;
}

/** ZOOKEEPER-4685 came with the repair of ZOOKEEPER-3911, after the last release of 3.4. */
export function hasFalseStarts(family: ZooKeeperFamily): boolean {
  return family === '3.5.4';
}

/**
 * One false start for each blank server that can get data in one of these elections. A blank leader has
 * none, because it sends no proposal that a follower could acknowledge too early.
 */
export function possibleFalseStarts(
  hearing: Hearing,
  elections: readonly ElectionOption[],
  looking: ServerSet,
  blank: ServerSet,
): readonly FalseStart[] {
  const found: FalseStart[] = [];
  let rest = blank;
  for (const { leader, voters, group } of elections) {
    if (has(blank, leader)) continue;
    const following = growSet(group, looking, (server, joined) => mayJoin(hearing, server, leader, joined));
    for (const synced of membersOf(following & rest))
      found.push({ leader, participants: voters | following, synced });
    rest &= ~following;
  }
  return found;
}
