// Compares the tasks of an agent before and after its update.

import * as z from 'zod';
import type { AgentReading } from '../../../../clients/mesos-agent.js';
import type { AgentResult } from '../../../../engine/contract/task-data-dcos.js';
import { countWords, firstOf } from '../../../../model/wording.js';
import { compact } from '../../../../model/compact.js';
import type { AgentHost } from './agent-host.js';
import { endingTaskWords } from './ending-tasks.js';

/**
 * The Mesos id and the Mesos tasks of an agent before its update. `by` names the round and the try that read
 * them. `id` is null if the agent did not answer. `ending`: the tasks whose end the operator has allowed.
 * `failing`: those of apps that were failing already. Neither are in `tasks`, and they never count as lost.
 */
export const beforeSchema = z.object({
  by: z.string(),
  id: z.string().nullable(),
  tasks: z.array(z.string()).readonly(),
  failing: z.array(z.string()).readonly().default([]),
  ending: z
    .array(z.object({ framework: z.string(), frameworkId: z.string(), id: z.string() }))
    .readonly()
    .default([]),
});

export type AgentBefore = z.infer<typeof beforeSchema>;

/** Tasks of all updated agents in a round. */
export interface Losses {
  /** The share that can be lost, of one agent and of all together: 0 to 1. */
  readonly share: number;
  tasks: number;
  lostTasks: number;
}

const remedy =
  'check on the agent what happened to its tasks; agentsRollout.taskLoss in the cluster file sets the share that can be lost';

/** The result of a healthy agent: it fails if it lost too many tasks. Adds its tasks to `losses`. */
export function judgeTasks(
  before: AgentBefore,
  host: AgentHost,
  mesos: AgentReading,
  losses: Losses,
): AgentResult {
  const lost = lostTasks(before.tasks, mesos);
  const failedAgain = lostTasks(before.failing, mesos);
  const total = mesos.kind === 'known' ? before.tasks.length : 0;
  const counts = { agent: host.address, isReached: true, tasks: total, lostTasks: lost.length };
  const failed = (seen: string): AgentResult => ({ ...counts, result: 'failed', seen, remedy });
  losses.tasks += total;
  losses.lostTasks += lost.length;
  const seenId = otherId(before, host, mesos);
  const ended = endedByRestart(before, mesos);
  const seen = compact([
    seenId !== null && `it has the new id ${seenId}, before ${before.id}`,
    lost.length > 0 && `it lost ${lost.length} of ${total} tasks: ${firstOf(lost)}`,
    failedAgain.length > 0 && `not counted, because their apps were failing before: ${firstOf(failedAgain)}`,
    ended.length > 0 && `${countWords(ended.length, 'task')} ended, as allowed: ${endingTaskWords(ended)}`,
  ]).join('; ');
  if (seenId !== null) return failed(seen);
  if (isTooMuch(lost.length, total, losses.share)) return failed(seen);
  if (lost.length > 0 && isTooMuch(losses.lostTasks, losses.tasks, losses.share))
    return failed(`${seen}; all updated agents together lost ${losses.lostTasks} of ${losses.tasks}`);
  return { ...counts, result: 'done', seen, remedy: '' };
}

/** Whether the agent has its old id and all of its tasks. */
export function isWhole(before: AgentBefore, host: AgentHost, mesos: AgentReading): boolean {
  return otherId(before, host, mesos) === null && lostTasks(before.tasks, mesos).length === 0;
}

/** The agent's id, if it is another one than before; else null. */
function otherId(before: AgentBefore, host: AgentHost, mesos: AgentReading): string | null {
  const id = mesos.kind === 'known' ? mesos.id : host.agentId;
  return before.id === null || id === '' || id === before.id ? null : id;
}

/** Each with its end, as in `web.1 (TASK_FAILED)`. Without tasks that finished or that their framework killed. */
function lostTasks(tasks: readonly string[], mesos: AgentReading): readonly string[] {
  if (mesos.kind !== 'known') return [];
  return tasks.flatMap((task) => {
    const states = mesos.history.filter(({ id }) => id === task).map(({ state }) => state);
    const isKept =
      mesos.tasks.includes(task) || states.includes('TASK_FINISHED') || states.includes('TASK_KILLED');
    return isKept ? [] : [`${task} (${states.at(-1) ?? 'vanished'})`];
  });
}

function endedByRestart({ ending }: AgentBefore, mesos: AgentReading): AgentBefore['ending'] {
  if (mesos.kind !== 'known') return [];
  return ending.filter(
    (task) => !mesos.ending.some(({ frameworkId, id }) => frameworkId === task.frameworkId && id === task.id),
  );
}

/** One task can always be lost, unless the share is 0. */
function isTooMuch(lost: number, total: number, share: number): boolean {
  return lost > (share === 0 ? 0 : Math.max(1, Math.floor(total * share)));
}
