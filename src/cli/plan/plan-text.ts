import * as z from 'zod';
import { currentPlan } from '../../compat/stored/plan.js';
import { type Plan, planSchema } from '../../planner/plan.js';
import { badInput } from '../exit-status.js';

/** Parses the text of a plan file. Throws bad input when it is no plan. */
export function planIn(content: string, file: string): Plan {
  let value: unknown;
  try {
    value = JSON.parse(content);
  } catch (error) {
    throw badInput(
      `${file} is not valid JSON: ${error instanceof Error ? error.message : String(error)}`,
      '  The file can be incomplete. Make it again with `succession plan --output json`.',
    );
  }
  const parsed = planSchema.safeParse(currentPlan(value));
  if (!parsed.success) {
    if (parsed.error.issues.some(({ path }) => path[0] === 'schema'))
      throw badInput(
        `${file} is not a plan: it lacks "schema": "succession.plan/1".`,
        '  Write a plan file with `succession plan --output json`.',
      );
    throw badInput(
      `${file} is not a valid plan:`,
      ...z
        .prettifyError(parsed.error)
        .split('\n')
        .map((line) => `  ${line}`),
      '  Make it again with `succession plan --output json`.',
    );
  }
  return parsed.data;
}
