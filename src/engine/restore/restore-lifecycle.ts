// Starts and resumes restores. A restore takes both locks as other runs do (../lifecycle), but has only tasks: it needs no
// gate, because no server changes.

import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import type { LockHolder } from '../contract/cluster-lock.js';
import { offer } from '../contract/next-command.js';
import { markOriginal, readMark, type RunFolder } from '../journal/run-folder.js';
import { releaseEnded } from '../lifecycle/abandon.js';
import {
  aboutProcess,
  holderOf,
  type LifecycleEnd,
  type NewRun,
  openLog,
  removeFolder,
  type RunPorts,
  runStartedEvent,
  withJournalClosed,
  withProcessLock,
  withUnfinishedRun,
} from '../lifecycle/lifecycle.js';
import { noWayBackFromRestore } from '../lifecycle/way-back.js';
import { heldLock, released, unanswered } from '../lock/held-lock.js';
import { takeLock } from '../lock/living-holder.js';
import { endOfTakeover, pausedBy, recordEnd, type Run, type RunEnd, type RunLog } from '../run/run.js';
import { doTasks } from '../tasks/run-tasks.js';

/** A restore that does not get the lock leaves no folder. */
export async function startRestore(ports: RunPorts, request: NewRun): Promise<LifecycleEnd> {
  const { folder, clusterFile } = request;
  await mkdir(folder.path, { recursive: true, mode: 0o700 });
  return withProcessLock(ports, folder, async () => {
    const before = await ports.lock.holder(ports.signal);
    if (before.kind === 'held' && !(await releaseEnded(ports, dirname(dirname(folder.path)), before.by)))
      return removeFolder(folder, { kind: 'locked', by: before.by });
    const { journal, log } = await openLog(ports, folder.journal, null);
    return withJournalClosed(journal, async () => {
      await log.append(runStartedEvent(ports, request));
      const holder = holderOf(ports, folder.run);
      const refusal = await lockOrRefuse(ports, holder, true, clusterFile);
      if (refusal !== null) return removeFolder(folder, refusal);
      await markOriginal(folder);
      return executeRestore(ports, log, holder);
    });
  });
}

/** Continues a restore that was paused, stopped or killed. */
export function resumeRestore(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  return withUnfinishedRun(ports, folder, async (before) => {
    // A process can die between the release of the lock and its last record.
    const isDone =
      before.tasks.filter(({ done }) => done !== null).length === ports.runTasks?.afterRun([]).length;
    const mayBeFree = ports.force === true || isDone || (await readMark(folder)) === 'none';
    const holder = holderOf(ports, before.run);
    const refusal = await lockOrRefuse(ports, holder, mayBeFree, before.clusterFile);
    if (refusal !== null) return refusal;
    await markOriginal(folder);
    const { journal, log } = await openLog(ports, folder.journal, before);
    return withJournalClosed(journal, async () => {
      await log.append({ kind: 'run-resumed', ...aboutProcess(ports) });
      return executeRestore(ports, log, holder);
    });
  });
}

/** Always refuses: clients can already use the znodes that the run has created. */
export function rollbackRestore(ports: RunPorts, folder: RunFolder): Promise<LifecycleEnd> {
  return withUnfinishedRun(ports, folder, async (state) => {
    const { run } = state;
    const failure = noWayBackFromRestore(state);
    const commands = [
      offer({ kind: 'resume', run }, 'finish this restore'),
      offer({ kind: 'abandon', run }, 'or end it, and leave the znodes as they are'),
      ...(failure.commands ?? []),
    ];
    return { kind: 'refused', failure: { ...failure, commands } };
  });
}

/** Null: this process has the lock. */
async function lockOrRefuse(
  ports: RunPorts,
  holder: LockHolder,
  mayBeFree: boolean,
  clusterFile: string,
): Promise<LifecycleEnd | null> {
  const taken = await takeLock(ports, holder, mayBeFree);
  switch (taken.kind) {
    case 'acquired':
      return null;
    case 'held':
      return { kind: 'locked', by: taken.by };
    case 'free':
      return { kind: 'refused', failure: released(holder.run, clusterFile) };
    case 'unknown':
      return { kind: 'refused', failure: unanswered(taken, clusterFile) };
  }
}

function executeRestore(ports: RunPorts, log: RunLog, holder: LockHolder): Promise<RunEnd> {
  const run = { ...ports, log, lock: heldLock(ports, holder, true, log.state().clusterFile) };
  return doRestoreTasks(run).catch((error: unknown) => endOfTakeover(run, error));
}

async function doRestoreTasks(run: Run): Promise<RunEnd> {
  const end = await doTasks(run, { when: 'after-run', stage: null }, run.runTasks?.afterRun([]) ?? []);
  if (end.kind === 'failed') return recordEnd(run, { kind: 'stopped', failure: end.failure });
  if (end.kind === 'interrupted') {
    const paused = pausedBy(run.signal.aborted ? 'abort' : 'pause');
    return paused.kind === 'paused' ? recordEnd(run, paused) : paused;
  }
  const release = await run.lock.release();
  if (release.kind === 'unknown') {
    const reason = "everything is done, but the cluster's lock could not be released";
    return recordEnd(run, { kind: 'paused', reason, seen: [release.reason] });
  }
  await run.log.append({ kind: 'run-finished' });
  return { kind: 'finished' };
}
