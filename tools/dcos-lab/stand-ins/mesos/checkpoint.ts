// The data that an agent keeps over a restart: its id and its tasks.

import { execFile, spawn } from 'node:child_process';
import { existsSync, statSync } from 'node:fs';
import { promisify } from 'node:util';
import { readText, writeText } from '../host/host.js';
import { isRecord, numberOf, parseRecord, textOf } from '../web/json.js';

const execute = promisify(execFile);

/** The file `meta/agent.json` in the work folder. */
export interface Checkpoint {
  /** From the first registration. Empty before. */
  readonly id: string;
  /** The last process of each app. */
  readonly tasks: readonly number[];
  /** `app` is a place in `tasks`. `at` is in seconds since 1970. */
  readonly failed: readonly { readonly pid: number; readonly app: number; readonly at: number }[];
}

export function readCheckpoint(path: string): Checkpoint {
  const record = parseRecord(readText(path) ?? '');
  const { tasks, failed } = record;
  return {
    id: textOf(record, 'id'),
    tasks: Array.isArray(tasks) ? tasks.filter((pid) => typeof pid === 'number') : [],
    failed: (Array.isArray(failed) ? failed.filter(isRecord) : []).map((task) => ({
      pid: numberOf(task, 'pid', 0),
      app: numberOf(task, 'app', 0),
      at: numberOf(task, 'at', 0),
    })),
  };
}

export function writeCheckpoint(path: string, checkpoint: Checkpoint): void {
  writeText(path, `${JSON.stringify(checkpoint)}\n`);
}

/** The tasks that still run. Another process can have the same pid. */
export function livingTasks(tasks: readonly number[]): readonly number[] {
  return tasks.filter((pid) => /^(?:\S*\/)?sleep\0/.test(readText(`/proc/${pid}/cmdline`) ?? ''));
}

/** When a task was first looked at, in seconds since 1970. */
export function startOf(pid: number): number {
  return (statSync(`/proc/${pid}`, { throwIfNoEntry: false })?.ctimeMs ?? 0) / 1000;
}

/** Brings `failed` up to date. A process that has just begun may not be `sleep` yet, so only its absence counts. */
export function withFailures(checkpoint: Checkpoint, at: number): Checkpoint {
  const ended = checkpoint.tasks
    .map((pid, app) => ({ pid, app, at }))
    .filter(({ pid }) => !existsSync(`/proc/${pid}`) && !checkpoint.failed.some((task) => task.pid === pid));
  return ended.length === 0 ? checkpoint : { ...checkpoint, failed: [...checkpoint.failed, ...ended] };
}

/**
 * Starts a task and returns its pid. Under systemd it runs in a unit of its own below `mesos_executors.slice`, like the
 * executors of DC/OS.
 */
export async function startTask(name: string): Promise<number> {
  if (!existsSync('/run/systemd/system')) {
    const child = spawn('sleep', ['infinity'], { detached: true, stdio: 'ignore' });
    child.unref();
    return child.pid ?? 0;
  }
  const unit = `mesos-task-${name}`;
  const place = [`--unit=${unit}`, '--slice=mesos_executors.slice', '--collect', '--quiet'];
  await execute('/usr/bin/systemd-run', [...place, '--', '/bin/sleep', 'infinity'], { timeout: 30_000 });
  const shown = await execute('/usr/bin/systemctl', [
    'show',
    '--property=MainPID',
    '--value',
    `${unit}.service`,
  ]);
  return Number(shown.stdout.trim());
}
