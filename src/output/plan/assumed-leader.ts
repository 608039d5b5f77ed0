// The leader that a plan assumes, if nobody has observed or named one.

import type { Address } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { predict } from '../../planner/predict/predict.js';
import { prepareStages } from '../../planner/verify/verify-plan.js';

/** Null if the plan knows its leader, or has no steps. */
export function assumedLeaderOf(plan: Plan): Address | null {
  if (plan.leader !== null || plan.stages.every(({ steps }) => steps.length === 0)) return null;
  const [first] = prepareStages(plan);
  return first?.kind === 'task' ? predict(first.task.stageState).leader : null;
}

/** Empty if the plan assumes no leader. */
export function assumedLeaderSentences(plan: Plan): readonly string[] {
  const leader = assumedLeaderOf(plan);
  return leader === null
    ? []
    : [`The plan assumes that ${leader} leads. Another leader can change the order: name it with --leader.`];
}
