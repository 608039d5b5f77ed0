// The functions of the library that take a plan as a program has read it from a file, which any release can have written.

import { currentPlan, isEarlierPlan } from '../migrations/plan.js';
import { schemaFaults, valueBy } from '../model/schema-faults.js';
import { planMarkdown } from '../output/plan/change-request.js';
import { planText } from '../output/plan/plan-document.js';
import type { SummaryContext } from '../output/plan/summary-context.js';
import type { MeasuredTimes } from '../output/plan/timetable.js';
import type { Palette } from '../output/text/palette.js';
import { type Plan, planSchema } from '../planner/plan.js';
import { checkPlan } from '../planner/verify/check-plan.js';

function converted(plan: Plan): Plan {
  return isEarlierPlan(plan) ? valueBy(planSchema, currentPlan(plan), 'The plan') : plan;
}

/**
 * Checks only the form of a plan, and returns a sentence for each fault. It proves nothing: a plan that loses
 * writes can have a correct form. To find out whether a plan is safe, call `verify`.
 */
export function checkStoredPlan(plan: Plan): readonly string[] {
  const faults = isEarlierPlan(plan) ? schemaFaults(planSchema, currentPlan(plan)) : [];
  if (faults.length === 0) return checkPlan(converted(plan));
  return faults.map(({ path, message }) => `${path.join('.')}: ${message}`);
}

/** The whole plan as text for a terminal. */
export function storedPlanText(plan: Plan, palette?: Palette, about?: SummaryContext): string {
  return planText(converted(plan), palette, about);
}

/** The plan as a change request in Markdown. `measured`: durations of earlier runs. */
export function storedPlanMarkdown(plan: Plan, measured?: MeasuredTimes | null): string {
  return planMarkdown(converted(plan), measured);
}
