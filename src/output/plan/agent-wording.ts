// What a plan means for the agents of Mesos and their tasks, the same in every view.

import { compact } from '../../model/compact.js';
import { sameEnsemble } from '../../model/ensemble.js';
import type { Plan } from '../../planner/plan.js';
import { newConfigurationOf } from '../../planner/work/stage-work.js';
import { plannedTaskRows } from './task-wording.js';

/** How often the run restarts each agent. Without a cluster file, only the last time is known. */
function roundsOf({ plannedTasks, from, to, stages }: Plan): number {
  if (plannedTasks !== undefined)
    return plannedTaskRows(plannedTasks).filter(({ kind }) => kind === 'agents').length;
  return sameEnsemble(from, to) && stages.every((stage) => newConfigurationOf(stage) === null) ? 0 : 1;
}

/**
 * The conditions under which tasks keep running. `count`: the agents that an update restarts, if they were read.
 * Ten minutes are the default and the minimum of Mesos' `--agent_reregister_timeout`, which DC/OS does not set.
 */
export function agentSentences(plan: Plan, extent: 'short' | 'full', count?: number): readonly string[] {
  const { withoutMesosLeaderMs } = plan.expected;
  if (withoutMesosLeaderMs === undefined) return [];
  const rounds = roundsOf(plan);
  const hasNewLeader = withoutMesosLeaderMs > 0;
  const restart = `${count === 1 ? 'one restarts' : `${count ?? 'all'} restart`}${rounds > 1 ? ` ${rounds} times` : ''}`;
  const sentences = compact([
    rounds === 0
      ? 'Agents: none restarts.'
      : `Agents: ${restart}. Tasks survive that only if their framework checkpoints.`,
    hasNewLeader &&
      extent === 'full' &&
      'Agents have 10 min to register with each new Mesos leader. After that, Mesos reports them as lost, and frameworks such as Marathon can replace or end their tasks.',
  ]);
  return [sentences.join(' ')];
}
