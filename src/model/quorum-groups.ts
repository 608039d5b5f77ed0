// Quorums of groups and weights, as `QuorumHierarchical` of ZooKeeper 3.4 to 3.9 counts them.

import { quorumOf } from './ensemble.js';

/** The lines `group.ID=ID:ID` and `weight.ID=NUMBER`. */
export interface QuorumGroups {
  /** The servers of each group. */
  readonly groups: ReadonlyMap<number, readonly number[]>;
  /** Of each server; by default 1. */
  readonly weights: ReadonlyMap<number, number>;
}

/** Sets of more servers are not compared. Plans have at most 9 members. */
const mostServers = 12;

/** Whether each voter is in exactly one group, as ZooKeeper requires. */
export function areComplete({ groups }: QuorumGroups, voters: readonly number[]): boolean {
  const grouped = [...groups.values()].flat();
  return (
    new Set(grouped).size === grouped.length &&
    grouped.length === voters.length &&
    voters.every((id) => grouped.includes(id))
  );
}

/** Whether the quorums are the sets of more than half of the voters. False if there are too many voters. */
export function isMajority(rules: QuorumGroups, voters: readonly number[]): boolean {
  if (voters.length > mostServers) return false;
  for (let set = 0; set < 1 << voters.length; set += 1) {
    const members = voters.filter((_, index) => ((set >> index) & 1) === 1);
    if (isQuorumOf(rules, members) !== members.length >= quorumOf(voters.length)) return false;
  }
  return true;
}

/**
 * More than half of the groups must have more than half of their weight. Groups without weight do not count.
 */
export function isQuorumOf({ groups, weights }: QuorumGroups, members: readonly number[]): boolean {
  const weightOf = (ids: readonly number[]): number =>
    ids.reduce((sum, id) => sum + (weights.get(id) ?? 1), 0);
  const counted = [...groups.values()].filter((ids) => weightOf(ids) > 0);
  const won = counted.filter(
    (ids) => 2 * weightOf(ids.filter((id) => members.includes(id))) > weightOf(ids),
  ).length;
  return 2 * won > counted.length;
}

/**
 * How many of these servers can fail, in any combination, before the others are no quorum. 0 if there are too
 * many servers.
 */
export function toleranceOf(rules: QuorumGroups, serving: readonly number[]): number {
  if (serving.length > mostServers) return 0;
  let least = serving.length;
  for (let set = 0; set < 1 << serving.length; set += 1) {
    const others = serving.filter((_, index) => ((set >> index) & 1) === 0);
    if (!isQuorumOf(rules, others)) least = Math.min(least, serving.length - others.length);
  }
  return Math.max(0, least - 1);
}
