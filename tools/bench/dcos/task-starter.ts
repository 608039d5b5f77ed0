// Starts short tasks on Mesos while a job runs. Neither way of doing the job knows of them.
//
// The framework sets no offer filter, and does not wait for its earlier tasks. So a task starts in each interval of the
// allocator, and the shortest possible gap is that interval: 1 s. The lab has no quota. With one, a new leader would also hold
// its offers back until 80 % of the agents have registered (`recover` in src/master/allocator/mesos/hierarchical.cpp).

import { launchFramework } from '../../dcos-lab/real-mesos/frameworks.js';
import { bootstrapNode } from './jobs.js';
import { demand } from './starting-state.js';
import { runOn, type Workplace } from './workplace.js';

export interface TaskStarter {
  /** Waits for one more task, so that a gap at the end counts in full. Returns when each task started, in ms since the epoch. */
  readonly stop: () => Promise<readonly number[]>;
}

/** Returns when the first task has started. */
export async function startTasks(place: Workplace): Promise<TaskStarter> {
  const framework = await launchFramework((host, command) => runOn(place, host, command), bootstrapNode, {
    name: 'starter',
    count: 'on-each-offer',
    command: 'true',
  });
  // A master also says `TASK_RUNNING` when it is asked about an old task.
  const startsMs = async (): Promise<readonly number[]> =>
    (await framework.updates())
      .filter(({ state, source }) => state === 'TASK_RUNNING' && source === 'SOURCE_EXECUTOR')
      .map(({ atMs }) => atMs);
  const demandStartAfter = (afterMs: number): Promise<void> =>
    demand(async () => ((await startsMs()).some((atMs) => atMs > afterMs) ? null : 'no new task starts'));
  await demandStartAfter(0);
  return {
    stop: async () => {
      await demandStartAfter(Date.now());
      await framework.stop();
      return startsMs();
    },
  };
}
