import type { Stage, Step } from '../plan.js';

/** A time without a leader of the dependent service. */
interface DependentGap {
  readonly ms: number;
  /** Whether the gap continues in the next step. */
  readonly lastsOn: boolean;
}

/** What clients lose during one step. */
export interface StepGaps {
  readonly stage: Stage;
  readonly step: Step;
  /** The gap continues in the next step if `step.leader` is null. */
  readonly withoutWritesMs: number;
  /** Null: the step does not disturb a dependent service. */
  readonly dependent: DependentGap | null;
}
