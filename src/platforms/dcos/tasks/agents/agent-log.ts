// What the journal of a run knows about agents. Mesos forgets an agent that is down; the journal does not.

import { outputsOf, type RecordedTask, type TaskJournal } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import type { AgentLog, UnfinishedAgents } from '../../../contract/cluster-agents.js';

/** The log of the round that is the task `id` of a run. */
export function agentLogOfTask(id: string, journal: TaskJournal, isPausing: () => boolean): AgentLog {
  const ownTask = (): RecordedTask | undefined => journal.tasks().find((task) => task.id === id);
  const known = (): readonly Address[] => knownAgents({ tasks: journal.tasks() });
  return {
    results: () => ownTask()?.agentResults ?? [],
    known,
    listed: (agents, down) => {
      const before = new Set(known());
      const added = agents.filter((agent) => !before.has(agent));
      return journal.append({ kind: 'agents-listed', id, total: agents.length, down, added });
    },
    ended: (result) => journal.append({ kind: 'agent-ended', id, ...result }),
    hasStopped: () => ownTask()?.hasFailed === true,
    isPausing,
  };
}

/** The agents of the preflight and of all rounds of a run, also of rounds that failed. */
export function knownAgents(run: { readonly tasks: readonly RecordedTask[] }): readonly Address[] {
  const ofRounds = run.tasks.flatMap(({ addedAgents = [], agentResults }) =>
    addedAgents.concat(agentResults.map(({ agent }) => agent)),
  );
  return [...new Set([...(outputsOf(run).knownAgents ?? []), ...ofRounds])];
}

/**
 * The unfinished agents after one more run. Only the last round of that run can finish an agent, because
 * earlier rounds gave it an outdated configuration. A run that began no stage has changed no master, so the
 * agents that it only selected need no update.
 */
export function unfinishedAfter(
  before: UnfinishedAgents,
  run: { readonly tasks: readonly RecordedTask[]; readonly stages: readonly unknown[] },
): UnfinishedAgents {
  const lastRound = run.tasks.findLast(({ kind }) => kind === 'agents');
  const results = new Map(lastRound?.agentResults.map(({ agent, result }) => [agent, result]));
  const notDone = (agents: readonly Address[]): readonly Address[] =>
    [...new Set(agents)].filter((agent) => results.get(agent) !== 'done');
  return {
    known: notDone([...before.known, ...(run.stages.length === 0 ? [] : knownAgents(run))]),
    left: notDone([...before.left, ...(outputsOf(run).agentsLeft ?? []).map(({ agent }) => agent)]),
  };
}
