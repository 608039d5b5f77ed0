// The agents, frameworks and tasks of Mesos before and after a run.

import type { MesosActivity } from '../../engine/contract/task-data-dcos.js';
import { compact } from '../../model/compact.js';
import { countWords, firstOf, formatList } from '../../model/wording.js';
import type { RunReport } from './report.js';
import { said, type ReportTopic } from './weights.js';

/** Nothing if the run has counted neither. */
export function activityTopics({
  tasks,
  status,
}: Pick<RunReport, 'tasks' | 'status'>): readonly ReportTopic[] {
  const before = tasks.flatMap(({ outputs }) => outputs.mesosBefore ?? []).at(0);
  const after = tasks.flatMap(({ outputs }) => outputs.mesosAfter ?? []).at(-1);
  const label = 'Mesos';
  const former = `Before the run: ${before === undefined ? 'not counted, because no leader was read' : countsOf(before)}.`;
  if (after === undefined) {
    // Only the end of a run counts them again.
    const kind = status === 'finished' ? 'not-observed' : 'course';
    const text = 'Not counted after the change';
    return before === undefined ? [] : [{ label, kind, text, statements: [said('figure', former)] }];
  }
  const { agents, frameworks } = after.missing;
  const isAsBefore = before !== undefined && after.tasks !== null && countsOf(before) === countsOf(after);
  const names = frameworks.map(({ id, name }) => name || id);
  const statements = compact([
    !isAsBefore && said('warning', former),
    agents.length > 0 && said('lost-agents', `Agents that are not back: ${firstOf(agents)}.`),
    names.length > 0 && said('lost-agents', `Frameworks that are not back: ${firstOf(names)}.`),
  ]);
  const text = `${countsOf(after)}${isAsBefore ? ', as before' : ''}`;
  return [{ label, kind: 'mesos-counts', text, statements }];
}

/** More agents are only in the full report. */
const maxAgents = 10;

/** What the updates of agents have done to their tasks, in all processes of the run. */
export function agentTopics({ agentNotes = [] }: Pick<RunReport, 'agentNotes'>): readonly ReportTopic[] {
  if (agentNotes.length === 0) return [];
  const lost = agentNotes.reduce((sum, { lostTasks }) => sum + lostTasks, 0);
  const agentsOf = (notes: typeof agentNotes): string =>
    countWords(new Set(notes.map(({ agent }) => agent)).size, 'agent');
  const kind = lost === 0 ? 'warning' : 'lost-tasks';
  const others = agentNotes.length - maxAgents;
  const statements = compact([
    ...agentNotes
      .toSorted((a, b) => b.lostTasks - a.lostTasks)
      .map(({ agent, seen }, index) => said(index < maxAgents ? kind : 'figure', `${agent}: ${seen}.`)),
    others > 0 && said(kind, `The full report names ${others} more.`),
  ]);
  const text =
    lost === 0
      ? `Tasks have ended on ${agentsOf(agentNotes)}`
      : `${countWords(lost, 'task')} lost on ${agentsOf(agentNotes.filter(({ lostTasks }) => lostTasks > 0))}`;
  return [{ label: 'Tasks', kind, text, statements }];
}

function countsOf({ agents, frameworks, tasks }: MesosActivity): string {
  return formatList([
    countWords(agents.length, 'active agent'),
    countWords(frameworks.length, 'framework'),
    tasks === null ? 'an unknown number of tasks' : countWords(tasks, 'running task'),
  ]);
}
