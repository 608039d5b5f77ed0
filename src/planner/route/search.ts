// The cheapest sequence of stages from one ensemble to another.

import { count, type ServerSet } from '../../model/bit-set.js';
import type { Address, Ensemble } from '../../model/ensemble.js';
import type { StageKind } from '../plan.js';
import { limitedPath } from '../search/cheapest-path.js';
import { edgesFrom, type Edge, type Position } from './edges.js';
import {
  ensembleAt,
  hostNames,
  searchSpaceOf,
  slotsOf,
  type SearchRequest,
  type SearchSpace,
  type Slots,
  vacant,
} from './search-space.js';
import { costOf, minCosts, minElections, weightOf } from './stage-cost.js';
import { type StageElections, rememberElections, startAt, type StageStart } from './stage-elections.js';

/** The ensembles of a stage, as the search chooses them. */
export interface RouteStage {
  readonly kind: StageKind;
  readonly from: Ensemble;
  readonly to: Ensemble;
  /** Hosts that start from an empty disk in this stage, in id order. */
  readonly fresh: readonly Address[];
}

/** The stages of a route, and the sum of their costs (`weightOf`). */
export interface Route {
  readonly stages: readonly RouteStage[];
  readonly cost: number;
}

/** A few seconds, and half a GB. Without spare hosts, a search stays far below it. */
const mostStates = 300_000;

/**
 * The cheapest route from the current ensemble to the target. Null if the consents allow none. If spare hosts
 * make the search too large, it leaves out the last ones.
 *
 * @param electionsIn depends on ids and roles, but not on addresses
 * @param avoid stages that the route must not contain, because no schedule is known for them
 * @throws InvariantError for more hosts than the limits allow
 */
export function searchRoute(
  request: SearchRequest,
  electionsIn: (stage: RouteStage, start: StageStart) => StageElections,
  avoid: readonly RouteStage[] = [],
): Route | null {
  const route = searchWithSpares(request, electionsIn, avoid);
  return route === 'too-many-states'
    ? searchRoute({ ...request, spares: request.spares.slice(0, -1) }, electionsIn, avoid)
    : route;
}

function searchWithSpares(
  request: SearchRequest,
  electionsIn: (stage: RouteStage, start: StageStart) => StageElections,
  avoid: readonly RouteStage[],
): Route | null | 'too-many-states' {
  const space = searchSpaceOf(request);
  const avoided = new Set(
    avoid.map(({ kind, from, to }) => edgeKey(kind, slotsOf(space, from), slotsOf(space, to))),
  );
  if (isBlocked(space)) return null;
  const electionsOf = rememberElections(space, (position, edge) =>
    electionsIn(routeStage(space, position, edge), startAt(space, position)),
  );
  const path = limitedPath<Position, Edge>(
    {
      start: {
        slots: space.start,
        members: space.members,
        size: count(space.members),
        used: 0,
        leader: space.leader,
      },
      keyOf: ({ slots, used, leader }) =>
        characters(leader + 1, ...slots.map((host) => host + 1), ...halves(used)),
      isGoal: ({ slots, used }) =>
        (space.rebuilds & ~used) === 0 && slots.every((host, slot) => host === space.target[slot]),
      minCost: (position) => {
        const least = minCosts(space, position);
        return least === null ? null : weightOf(least);
      },
      edgesFrom: (position) =>
        edgesFrom(space, position)
          .filter(
            (edge) => avoided.size === 0 || !avoided.has(edgeKey(edge.kind, position.slots, edge.slots)),
          )
          .map((edge) => {
            const after = (elections: number, leader: number): { to: Position; cost: number } => ({
              to: positionAfter(position, edge, leader),
              cost: weightOf(costOf(space, position, edge, elections)),
            });
            return {
              step: edge,
              ...after(minElections(edge), vacant),
              order: orderOf(position, edge),
              exact: () => {
                const { elections, leader } = electionsOf(position, edge);
                return after(elections, leader);
              },
            };
          }),
    },
    request.spares.length === 0 ? Infinity : mostStates,
  );
  if (path === null || path === 'too-many-states') return path;
  return {
    stages: path.map(({ from, step }) => routeStage(space, from, step)),
    cost: path.reduce(
      (sum, { from, step }) => sum + weightOf(costOf(space, from, step, electionsOf(from, step).elections)),
      0,
    ),
  };
}

function edgeKey(kind: StageKind, from: Slots, to: Slots): string {
  return `${kind} ${from.join()} ${to.join()}`;
}

function positionAfter(
  { members, size, used }: Position,
  { slots, leaving, joining }: Edge,
  leader: number,
): Position {
  return {
    slots,
    members: (members & ~leaving) | joining,
    size: size - count(leaving) + count(joining),
    used: used | leaving | joining,
    leader,
  };
}

/**
 * Of routes with equal costs, the one that changes lower ids first wins. So the same request gives the same
 * plan.
 */
function orderOf({ slots }: Position, { kind, slots: next, leaving, joining }: Edge): string {
  const slot = slots.findIndex(
    (host, index) => host !== next[index] || (kind === 'rebuild' && leaving === 1 << host),
  );
  return characters(slot + 1, ...halves(joining), ...halves(leaving));
}

function characters(...codes: readonly number[]): string {
  return String.fromCharCode(...codes);
}

/** A character has 16 bits. */
function halves(set: ServerSet): readonly [number, number] {
  return [set & 0x7fff, set >>> 15];
}

/**
 * Whether a target of one new server cannot get id 1, because too few hosts sort after it. It must join
 * beside other members, and only the highest ids can be removed. Without this check the search would explore
 * everything.
 */
function isBlocked({ policy, consents, wanted, members, spares, sizeAllowed }: SearchSpace): boolean {
  if (policy !== 'sorted' || consents.allowOutage) return false;
  if (count(wanted) !== 1 || (wanted & members) !== 0) return false;
  const beside = sizeAllowed(2) ? 1 : 2;
  return count((members | spares) & ~(wanted | (wanted - 1))) < beside;
}

function routeStage(space: SearchSpace, position: Position, { kind, slots, joining }: Edge): RouteStage {
  const to = ensembleAt(space, slots);
  const joined = hostNames(space, joining);
  return {
    kind,
    from: ensembleAt(space, position.slots),
    to,
    fresh: to.map((member) => member.address).filter((address) => joined.includes(address)),
  };
}
