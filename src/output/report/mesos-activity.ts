// The agents, frameworks and tasks of Mesos before and after a run.

import type { MesosActivity } from '../../engine/contract/task-data-dcos.js';
import { compact } from '../../model/compact.js';
import { countWords, firstOf, formatList } from '../../model/wording.js';
import type { Fact } from '../text/document.js';
import type { RunReport } from './report.js';

/** Nothing if the run has counted neither. */
export function activityFacts({ tasks }: Pick<RunReport, 'tasks'>): readonly Fact[] {
  const before = tasks.flatMap(({ outputs }) => outputs.mesosBefore ?? []).at(0);
  const after = tasks.flatMap(({ outputs }) => outputs.mesosAfter ?? []).at(-1);
  const label = 'Mesos';
  const former = `Before the run: ${before === undefined ? 'not counted, because no leader was read' : countsOf(before)}.`;
  if (after === undefined)
    return before === undefined ? [] : [{ label, text: 'Not counted after the change', more: former }];
  const { agents, frameworks } = after.missing;
  const missing = compact([
    agents.length > 0 && `Agents that are not back: ${firstOf(agents)}.`,
    frameworks.length > 0 &&
      `Frameworks that are not back: ${firstOf(frameworks.map(({ id, name }) => name || id))}.`,
  ]);
  const more = [former, ...missing].join(' ');
  return [{ label, text: countsOf(after), more, ...(missing.length > 0 && { tone: 'warn' }) }];
}

function countsOf({ agents, frameworks, tasks }: MesosActivity): string {
  return formatList([
    countWords(agents.length, 'active agent'),
    countWords(frameworks.length, 'framework'),
    tasks === null ? 'an unknown number of tasks' : countWords(tasks, 'running task'),
  ]);
}
