// `--soak`: for how long a run watches the ensemble at its end.

import * as z from 'zod';
import { withSoakTask } from '../../engine/journal/soak-state.js';
import { parseDuration } from '../../model/typed-duration.js';
import { withDuration } from '../../output/plan/timetable.js';
import type { Plan } from '../../planner/plan.js';
import { lineSchema } from '../operate.js';
import { badInput } from '../problem.js';

export const soakField = {
  /** For how long the run watches the ensemble at its end, such as `15m` or `1h`. `0`: no soak. */
  soak: z.union([lineSchema, z.literal(0)]).optional(),
};

/** The run keeps the cluster's lock for the whole soak, so a longer one is taken for a typing error. */
const maxDays = 7;

/** The length in ms, or undefined without the option. Throws bad input for a text that is no duration. */
export function chosenSoakMs(soak: string | 0 | undefined): number | undefined {
  if (soak === undefined) return undefined;
  const soakMs = parseDuration(String(soak));
  if (soakMs === null)
    throw badInput(
      `--soak: '${soak}' is not a duration.`,
      '  Give a number with its unit, such as 90s, 15m or 1h30m. 0 means no soak.',
    );
  if (soakMs > maxDays * 86_400_000)
    throw badInput(
      `--soak: '${soak}' is longer than ${maxDays} days.`,
      "  The run holds the cluster's lock until the soak ends. Give a shorter one.",
    );
  return soakMs;
}

/** The plan with a soak of this length. Without a length, it stays as it is. */
export function withSoak(plan: Plan, soakMs: number | undefined): Plan {
  if (soakMs === undefined || plan.stages.length === 0) return plan;
  const { plannedTasks: tasks } = plan;
  if (tasks === undefined) return withDuration({ ...plan, soakMs });
  const afterRun = withSoakTask(tasks.afterRun, soakMs);
  return withDuration({ ...plan, soakMs, plannedTasks: { ...tasks, afterRun } });
}
