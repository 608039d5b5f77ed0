// The state of a run for other processes, such as `succession watch`: a small file, written twice a second at most.

import { rename, rm, writeFile } from 'node:fs/promises';
import type { GateProgress } from '../../engine/gate/wait-for-gate.js';
import type { LiveCondition, LiveReading } from '../../engine/journal/live-state.js';
import { type ServerReport, serverReports } from '../../model/server-report.js';
import type { TaskProgress } from '../../engine/contract/task-data.js';
import type { SessionHost } from '../../engine/lifecycle/lifecycle.js';
import { visible } from '../../model/visible.js';
import type { RunViews } from './run-views.js';

const WRITE_MS = 500;

/**
 * Does `work` with views that also update `file`, and deletes the file after it. Readers never see half a file. Errors of
 * the disk are ignored: the run does not need the file.
 */
export async function withLiveFile<T>(
  file: string,
  { writeProbe, now }: Pick<SessionHost, 'writeProbe' | 'now'>,
  views: RunViews,
  work: (views: RunViews) => Promise<T>,
): Promise<T> {
  let gate: GateProgress | null = null;
  let services: readonly ServerReport[] = [];
  let servicesAt: number | null = null;
  let conditions: readonly LiveCondition[] = [];
  let task: TaskProgress | null = null;
  let writing: Promise<void> | null = null;
  const read = (): LiveReading => ({
    schema: 'succession.live/1',
    at: now(),
    pid: process.pid,
    gate: gate && {
      conditions,
      waitedMs: gate.waitedMs,
      limitMs: gate.limitMs,
      heldMs: gate.heldMs,
      holdMs: gate.holdMs,
    },
    services,
    servicesAt,
    writeProbe: writeProbe.read(),
    task,
    pausing: views.pauseRequested(),
  });
  const write = async (): Promise<void> => {
    try {
      await writeFile(`${file}.new`, `${visible(JSON.stringify(read()))}\n`, { mode: 0o600 });
      await rename(`${file}.new`, file);
    } catch {
      // The dashboard shows less.
    }
    writing = null;
  };
  const lastWrite = async (): Promise<void> => (await writing) ?? undefined;
  const timer = setInterval(() => {
    writing ??= write();
  }, WRITE_MS);
  timer.unref();
  try {
    return await work({
      ...views,
      onRecord: (record, state) => {
        const { kind } = record;
        // An action on a host makes the observations of the last gate obsolete.
        if (kind === 'step-done' || kind === 'step-intent' || kind === 'task-done') gate = null;
        if (kind === 'task-intent' || kind === 'task-acted' || kind === 'task-done' || kind === 'step-acted')
          task = null;
        views.onRecord(record, state);
      },
      onProgress: (progress) => {
        const at = now();
        conditions = progress.conditions.map(({ code, label, state, seen, failureCode }) => {
          const before = gate === null ? undefined : conditions.find((one) => one.code === code);
          const since = before?.state === state ? before.since : at;
          return { code, label, state, seen, since, failureCode };
        });
        gate = progress;
        services = serverReports(progress.services);
        servicesAt = at;
        views.onProgress(progress);
      },
      onServices: (seen) => {
        services = serverReports(seen);
        servicesAt = now();
        views.onServices(seen);
      },
      onTaskProgress: (progress) => {
        task = progress;
        views.onTaskProgress(progress);
      },
    });
  } finally {
    clearInterval(timer);
    await lastWrite();
    await rm(file, { force: true }).catch(() => undefined);
  }
}
