// Finds the events of a counterexample. The explorer stores only states, so this file asks the model which
// event leads from each state to the next.

import { at, invariant } from '../../model/invariant.js';
import type { Violation } from './explore.js';
import { decoded, type ModelEvent, type ProtocolModel, type StateEncoding } from './protocol-model.js';
import { stateWords } from './state-store.js';

/** An event, and the state right before it. */
export interface TraceStep<State, Kind extends string = string> {
  readonly event: Readonly<ModelEvent<Kind>>;
  readonly before: Readonly<State>;
}

export interface Trace<State, Kind extends string> {
  readonly steps: readonly TraceStep<State, Kind>[];
  /**
   * The last state. If an event breaks the rule, `end.event` is that event. Otherwise the state breaks it.
   */
  readonly end: TraceStep<State, Kind>;
}

/** Follows the path of a violation again and names its events. */
export function traceOf<State, Kind extends string, Rule extends string>(
  model: ProtocolModel<Kind, Rule>,
  encoding: StateEncoding<State>,
  { path, broken }: Violation<Rule>,
): Trace<State, Kind> {
  const steps = path.slice(1).map((target, index): TraceStep<State, Kind> => {
    const before = at(path, index);
    return { event: eventBetween(model, before, target), before: decoded(encoding, before) };
  });
  const last = at(path, path.length - 1);
  const rule = model.expand(last, new Int32Array(stateWords), () => undefined);
  invariant(rule === broken, `the repeated path breaks ${broken}: ${rule ?? 'no rule'}`);
  return { steps, end: { event: { ...model.event }, before: decoded(encoding, last) } };
}

function eventBetween<Kind extends string>(
  model: ProtocolModel<Kind, string>,
  from: Int32Array,
  target: Int32Array,
): Readonly<ModelEvent<Kind>> {
  const next = new Int32Array(stateWords);
  const found: Readonly<ModelEvent<Kind>>[] = [];
  model.expand(from, next, () => {
    if (next.every((word, index) => word === target[index])) found.push({ ...model.event });
  });
  const [first] = found;
  invariant(first !== undefined, 'each state of a path follows from the one before');
  return first;
}
