// Tells the change that the operator has asked for from the restarts that the planner adds: see ../route/add-restarts.ts.

import type { Stage } from '../plan.js';
import { isPlainRestart } from './stage-work.js';

interface PlanParts {
  /** The stage of restarts that prepares the change, if there is one. */
  readonly before: readonly Stage[];
  readonly change: readonly Stage[];
  /** The stage of restarts after which the members find a machine that the change has set up, if there is one. */
  readonly after: readonly Stage[];
}

export function partsOf(stages: readonly Stage[]): PlanParts {
  const before = stages.length > 1 ? stages.slice(0, 1).filter(isPlainRestart) : [];
  const after = stages.filter(
    (stage, index) => isPlainRestart(stage) && stages.slice(0, index).some(({ fresh }) => fresh.length > 0),
  );
  return { before, change: stages.filter((stage) => ![...before, ...after].includes(stage)), after };
}

/** The stages without the added restarts. */
export function stagesOfChange(stages: readonly Stage[]): readonly Stage[] {
  return partsOf(stages).change;
}
