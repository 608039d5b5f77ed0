// The events of an ensemble's counterexample, with the real servers.

import type { Violation } from '../explorer/explore.js';
import { traceOf, type TraceStep } from '../explorer/trace.js';
import type { EnsembleEventKind } from './event.js';
import type { BrokenRule, EnsembleModel } from './model.js';
import { ensembleEncoding, type EnsembleState } from './state.js';

export type EnsembleTraceStep = TraceStep<EnsembleState, EnsembleEventKind>;

/** The events in their order, and the last state. If an event breaks the rule, it is the last one. `model` must be new. */
export function ensembleTrace(
  model: EnsembleModel,
  violation: Violation<BrokenRule>,
): { readonly trace: readonly EnsembleTraceStep[]; readonly end: EnsembleState } {
  const { steps, end } = traceOf(model, ensembleEncoding, violation);
  return { trace: isBrokenByElection(violation.broken) ? [...steps, end] : steps, end: end.before };
}

/** Whether an event breaks this rule, not a state. */
export function isBrokenByElection(broken: string): boolean {
  return broken === 'lost-write' || broken === 'split-brain';
}
