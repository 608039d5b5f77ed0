// A plan that was not started, for the dashboard.

import type { Verification } from '../../planner/verify/verification.js';
import type { AnyRule } from '../../proof/script-proof.js';
import type { RunState } from '../../engine/journal/run-state.js';

/** A plan file, proved again. */
export interface PlanDraft {
  /** The argument of `succession watch`. */
  readonly file: string;
  readonly verification: Verification;
  /** The expected duration, in ms. */
  readonly totalMs: number;
  /** What the counterexample of each unsafe stage leads to. */
  readonly breaks: readonly PlanBreak[];
}

export interface PlanBreak {
  readonly rule: AnyRule;
  /** The id of the last step that has begun. Null: the rule is broken before the first one. */
  readonly step: string | null;
}

const lostWrite = ['it can lose an acknowledged write', 'can lose a write'] as const;
const stuck = ['the run can get stuck', 'can get stuck'] as const;

/** The harm of a broken rule: as a clause, and as the mark of a step. */
export const harmWords: Readonly<Record<AnyRule, readonly [clause: string, mark: string]>> = {
  'lost-write': lostWrite,
  'split-brain': ['it can cause two leaders, and lose an acknowledged write', 'can lose a write'],
  'shared-id': ['two servers can run with the same id, and lose an acknowledged write', 'can lose a write'],
  'stale-server': lostWrite,
  stuck,
  'log-lost-write': ['it can lose a write of Mesos', 'can lose a write'],
  'log-split': ['it can cause two leading Mesos masters, and lose a write of Mesos', 'can lose a write'],
  'log-stuck': stuck,
};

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
