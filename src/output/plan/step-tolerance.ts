// The steps of a plan by their failure tolerance, for each view that sums it up.

import type { Plan, Step } from '../../planner/plan.js';

export interface StepsByTolerance {
  readonly steps: readonly Step[];
  /** The ensemble does not serve during these. */
  readonly stopped: readonly Step[];
  /** The ensemble serves during these, but tolerates no failure. */
  readonly fragile: readonly Step[];
  /** The lowest failure tolerance. Infinity without steps. */
  readonly least: number;
}

export function stepsByTolerance({ stages }: Pick<Plan, 'stages'>): StepsByTolerance {
  const steps = stages.flatMap((stage) => stage.steps);
  return {
    steps,
    stopped: steps.filter((step) => step.failureTolerance < 0),
    fragile: steps.filter((step) => step.failureTolerance === 0),
    least: Math.min(...steps.map((step) => step.failureTolerance)),
  };
}
