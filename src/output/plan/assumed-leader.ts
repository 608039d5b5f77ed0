// The leader that a plan assumes, if nobody has observed or named one.

import type { Plan } from '../../planner/plan.js';
import { predict } from '../../planner/predict/predict.js';
import { prepareStages } from '../../planner/verify/verify-plan.js';

/** Empty if the plan knows its leader, or has no steps. */
export function assumedLeaderSentences(plan: Plan): readonly string[] {
  if (plan.leader !== null || plan.stages.every(({ steps }) => steps.length === 0)) return [];
  const [first] = prepareStages(plan);
  const leader = first?.kind === 'task' ? predict(first.task.stageState).leader : null;
  return leader === null
    ? []
    : [`Assumes that ${leader} leads. With another leader, a run reorders the steps.`];
}
