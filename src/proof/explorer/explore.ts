// The model checker: it visits every state that a protocol can reach, and finds a shortest sequence of events
// that breaks a rule. It knows nothing about ZooKeeper. docs/internals/proof-model.md has the models.
//
// A script is the list of the remaining steps of a stage, and a point is a position in it. Before each step,
// a gate waits until exactly the expected servers serve. A segment is the part of the script between two
// gates.
//
// Many states are possible inside a segment, but a gate passes in only a few of them. So the explorer works
// on two levels:
// 1. `exploreSegment` searches one segment breadth first, from one state. It collects the states in which the
//    next gate has passed.
// 2. `search` takes each of those states as a start of the next segment. Starts that differ only in
//    interchangeable servers (`symmetry.ts`) share one exploration.

import { decodeFaults, decodePoint, faultBits } from './progress.js';
import { at } from '../../model/invariant.js';
import { stateStore, stateWords, type StateStore } from './state-store.js';
import {
  canonicalise,
  imagesOf,
  placesIn,
  refined,
  renamed,
  type Segment,
  type ServerBits,
  type Symmetry,
} from './symmetry.js';

/** What the explorer needs from a model: the states and events of one script, with a limit on the faults. */
export interface TransitionSystem<Rule extends string = string> {
  /**
   * Makes the model forget the previous exploration, and sets the rules for the next one.
   *
   * `symmetry` names the interchangeable servers. Of several successors that differ only in such servers, the
   * model needs to emit only one.
   *
   * `takesShortcuts` lets the model replace a successor by another state, or leave it out. The proof is sound
   * only under this condition: if a rule can break after the real successor, then a rule can also break, with
   * no more faults, after a state that the model does emit. For example, zk2 crashes and can restart at any
   * moment. The model can then leave out the crash, because it also emits the state in which zk2 has only
   * lost its leader.
   */
  readonly reset: (symmetry: Symmetry, takesShortcuts: boolean) => void;
  /** The first state, as `stateWords` integers. */
  readonly initial: Int32Array;
  /** Where a state keeps the bits of each server, so that the explorer can exchange two servers. */
  readonly layout: readonly ServerBits[];
  /** The segment of each point of the script. */
  readonly segments: readonly Segment[];
  /**
   * For each successor of `state`, writes the successor into `next` and calls `emit`. The model can leave out
   * a successor that it has emitted before in the same exploration. Returns the rule that `state` or one of
   * its events breaks, or null.
   */
  readonly expand: (state: Int32Array, next: Int32Array, emit: () => void) => Rule | null;
}

/** A broken rule, and a shortest path to it. */
export interface Violation<Rule extends string = string> {
  readonly broken: Rule;
  /** The states from the first one on. The last state breaks the rule, or allows an event that breaks it. */
  readonly path: readonly Int32Array[];
}

export interface Exploration<Rule extends string = string> {
  /**
   * - `safe`: the explorer has visited all states, and none breaks a rule.
   * - `unsafe`: `violation` shows how a rule breaks.
   * - `cut-short`: there are more states than the limit allows, so nothing is proved.
   */
  readonly verdict: 'safe' | 'unsafe' | 'cut-short';
  readonly violation: Violation<Rule> | null;
  /** The number of visited states. */
  readonly states: number;
  /** The number of emitted successors, including those that were known already. */
  readonly transitions: number;
  /** The memory for the states of the largest segment. */
  readonly bytes: number;
}

/** The default limit of an exploration. This many states need about 1.3 GB. */
export const defaultMaxStates = 40_000_000;

/** A state in which a segment starts: the first state of the script, or a state right after a gate. */
interface Start {
  readonly state: Int32Array;
  /** The start of the previous segment on the path to this state. Null for the first state. */
  readonly before: Start | null;
}

/**
 * Explores all states of a model. The first search takes shortcuts, because it only has to decide whether a
 * rule can break. If one can, a second search without shortcuts finds a path that consists of real events.
 */
export function explore<Rule extends string>(
  system: TransitionSystem<Rule>,
  maxStates: number = defaultMaxStates,
): Exploration<Rule> {
  const found = search(system, true, maxStates);
  return found.verdict === 'unsafe' ? search(system, false, maxStates) : found;
}

