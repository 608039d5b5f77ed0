// The tasks of a run, as its plan lists them.

import type { Stage } from '../../planner/plan.js';
import type { Task, RunTasks } from '../contract/task.js';
import type { PlannedTasks, PlannedTask } from '../../planner/planned-tasks.js';

/** Observes nothing. */
export function plannedTasksOf(runTasks: RunTasks, stages: readonly Stage[]): PlannedTasks {
  const beforeRun = plannedTasksIn(runTasks.beforeRun());
  const plannedTasks = stages.map((stage, index) => ({
    before: plannedTasksIn(runTasks.beforeStage(stage)),
    after: [
      ...quietTimeTask(runTasks),
      ...plannedTasksIn(runTasks.afterStage(stage, stages[index + 1]?.ensemble ?? null)),
    ],
  }));
  return { beforeRun, stages: plannedTasks, afterRun: plannedTasksIn(runTasks.afterRun(stages)) };
}

/** There is at least one quiet time in each stage. */
function quietTimeTask({ settleMs = 0 }: RunTasks): readonly PlannedTask[] {
  if (settleMs === 0) return [];
  const sentence = `wait ${Math.ceil(settleMs / 60_000)} min after each changed master; \`succession approve\` ends the wait`;
  return [{ kind: 'settle', sentence, ms: settleMs }];
}

/** The parts of one task are listed once, with their total duration. */
function plannedTasksIn(tasks: readonly Task[]): readonly PlannedTask[] {
  return tasks.flatMap((task) => {
    const { kind, sentence, part, lastsMs } = task;
    if (part !== undefined && part.number > 1) return [];
    const parts = part === undefined ? [task] : tasks.filter((one) => one.kind === kind);
    const ms = parts.reduce((sum, one) => sum + (one.lastsMs ?? 0), 0);
    return [{ kind, sentence, ...(lastsMs === undefined ? {} : { ms }) }];
  });
}
