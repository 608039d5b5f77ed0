// The new server list in the forms of configuration management tools.

import type { TaskOutputs } from '../../engine/contract/task-data.js';
import { section, type Section, verbatim } from '../text/document.js';
import type { RunReport } from './report.js';

/** A variable as the tool's files have it. */
export interface ListValue {
  readonly tool: string;
  readonly text: string;
}

type FinishedTasks = readonly { readonly outputs: TaskOutputs }[];

function newList(tasks: FinishedTasks): NonNullable<TaskOutputs['serverList']> {
  return tasks.findLast(({ outputs }) => outputs.serverList !== undefined)?.outputs.serverList ?? [];
}

/** The lines for a template of `zoo.cfg`, with ports and client parts; empty when the server list did not change. */
export function serverListLines(tasks: FinishedTasks): readonly string[] {
  return newList(tasks).map(({ id, value }) => `server.${id}=${value}`);
}

/** The variables to commit after a run; empty when the server list did not change. */
export function serverListValues(tasks: FinishedTasks): readonly ListValue[] {
  const servers = newList(tasks);
  if (servers.length === 0) return [];
  const hosts = servers.map(
    ({ id, host, role }) =>
      `{ id: ${id}, host: ${JSON.stringify(host)}${role === 'observer' ? ', role: observer' : ''} }`,
  );
  return [{ tool: 'Ansible', text: `zookeeper_servers: [${hosts.join(', ')}]` }, ...composeValues(tasks)];
}

const notKnown = '# not known: check this container with `succession status`';

/** Without containers of a known image, the value has the form of the official one. */
function composeValues(tasks: FinishedTasks): readonly ListValue[] {
  const values = tasks.findLast(({ outputs }) => outputs.serverList !== undefined)?.outputs.containerValues;
  if (values === undefined)
    return [
      { tool: 'Docker Compose', text: `ZOO_SERVERS: ${JSON.stringify(serverListLines(tasks).join(' '))}` },
    ];
  return values.flatMap(({ host, lines }) =>
    (lines.length > 0 ? lines : [notKnown]).map((text) => ({ tool: `Docker Compose on ${host}`, text })),
  );
}

/** What to commit, for the whole report. */
export function serverListSection(report: RunReport): readonly Section[] {
  const { tasks } = report;
  // The first value is that of Ansible.
  const values = serverListValues(tasks).slice(0, containerSection(report).length > 0 ? 1 : undefined);
  const lines = serverListLines(tasks);
  if (lines.length === 0) return [];
  return section(
    'Server list for your configuration management',
    verbatim(lines),
    verbatim(values.map(({ tool, text }) => `${tool}: ${text}`)),
  );
}

/** A container that is created again takes its server list from these variables, and not from the files that the run has written. */
export function containerSection({ tasks, status, purpose }: RunReport): readonly Section[] {
  const hasContainers = tasks.some(({ outputs }) => outputs.containerValues !== undefined);
  if (!hasContainers || status !== 'finished' || purpose !== 'apply') return [];
  return section(
    'Give the containers the new server list',
    verbatim(composeValues(tasks).map(({ tool, text }) => `${tool}: ${text}`)),
  );
}
