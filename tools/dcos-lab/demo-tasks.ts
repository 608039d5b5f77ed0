// The real tasks of the demo: they start before the replacement, and must be the same processes after it.

import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import type { HostsFile } from './lab/lab-file.js';
import { onHost } from './lab/lab-process.js';
import { launchFramework, type TaskProcess } from './real-mesos/frameworks.js';

const tasksPerAgent = 2;
const startLimitMs = 120_000;

/** Reads the process tables of the agents again. */
type CompareTasks = () => Promise<{ readonly areKept: boolean; readonly table: readonly string[] }>;

/** Starts tasks with checkpoints on each agent, and waits for their processes. Null: not all have started in time. */
export async function startDemoTasks(directory: string, file: HostsFile): Promise<CompareTasks | null> {
  const agents = [...file.agents.private, ...file.agents.public];
  const on = async (host: string, command: string): Promise<string> => {
    const { status, stdout, stderr } = await onHost(directory, host, command);
    if (status !== 0) throw new Error(`${host}: ${command}: status ${status}: ${stderr}`);
    return stdout;
  };
  const framework = await launchFramework(on, file.bootstrap, { name: 'demo', count: tasksPerAgent });
  const untilMs = performance.now() + startLimitMs;
  while (performance.now() < untilMs) {
    const before = await framework.processes(agents);
    if (before.length === tasksPerAgent * agents.length)
      return async () => {
        const after = await framework.processes(agents);
        return { areKept: isDeepStrictEqual(before, after), table: tableOf(before, after) };
      };
    await sleep(1000);
  }
  return null;
}

function tableOf(before: readonly TaskProcess[], after: readonly TaskProcess[]): readonly string[] {
  const rows = before.map(({ agent, task, pid }) => [
    agent,
    task,
    pid,
    after.find((one) => one.task === task)?.pid ?? 'ended',
  ]);
  return [['agent', 'task', 'pid before', 'pid after'], ...rows].map((cells) =>
    cells
      .map((cell) => String(cell).padEnd(15))
      .join('')
      .trimEnd(),
  );
}
