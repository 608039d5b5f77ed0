// Who leads after each stage of a route, and how many elections that takes.

import { has } from '../../model/bit-set.js';
import type { Address } from '../../model/ensemble.js';
import type { Edge, Position } from './edges.js';
import { hostNames, vacant, type SearchSpace } from './search-space.js';

/** The leader, and the unavailable members, at the start of a stage. */
export interface StageStart {
  readonly leader: Address | null;
  readonly down: readonly Address[];
  /** Members of `down` whose machines are permanently lost. */
  readonly gone: readonly Address[];
}

/** Number of elections in a stage, and the leader after it, if nothing fails. */
export interface StageElections {
  readonly elections: number;
  readonly leader: Address | null;
}

export function startAt(space: SearchSpace, { leader, used }: Position): StageStart {
  return {
    leader: space.addresses[leader] ?? null,
    down: hostNames(space, space.down & ~used),
    gone: hostNames(space, space.gone & ~used),
  };
}

/**
 * Remembers the elections of each kind of stage: which ids stay, leave and join, who leads, and who is down.
 * Most stages of a search differ from an earlier one only in their addresses. The result has the leader as an
 * index, or `vacant`.
 */
export function rememberElections(
  space: SearchSpace,
  electionsIn: (position: Position, edge: Edge) => StageElections,
): (position: Position, edge: Edge) => { readonly elections: number; readonly leader: number } {
  const known = new Map<string, { readonly elections: number; readonly leaderSlot: number }>();
  return (position, edge) => {
    const key = kindOfStage(space, position, edge);
    let found = known.get(key);
    if (found === undefined) {
      const { elections, leader } = electionsIn(position, edge);
      const leaderSlot = edge.slots.findIndex((host) => leader !== null && space.addresses[host] === leader);
      found = { elections, leaderSlot };
      known.set(key, found);
    }
    return { elections: found.elections, leader: edge.slots[found.leaderSlot] ?? vacant };
  };
}

/** One character for each slot. */
function kindOfStage({ down, gone }: SearchSpace, { slots, used, leader }: Position, edge: Edge): string {
  const codes = slots.map((host, slot) => {
    const joins = has(edge.joining, edge.slots[slot] ?? vacant);
    if (host === vacant) return joins ? 1 : 0;
    const isDown = has(down & ~used, host);
    const flags = [joins, host === leader, isDown, isDown && has(gone, host)];
    return flags.reduce((code, flag) => 2 * code + Number(flag), edge.slots.indexOf(host) + 3);
  });
  return String.fromCharCode(...codes);
}
