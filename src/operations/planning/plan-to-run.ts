// Checks a plan file before a run.

import { derivePlan, differenceFindings } from '../../planner/derive-plan.js';
import type { MeasuredElections } from '../../planner/durations.js';
import type { Plan } from '../../planner/plan.js';
import { calculating, type OperationContext } from '../operate.js';
import { ProblemError } from '../problem.js';
import { verifyPlan } from '../proof/verify-plan-file.js';
import { laterRuleFindings } from '../../planner/verify/later-rules.js';

/**
 * Proves a plan and returns it with newly derived values: failure tolerances, elections, times and verdict.
 * The values of the file are not used; an event names each difference. Throws when the plan breaks a rule or
 * misses its target.
 */
export function planToRun(
  context: OperationContext,
  file: string,
  given: Plan,
  measured?: MeasuredElections,
): Plan {
  if (given.stages.length === 0) return given;
  const { plan, differences } = derivePlan(given, measured);
  const { faults } = given.proof;
  const verification = calculating(context, (onStage) => verifyPlan(plan, { name: file, faults, onStage }));
  const { verdict, states, findings } = verification;
  if (verdict === 'unsafe' || findings.some((finding) => finding.severity === 'error'))
    throw new ProblemError({ kind: 'unsafe-plan', verification });
  const otherVerdict =
    given.proof.verdict === verdict
      ? []
      : [`proof: the verdict is ${verdict}, the file says ${given.proof.verdict}`];
  for (const finding of [
    ...differenceFindings([...otherVerdict, ...differences]),
    ...laterRuleFindings(given),
  ])
    context.emit({ kind: 'finding', finding });
  return otherVerdict.length === 0
    ? plan
    : { ...plan, proof: { verdict, faults, states, counterexample: null } };
}
