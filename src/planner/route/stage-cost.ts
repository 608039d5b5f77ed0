// What a stage costs, and the least that the rest of a route can cost: how routes are compared.

import { count } from '../../model/bit-set.js';
import { quorumOf } from '../../model/ensemble.js';
import { everMembers, type Edge, type Position } from './edges.js';
import { largestEnsemble, vacant, type SearchSpace } from './search-space.js';

/**
 * Costs in the order of their importance. A smaller earlier one always wins:
 * - `stops`: stages that change ids. Each is a full stop, unless a proof allows it without one.
 * - `rebuilt`: hosts that are installed although they were members before. A requested rebuild does not
 *   count.
 * - `rounds`: stages that change the server list, because each of them changes every server and every agent.
 * - `exposure`: in each stage, members missing from the larger of the two ensembles, members that are down,
 *   and new members beyond the first, because they vote without data.
 * - `elections`: as the schedules of the stages predict them.
 * - `stages`
 */
export interface Costs {
  readonly stops: number;
  readonly rebuilt: number;
  readonly rounds: number;
  readonly exposure: number;
  readonly elections: number;
  readonly stages: number;
}

/** Costs as one number: 5, 6, 6, 9, 7 and 6 bits for the parts. */
export function weightOf(costs: Costs): number {
  return (
    costs.stages +
    costs.elections * 2 ** 6 +
    costs.exposure * 2 ** 13 +
    costs.rounds * 2 ** 22 +
    costs.rebuilt * 2 ** 28 +
    costs.stops * 2 ** 34
  );
}

export function costOf(
  space: SearchSpace,
  before: Position,
  { kind, leaving, joining }: Edge,
  elections: number,
): Costs {
  const isRebuild = kind === 'rebuild';
  const sizeAfter = before.size - count(leaving) + count(joining);
  const stillDown = space.down & before.members & ~before.used & ~leaving;
  return {
    stops: kind === 'renumber' ? 1 : 0,
    rebuilt: isRebuild ? 0 : count(joining & everMembers(space, before)),
    rounds: isRebuild ? 0 : 1,
    exposure:
      Math.max(0, space.fullSize - Math.min(before.size, sizeAfter)) +
      count(stillDown) +
      Math.max(0, count(joining) - 1),
    elections,
    stages: 1,
  };
}

/** With a new server list, each member restarts or leaves, also the leader. */
export function minElections({ kind }: Edge): number {
  return kind === 'rebuild' ? 0 : 1;
}

/**
 * The heuristic: no route from here to the target costs less. Null if there is none. A stage without
 * renumbering corrects one occupied slot, or fills or empties two. A host with a wrong id must leave and
 * return, unless a stage renumbers it.
 */
export function minCosts(space: SearchSpace, position: Position): Costs | null {
  const { slots, members, used } = position;
  const { allowRebuild, allowOutage, allowRenumber } = space.consents;
  let [differ, empty, extra, misplaced] = [0, 0, 0, 0];
  for (let slot = 0; slot < slots.length; slot++) {
    const [now, then] = [slots[slot] ?? vacant, space.target[slot] ?? vacant];
    if (now !== vacant && space.targetSlot[now] !== vacant && space.targetSlot[now] !== slot) misplaced++;
    if (now === then) continue;
    if (now === vacant) empty++;
    else if (then === vacant) extra++;
    else differ++;
  }
  const returning = count(space.wanted & ~members & everMembers(space, position));
  if (!allowRebuild && returning > 0) return null;
  const mustRenumber = misplaced > 0 && !allowRebuild;
  if (mustRenumber && !allowOutage && !allowRenumber) return null;
  const rounds = mustRenumber
    ? roundsWithRenumbering(space, position)
    : differ + Math.ceil((empty + extra) / 2);
  const stages = rounds + count(space.rebuilds & members & ~used);
  return {
    stops: mustRenumber ? 1 : 0,
    rebuilt: mustRenumber ? 0 : misplaced + returning,
    rounds,
    exposure: mustRenumber ? 0 : Math.floor(empty / 2) + minMissing(space, position, rounds),
    elections: rounds,
    stages,
  };
}

/** The next round has at least the members that are missing now, the last one those missing in the target. */
function minMissing({ fullSize, wanted }: SearchSpace, { size }: Position, rounds: number): number {
  const [now, then] = [Math.max(0, fullSize - size), Math.max(0, fullSize - count(wanted))];
  if (rounds === 0) return 0;
  return rounds === 1 ? Math.max(now, then) : now + then;
}

/**
 * Before a renumbering, a quorum of the target's members must have joined: one in each round, or two while
 * the ensemble can grow.
 */
function roundsWithRenumbering({ wanted }: SearchSpace, { members, size }: Position): number {
  const lacking = quorumOf(count(wanted)) - count(wanted & members);
  if (lacking <= 0) return 1;
  const room = Math.floor((largestEnsemble - size) / 2);
  return 1 + Math.max(Math.ceil(lacking / 2), lacking - room);
}
