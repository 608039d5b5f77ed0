// A plan that was not started, for the dashboard.

import type { Verification } from '../../planner/verify/verification.js';
import type { RunState } from '../../engine/journal/run-state.js';

/** A plan file, proved again. */
export interface PlanDraft {
  /** The argument of `succession watch`. */
  readonly file: string;
  readonly verification: Verification;
  /** The expected duration, in ms. */
  readonly totalMs: number;
}

/** The events that break a rule, one sentence each. */
export interface Counterexample {
  /** ` in stage 2`, or nothing. */
  readonly where: string;
  readonly sentences: readonly string[];
}

/** The counterexamples of a plan, or of the rest of the stage in which a run stopped. */
export function counterexamplesOf(
  { plan, failure }: RunState,
  draft: PlanDraft | null,
): readonly Counterexample[] {
  if (draft !== null)
    return draft.verification.stages.flatMap(({ stage, counterexample }) =>
      counterexample === null ? [] : [{ where: ` in stage ${stage}`, sentences: counterexample }],
    );
  if (failure?.code === 'refuted' && failure.seen.length > 0)
    return [{ where: ' from the observed state', sentences: failure.seen }];
  const { counterexample } = plan.proof;
  if (counterexample === null) return [];
  return [{ where: ` in stage ${counterexample.stage}`, sentences: counterexample.events }];
}
