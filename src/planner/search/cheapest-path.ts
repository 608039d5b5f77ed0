// A* search. The route between ensembles and the order of steps within a stage both use it.

import { invariant } from '../../model/invariant.js';
import { priorityQueue } from './priority-queue.js';

/** A step to another state. Of paths with equal costs, the one with the smaller `order` strings wins. */
interface GraphEdge<State, Step> {
  readonly step: Step;
  readonly to: State;
  readonly cost: number;
  readonly order?: string;
  /**
   * The exact edge, if it takes long to compute: only edges on short paths need it. `cost` is then a lower
   * limit, and `to` has the same heuristic as the exact state.
   */
  readonly exact?: () => Pick<GraphEdge<State, Step>, 'to' | 'cost'>;
}

export interface Graph<State, Step> {
  readonly start: State;
  /** The same string for equal states only. */
  readonly keyOf: (state: State) => string;
  readonly isGoal: (state: State) => boolean;
  readonly edgesFrom: (state: State) => readonly GraphEdge<State, Step>[];
  /** The heuristic: no path from here to a goal costs less. Null if there is no such path. */
  readonly minCost: (state: State) => number | null;
}

interface Node<State, Step> {
  readonly state: State;
  readonly key: string;
  readonly cost: number;
  /** The cost so far and the heuristic. */
  readonly total: number;
  readonly order: string;
  readonly depth: number;
  readonly last: { readonly before: Node<State, Step>; readonly step: Step } | null;
  readonly exact: GraphEdge<State, Step>['exact'];
}

type NewNode<State, Step> = Omit<Node<State, Step>, 'key' | 'total' | 'depth'>;

/** The steps, each with the state before it. */
type Path<State, Step> = readonly { readonly from: State; readonly step: Step }[];

/** A cheapest path to a goal. Null if there is none. */
export function cheapestPath<State, Step>(graph: Graph<State, Step>): Path<State, Step> | null {
  const path = limitedPath(graph, Infinity);
  invariant(path !== 'too-many-states', 'a search without a limit ends');
  return path;
}

/** {@link cheapestPath}, or no result after `mostStates`. */
export function limitedPath<State, Step>(
  graph: Graph<State, Step>,
  mostStates: number,
): Path<State, Step> | null | 'too-many-states' {
  const open = priorityQueue<Node<State, Step>>(compareNodes);
  const closed = new Set<string>();
  let states = 0;
  const add = ({ state, cost, order, last, exact }: NewNode<State, Step>): void => {
    const key = exact === undefined ? graph.keyOf(state) : '';
    const rest = closed.has(key) ? null : graph.minCost(state);
    if (rest === null) return;
    const depth = last === null ? 0 : last.before.depth + 1;
    states += 1;
    open.push({ state, key, cost, total: cost + rest, order, depth, last, exact });
  };
  add({ state: graph.start, cost: 0, order: '', last: null, exact: undefined });
  for (let node = open.pop(); node !== undefined; node = open.pop()) {
    if (states > mostStates) return 'too-many-states';
    if (node.exact !== undefined) {
      const { to, cost } = node.exact();
      add({ ...node, state: to, cost: (node.last?.before.cost ?? 0) + cost, exact: undefined });
      continue;
    }
    if (closed.has(node.key)) continue;
    closed.add(node.key);
    if (graph.isGoal(node.state)) return pathTo(node);
    for (const { step, to, cost, order = '', exact } of graph.edgesFrom(node.state))
      add({
        state: to,
        cost: node.cost + cost,
        order: node.order + order,
        last: { before: node, step },
        exact,
      });
  }
  return null;
}

function compareNodes<State, Step>(a: Node<State, Step>, b: Node<State, Step>): number {
  if (a.total !== b.total) return a.total - b.total;
  if (a.order !== b.order) return a.order < b.order ? -1 : 1;
  return b.depth - a.depth;
}

function pathTo<State, Step>(goal: Node<State, Step>): Path<State, Step> {
  const path = [];
  for (let { last } = goal; last !== null; { last } = last.before)
    path.push({ from: last.before.state, step: last.step });
  return path.reverse();
}
