// `verify`: proves a plan that someone else has made or edited.

import * as z from 'zod';
import type { Verification } from '../planner/verify/verification.js';
import { calculating, commonFields, operate } from './operate.js';
import type { Operator } from './operator.js';
import { faultsSchema } from './planning/change-request.js';
import { inputName, parsePlanFile, planInputSchema } from './planning/plan-file.js';
import type { Failed } from './problem.js';
import { verifyPlan } from './proof/verify-plan-file.js';

const requestSchema = z.strictObject({
  ...commonFields,
  /** The path of a plan file, or a plan. */
  plan: planInputSchema,
  /** The faults that each stage must tolerate, from 0 to 7. Default: as in the plan. */
  faults: faultsSchema.optional(),
});

export type VerifyOptions = z.input<typeof requestSchema>;

/** `unproved`: no rule is known to break, but the proof is incomplete or the plan has errors. */
export type VerifyOutcome =
  { readonly kind: 'safe' | 'unsafe' | 'unproved'; readonly verification: Verification } | Failed;

/** Proves each stage of a plan. It trusts no verdict or prediction in the plan, and reaches no server. */
export function verify(options: VerifyOptions, operator: Operator = {}): Promise<VerifyOutcome> {
  return operate(requestSchema, options, operator, async (context, request) => {
    const plan = await parsePlanFile(request.plan);
    const { faults = plan.proof.faults } = request;
    const name = inputName(request.plan);
    const verification = calculating(context, (onStage) => verifyPlan(plan, { name, faults, onStage }));
    return { kind: verification.verdict, verification };
  });
}