/** Visits the starts in the order of the number of events before them, so a violation has a shortest path. */
function search<Rule extends string>(
  system: TransitionSystem<Rule>,
  takesShortcuts: boolean,
  maxStates: number,
): Exploration<Rule> {
  const { layout, segments } = system;
  /** The result of each exploration of a segment, by the canonical form of its start. */
  const explored = new Map<string, Explored<Rule>>();
  /** For each start, the fewest faults with which the search has reached it. */
  const fewest = new Map<string, number>();
  /** `open[n]` has the starts that n events lead to. */
  const open: Start[][] = [[{ state: system.initial, before: null }]];
  const figures = { states: 0, transitions: 0, bytes: 0 };
  let nearest: { readonly start: Start; readonly length: number; readonly broken: Rule } | null = null;
  for (let length = 0; length < open.length && length < (nearest?.length ?? Infinity); length += 1) {
    for (const start of open[length] ?? []) {
      const { state } = start;
      const faults = decodeFaults(state[0] ?? 0);
      const key = [(state[0] ?? 0) & ~faultBits, ...state.subarray(1)].join();
      // The same state with more faults behind it has fewer faults left, so it leads to nothing new.
      if ((fewest.get(key) ?? Infinity) <= faults) continue;
      fewest.set(key, faults);
      const { symmetry } = at(segments, decodePoint(state[0] ?? 0));
      const form = state.slice();
      canonicalise(form, layout, symmetry);
      // The start can tell interchangeable servers apart. If zk1 leads, only zk2 and zk3 stay
      // interchangeable.
      const same = refined(form, layout, symmetry);
      let found = explored.get(form.join());
      if (found === undefined) {
        found = exploreSegment(system, form, same, takesShortcuts, maxStates - figures.states);
        explored.set(form.join(), found);
        figures.states += found.store.size();
        figures.transitions += found.transitions;
        figures.bytes = Math.max(figures.bytes, found.store.bytes());
        if (found.isCutShort) return { verdict: 'cut-short', violation: null, ...figures };
      }
      const { broken, depth, ends, depths } = found;
      if (broken !== null && length + depth < (nearest?.length ?? Infinity))
        nearest = { start, length: length + depth, broken };
      // The next segment can treat these servers differently, for example stop zk2 and not zk3. So each end
      // is expanded again into all states that it stands for, with the real names of the servers.
      const names = placesIn(state, layout, symmetry);
      const end = new Int32Array(stateWords);
      for (let index = 0; index < ends.size(); index += 1) {
        ends.read(index, end);
        const bucket = (open[length + at(depths, index)] ??= []);
        for (const image of imagesOf(end, layout, same))
          bucket.push({ state: renamed(image, layout, names), before: start });
      }
    }
  }
  if (nearest === null) return { verdict: 'safe', violation: null, ...figures };
  const { broken, start } = nearest;
  return { verdict: 'unsafe', violation: { broken, path: pathTo(system, start) }, ...figures };
}

/**
 * The path to a violation in the segment that starts at `last`. The search has merged interchangeable
 * servers, so its own states do not say which server did what. This function explores each segment on the
 * path again without merging, until it reaches the start of the following segment.
 */
function pathTo(system: TransitionSystem, last: Start): readonly Int32Array[] {
  const path: Int32Array[] = [];
  let goal: Int32Array | undefined;
  for (let start: Start | null = last; start !== null; start = start.before) {
    const { store, last: end } = exploreSegment(system, start.state, [], false, Infinity, goal);
    for (let index = end; index !== -1; index = store.parentOf(index)) {
      const state = new Int32Array(stateWords);
      store.read(index, state);
      path.push(state);
    }
    goal = start.state;
  }
  return path.reverse();
}

/** The result of the exploration of one segment from one start. */
interface Explored<Rule extends string> {
  readonly store: StateStore;
  /** The index in `store` of the state that was expanded last. If a rule broke, it broke there. */
  readonly last: number;
  readonly transitions: number;
  readonly isCutShort: boolean;
  readonly broken: Rule | null;
  /** The number of events from the start to the state `last`. */
  readonly depth: number;
  /** The states in which another segment starts. Their parents are indexes in `store`. */
  readonly ends: StateStore;
  /** For each state in `ends`, the number of events from the start. */
  readonly depths: readonly number[];
}

/** Searches one segment breadth first. Stops early if a rule breaks, or if it finds `goal` among the ends. */
function exploreSegment<Rule extends string>(
  system: TransitionSystem<Rule>,
  start: Int32Array,
  symmetry: Symmetry,
  takesShortcuts: boolean,
  maxStates: number,
  goal?: Int32Array,
): Explored<Rule> {
  const { layout, segments } = system;
  const segment = segments[decodePoint(start[0] ?? 0)];
  const [store, ends] = [stateStore(), stateStore()];
  const depths: number[] = [];
  const [state, next] = [new Int32Array(stateWords), new Int32Array(stateWords)];
  let [current, transitions, depth, levelEnd, isFound] = [0, 0, 0, 1, false];
  const emit = (): void => {
    transitions += 1;
    canonicalise(next, layout, symmetry);
    if (segments[decodePoint(next[0] ?? 0)] === segment) store.add(next, current);
    else {
      ends.add(next, current);
      if (ends.size() > depths.length) depths.push(depth + 1);
      isFound ||= goal !== undefined && next.every((word, index) => word === goal[index]);
    }
  };
  const ended = (isCutShort: boolean, broken: Rule | null): Explored<Rule> => {
    return { store, last: current, transitions, isCutShort, broken, depth, ends, depths };
  };
  system.reset(symmetry, takesShortcuts);
  store.add(start, -1);
  for (; current < store.size(); current += 1) {
    if (store.size() > maxStates) return ended(true, null);
    if (current === levelEnd) [depth, levelEnd] = [depth + 1, store.size()];
    store.read(current, state);
    const broken = system.expand(state, next, emit);
    if (broken !== null || isFound) return ended(false, broken);
  }
  return ended(false, null);
}
