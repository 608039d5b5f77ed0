// The round over the agents as a task of a run.

import type { Task } from '../../../../engine/contract/task.js';
import { invariant } from '../../../../model/invariant.js';
import type { RoundEnd } from '../../../contract/cluster-agents.js';
import type { DcosHosts } from '../../cluster-file.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { ActivityWatch } from '../activity/activity-watch.js';
import { goOnAnyway } from '../activity/activity-wording.js';
import { agentLogOfTask } from './agent-log.js';
import { leaderQuestions } from './leader-questions.js';
import { type JudgeActivity, type RoundPlace, runRound } from './round.js';

interface RoundOrder {
  readonly kind?: RoundPlace['kind'];
  /** Names the change for people. */
  readonly what?: string;
  /** That of the run. Null: the agents can return only with their update, so the round does not wait for them. */
  readonly watch?: ActivityWatch | null;
}

/** Gives every agent the newest configuration. `stage`: number of the stage before. */
export function agentsTask(
  hosts: DcosHosts,
  access: MesosAccess,
  stage: number,
  { kind = 'last', what = 'the new list of masters', watch = new ActivityWatch('change') }: RoundOrder = {},
): Task {
  let last: RoundEnd | null = null;
  const id = `${stage}.agents`;
  return {
    id,
    kind: 'agents',
    sentence: `give ${what} to the agents`,
    // The update script inspects its agent before and after the upgrade. To do that from here would take two
    // more logins for each agent, so this check only reports the end of the last round.
    check: async ({ outputs }) => {
      if (outputs.configuration === undefined) return { kind: 'refused', failure: noConfiguration };
      if (last?.outcome.kind !== 'done') return { kind: 'to-do', evidence: last?.outcome.evidence ?? [] };
      return { kind: 'done', evidence: last.outcome.evidence, outputs: { agentsLeft: last.left } };
    },
    perform: async (context) => {
      const { configuration: target } = context.outputs;
      invariant(target !== undefined, noConfiguration.message);
      const left = context.outputs.agentsLeft?.map(({ agent }) => agent) ?? [];
      const sources = { ...hosts, signal: context.signal, access, masters: target.masters, left };
      const agentLog = agentLogOfTask(id, context.journal, context.pauseRequested);
      const { elapsedMs, outputs, ignored = [] } = context;
      const judgeActivity: JudgeActivity = async (isExcused) => {
        if (watch === null || ignored.includes('clients')) return null;
        const verdict = await watch.judge({ ...sources, elapsedMs }, outputs.mesosBefore, { isExcused });
        return 'remedy' in verdict ? { ...verdict, remedy: `${verdict.remedy}. ${goOnAnyway}` } : verdict;
      };
      const questions = leaderQuestions(sources, elapsedMs);
      const round = { ...sources, ...questions, target, judgeActivity, context: { ...context, agentLog } };
      last = await runRound(round, agentLog.known(), kind === 'last' ? { kind } : { kind, run: context.run });
      return last.outcome;
    },
  };
}

const noConfiguration = {
  code: 'agents',
  responsible: 'tool',
  message: 'the run has no configuration for the agents',
  seen: ['no task of this run generated a configuration'],
  expected: 'the task `configure` generates it',
  next: ['run `succession agents` when the masters have their configuration'],
} as const;
