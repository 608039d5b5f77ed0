// A plan file lists the tasks around its stages, but a run takes them from the cluster file and from its options.

import { isDeepStrictEqual } from 'node:util';
import type { KnownObserver } from '../../engine/contract/observer.js';
import { plannedTasksOf } from '../../engine/tasks/planned-tasks.js';
import { formatList } from '../../model/wording.js';
import type { Plan } from '../../planner/plan.js';
import type { PlannedTasks } from '../../planner/planned-tasks.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { withTransport } from '../cluster/cluster.js';
import type { CommandContext } from '../terminal/terminal.js';

/**
 * The plan with the tasks that the run will do, after a warning if the file lists other ones. Only kinds and places are compared, so
 * that a plan keeps its fingerprint when a later release words a task differently.
 */
export async function withTrueTasks(
  context: Pick<CommandContext, 'warn'>,
  cluster: Pick<LiveCluster, 'transport' | 'runTasks'>,
  plan: Plan,
  observers: readonly KnownObserver[],
): Promise<Plan> {
  if (plan.plannedTasks === undefined) return plan;
  const plannedTasks = await withTransport(cluster, async (transport) => {
    const runTasks = cluster.runTasks(transport, plan, observers);
    return runTasks === null ? undefined : plannedTasksOf(runTasks, plan.stages);
  });
  const listed = placedKinds(plan.plannedTasks);
  const real = plannedTasks === undefined ? [] : placedKinds(plannedTasks);
  if (isDeepStrictEqual(listed, real)) return plan;
  context.warn(
    'The plan file lists other tasks than this run has. The cluster, its file and the options decide which tasks run.',
    ...differenceLine('Not in this run', listed, real),
    ...differenceLine('Not in the plan file', real, listed),
  );
  return { ...plan, plannedTasks };
}

/** Such as `backup before the run`. */
function placedKinds({ beforeRun, stages, afterRun }: PlannedTasks): readonly string[] {
  return [
    ...at('before the run', beforeRun),
    ...stages.flatMap(({ before, after }, index) => [
      ...at(`before stage ${index + 1}`, before),
      ...at(`after stage ${index + 1}`, after),
    ]),
    ...at('after the run', afterRun),
  ];
}

function at(place: string, tasks: PlannedTasks['beforeRun']): readonly string[] {
  return tasks.map(({ kind }) => `${kind} ${place}`);
}

function differenceLine(
  label: string,
  tasks: readonly string[],
  others: readonly string[],
): readonly string[] {
  const missing = [...new Set(tasks)].filter((task) => !others.includes(task));
  return missing.length === 0 ? [] : [`  ${label}: ${formatList(missing)}.`];
}
