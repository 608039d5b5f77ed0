// What all protocol models share: how they encode states, name events and emit successors.

import type { ServerSet } from '../../model/bit-set.js';
import type { TransitionSystem } from './explore.js';
import { stateWords } from './state-store.js';
import type { Segment, ServerBits, Symmetry } from './symmetry.js';

/** A model works with states as objects. The explorer stores each state as `stateWords` 32-bit integers. */
export interface StateEncoding<State> {
  readonly create: () => State;
  readonly encode: (state: State, words: Int32Array) => void;
  readonly decode: (words: Int32Array, state: State) => void;
  readonly layout: readonly ServerBits[];
}

/** The faults that a model explores. */
export interface FaultBounds {
  /** How many faults can happen, from 0 to 7. */
  readonly faults: number;
}

export function encoded<State>({ encode }: StateEncoding<State>, state: State): Int32Array {
  const words = new Int32Array(stateWords);
  encode(state, words);
  return words;
}

/** The state that these words encode. */
export function decoded<State>({ create, decode }: StateEncoding<State>, words: Int32Array): State {
  const state = create();
  decode(words, state);
  return state;
}

/**
 * One event. A model overwrites a single object for all its events, so a caller that keeps one must copy it.
 */
export interface ModelEvent<Kind extends string = string> {
  kind: Kind;
  /** The server that the event happens to, or the winner of an election. -1 if the event has no server. */
  server: number;
  /** For `cut`, the servers that lose their leader. For `elect`, the new leader and its followers. */
  servers: ServerSet;
  /** For `elect`, the servers that voted. None of them had better data than the new leader. */
  voters: ServerSet;
}

/** The object that `setEvent` overwrites. */
export function emptyEvent<Kind extends string>(kind: Kind): ModelEvent<Kind> {
  return { kind, server: -1, servers: 0, voters: 0 };
}

export function setEvent<Kind extends string>(
  event: ModelEvent<Kind>,
  kind: Kind,
  server: number,
  servers: ServerSet = 0,
  voters: ServerSet = 0,
): void {
  event.kind = kind;
  event.server = server;
  event.servers = servers;
  event.voters = voters;
}

/**
 * What a model uses to emit the successors of `state`. For each event it calls `begin`, changes `after`, and
 * calls `emit`.
 */
export interface Expansion<State, Kind extends string> {
  readonly state: State;
  /** The successor that the model is building. */
  readonly after: State;
  readonly event: ModelEvent<Kind>;
  /** Sets the event, and makes `after` a copy of `state`. */
  readonly begin: (kind: Kind, server: number, servers?: ServerSet, voters?: ServerSet) => void;
  readonly emit: () => void;
  /** The servers that are interchangeable in the present exploration. */
  readonly symmetry: () => Symmetry;
}

export interface ProtocolModel<Kind extends string, Rule extends string> extends TransitionSystem<Rule> {
  /**
   * While `expand` calls `emit`, this is the event that leads to the emitted state. After `expand` has
   * returned a rule that an event breaks, it is that event.
   */
  readonly event: ModelEvent<Kind>;
}

/**
 * Builds a model from its rules. The model decodes the state again for each event, which is simple but slow.
 * The model of an ensemble by restarts must be fast, so it does not use this function.
 *
 * - `finish` applies the rules that hold after every event to a successor.
 * - `simplify` is the shortcut of the model. It must meet the condition in `TransitionSystem.reset`.
 * - `expander` returns the function that emits all successors of a state, and returns a broken rule.
 */
export function protocolModel<State, Kind extends string, Rule extends string>(
  encoding: StateEncoding<State>,
  event: ModelEvent<Kind>,
  start: State,
  segments: readonly Segment[],
  finish: (after: State) => void,
  simplify: (state: State) => void,
  expander: (expansion: Expansion<State, Kind>) => () => Rule | null,
): ProtocolModel<Kind, Rule> {
  const initial = encoded(encoding, start);
  const [state, after] = [encoding.create(), encoding.create()];
  let [source, words, emitWords] = [initial, initial, (): void => undefined];
  let [symmetry, takesShortcuts]: [Symmetry, boolean] = [[], false];
  const expandState = expander({
    symmetry: () => symmetry,
    state,
    after,
    event,
    begin: (kind, server, servers) => {
      setEvent(event, kind, server, servers);
      encoding.decode(source, after);
    },
    emit: () => {
      finish(after);
      if (takesShortcuts) simplify(after);
      encoding.encode(after, words);
      emitWords();
    },
  });
  return {
    event,
    reset: (...search) => {
      [symmetry, takesShortcuts] = search;
    },
    initial,
    layout: encoding.layout,
    segments,
    expand: (from, next, emit) => {
      [source, words, emitWords] = [from, next, emit];
      encoding.decode(from, state);
      return expandState();
    },
  };
}
