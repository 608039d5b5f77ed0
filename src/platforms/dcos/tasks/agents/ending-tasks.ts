// Finds and names the Mesos tasks that a restart of their agent ends.
//
// An agent writes the tasks of a framework to its disk only if that framework has set `checkpoint`. After a
// restart it can't recover the other tasks, and their executors end. Marathon sets it; Mesos' default is false.

import { type AgentReading, type EndingTask, observeAgent } from '../../../../clients/mesos-agent.js';
import type { Address } from '../../../../model/ensemble.js';
import { countWords, firstOf } from '../../../../model/wording.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import type { EndingOnAgent } from '../../../contract/cluster-agents.js';
import type { AgentSources } from './inventory.js';

/** Texts name at most this many agents, frameworks, or tasks of one agent. They count the others. */
const mostNamed = 10;
const maxRequests = 64;

/** Asks each agent for its tasks. `unread`: how many agents did not list them. Read-only; never rejects. */
export async function findEndingTasks(
  { access, masters, signal }: Pick<AgentSources, 'access' | 'masters' | 'signal'>,
  agents: readonly Address[],
  onReading?: (reading: AgentReading) => void,
): Promise<{ readonly found: readonly EndingOnAgent[]; readonly unread: number }> {
  const options = { timeoutMs: 10_000, signal, ask: access.clientThrough(masters) };
  let unread = 0;
  const read = async (agent: Address): Promise<readonly EndingOnAgent[]> => {
    const reading = signal.aborted ? null : await observeAgent(agent, options, 'tasks');
    if (reading !== null) onReading?.(reading);
    if (reading?.kind === 'known')
      return reading.ending.length === 0 ? [] : [{ agent, tasks: reading.ending }];
    unread += 1;
    return [];
  };
  const found = (await mapConcurrent(agents, read, maxRequests)).flat();
  return { found, unread };
}

/** `job.1, job.2 of batch; etl.7 of spark`. */
export function endingTaskWords(tasks: readonly EndingTask[], most: number = mostNamed): string {
  const named = tasks.slice(0, most);
  const groups = [...new Set(named.map(({ framework }) => framework))].map((name) => {
    const ids = named.filter(({ framework }) => framework === name).map(({ id }) => id);
    return `${ids.join(', ')} of ${name}`;
  });
  return [...groups, ...(tasks.length > most ? [`${tasks.length - most} more`] : [])].join('; ');
}

/** `3 tasks`. */
export function endingCountWords(found: readonly EndingOnAgent[]): string {
  return countWords(
    found.reduce((sum, { tasks }) => sum + tasks.length, 0),
    'task',
  );
}

/** The frameworks with their numbers of tasks, and then a line for each of the first agents. */
export function endingLines(found: readonly EndingOnAgent[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const { tasks } of found)
    for (const { framework } of tasks) counts.set(framework, (counts.get(framework) ?? 0) + 1);
  const frameworks = [...counts]
    .sort(([, a], [, b]) => b - a)
    .map(([name, count]) => `${name} (${countWords(count, 'task')})`);
  return [
    `frameworks that do not checkpoint: ${firstOf(frameworks)}`,
    ...found.slice(0, mostNamed).map(({ agent, tasks }) => `${agent}: ${endingTaskWords(tasks)}`),
    ...(found.length > mostNamed ? [`and ${countWords(found.length - mostNamed, 'more agent')}`] : []),
  ];
}

/** The same in one line, for a note. */
export function endingNote(found: readonly EndingOnAgent[]): string {
  const summary = `the restart of ${countWords(found.length, 'agent')} ends ${endingCountWords(found)}`;
  return [summary, ...endingLines(found)].join('; ');
}
