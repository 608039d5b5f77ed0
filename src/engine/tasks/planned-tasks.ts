// Lists the tasks of a run for its plan, so that the operator sees them before the run.

import type { Stage } from '../../planner/plan.js';
import type { PlannedTask, PlannedTasks } from '../../planner/planned-tasks.js';
import type { RunTasks, Task } from '../contract/task.js';
import { withSoakTask } from '../journal/soak-state.js';

/**
 * The tasks around `stages`. It neither checks nor performs a task, so it contacts no host. `soakMs` is the
 * operator's choice, if there is one.
 */
export function plannedTasksOf(
  runTasks: RunTasks,
  stages: readonly Stage[],
  soakMs = runTasks.soakMs,
): PlannedTasks {
  const beforeRun = plannedTasksIn(runTasks.beforeRun());
  const plannedTasks = stages.map((stage, index) => ({
    before: plannedTasksIn(runTasks.beforeStage(stage)),
    after: [
      ...quietTimeTask(runTasks),
      ...plannedTasksIn(runTasks.afterStage(stage, stages[index + 1]?.ensemble ?? null)),
    ],
  }));
  const afterRun = plannedTasksIn([...runTasks.afterRun(stages), ...(runTasks.afterSoak?.(stages) ?? [])]);
  return { beforeRun, stages: plannedTasks, afterRun: withSoakTask(afterRun, soakMs) };
}

/** A stage has one quiet time for each changed member. The plan counts the one that every stage has. */
function quietTimeTask({ settleMs = 0 }: RunTasks): readonly PlannedTask[] {
  if (settleMs === 0) return [];
  const sentence = `wait ${Math.ceil(settleMs / 60_000)} min after each changed master; \`succession approve\` ends the wait`;
  return [{ kind: 'settle', sentence, ms: settleMs }];
}

/** A task in several parts, such as the update of the observers, is listed once. */
function plannedTasksIn(tasks: readonly Task[]): readonly PlannedTask[] {
  return tasks
    .filter(({ part }) => (part?.number ?? 1) === 1)
    .map(({ kind, sentence, estimateMs: ms }) => ({ kind, sentence, ...(ms === undefined ? {} : { ms }) }));
}
