// The tasks around the stages, in the order of a run.

import * as z from 'zod';

const plannedTaskSchema = z.object({
  /** Such as `configure`. `--ignore` uses this name. */
  kind: z.string(),
  /** What the task does, without a full stop. */
  sentence: z.string(),
  /** Duration in ms, of a wait or of a task with an estimate of its own. Absent for all other tasks. */
  ms: z.number().min(0).optional(),
});
export type PlannedTask = Readonly<z.infer<typeof plannedTaskSchema>>;

const tasks = z.array(plannedTaskSchema).readonly();

export const plannedTasksSchema = z.object({
  beforeRun: tasks,
  /** One entry for each stage, in order. */
  stages: z.array(z.object({ before: tasks, after: tasks })).readonly(),
  afterRun: tasks,
});
export type PlannedTasks = Readonly<z.infer<typeof plannedTasksSchema>>;
