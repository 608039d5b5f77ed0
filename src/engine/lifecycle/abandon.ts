// Ends an unfinished run, so that the cluster is free for another one.

import type { ClusterLock, LockHolder } from '../contract/cluster-lock.js';
import { Journal } from '../journal/journal.js';
import { type LockAccess, readHolder } from '../lock/living-holder.js';
import { lockFolder } from '../lock/process-lock.js';
import {
  readableRun,
  readMark,
  type RunFolder,
  runFolder,
  type RunWithState,
} from '../journal/run-folder.js';
import { isOver } from '../journal/run-state.js';

export interface AbandonPorts extends Omit<LockAccess, 'lock'> {
  readonly lock: Pick<ClusterLock, 'holder' | 'release'>;
  readonly now: () => number;
  readonly by: string;
  /** Releases the lock even if a live process has it. That process then stops before its next change. */
  readonly force: boolean;
}

/**
 * Only `abandoned` has changed something. `was` tells what the run was before: unfinished (`open`), ended already (`over`), or
 * in the hands of a process that still runs and will notice the released lock before its next change (`live`).
 */
export type AbandonEnd =
  | { readonly kind: 'abandoned'; readonly was: 'open' | 'over' | 'live' }
  | { readonly kind: 'in-use'; readonly by: LockHolder }
  | { readonly kind: 'busy' | 'unknown'; readonly reason: string };

/** Releases the cluster's lock of `run`, and journals that. A run of another machine has no `folder` here, and no record. */
export async function abandonRun(
  ports: AbandonPorts,
  folder: RunFolder | null,
  run: string,
  reason = 'ended by the operator',
): Promise<AbandonEnd> {
  const reading = await readHolder(ports);
  if (reading.kind === 'unknown') return unknown(reading.reason);
  const lock = reading.kind === 'held' && reading.by.run === run ? reading : null;
  if (lock?.lives === true && !ports.force) return { kind: 'in-use', by: lock.by };
  const end = await endRun(ports, { run, folder, holder: lock?.by ?? null }, reason);
  return end.kind === 'abandoned' && lock?.lives === true ? { kind: 'abandoned', was: 'live' } : end;
}

/** `holder`: the entry of this run in the cluster's lock, if it has the lock. */
async function endRun(
  ports: AbandonPorts,
  {
    run,
    folder,
    holder,
  }: { readonly run: string; readonly folder: RunFolder | null; readonly holder: LockHolder | null },
  reason: string,
): Promise<AbandonEnd> {
  const folderLock = folder === null ? null : await lockFolder(folder.path);
  const isBusy = folderLock?.kind === 'in-use';
  if (isBusy && !ports.force)
    return { kind: 'busy', reason: `A process works on run ${run}. Stop it first.` };
  try {
    const released = holder === null ? null : await ports.lock.release(holder.token, ports.signal);
    if (released?.kind === 'unknown') return unknown(released.reason);
    if (released?.kind === 'not-held') return unknown('another process took the lock at the same time');
    // Only the process that has the folder may write to its journal.
    if (isBusy) return { kind: 'abandoned', was: 'live' };
    return {
      kind: 'abandoned',
      was: folder === null ? 'open' : await recordAbandoned(ports, folder, reason),
    };
  } finally {
    if (folderLock?.kind === 'locked') await folderLock.release();
  }
}

/**
 * Releases the lock of a run that the state folder `home` shows as ended, and returns whether it did. Such a lock comes back
 * when the data are restored from the backup of that run.
 */
export async function releaseEnded(
  ports: Omit<AbandonPorts, 'force'>,
  home: string,
  { run }: LockHolder,
): Promise<boolean> {
  if (!(await hasEnded(home, run))) return false;
  return (await abandonRun({ ...ports, force: false }, runFolder(home, run), run)).kind === 'abandoned';
}

/** Whether the state folder `home` shows this run as finished or abandoned. */
export async function hasEnded(home: string, run: string): Promise<boolean> {
  const state = await readableRun(runFolder(home, run));
  return state !== null && isOver(state);
}

/**
 * Ends the earlier runs that stopped before they had the cluster's lock. Otherwise a later `resume` would begin a change that
 * the run `begun` has made outdated.
 *
 * @param runs the runs of the cluster, newest first
 */
export async function abandonUnbegun(
  ports: Omit<AbandonPorts, 'force'>,
  runs: AsyncIterable<RunWithState> | readonly RunWithState[],
  begun: string,
): Promise<void> {
  for await (const { folder, state } of runs) {
    if (folder.run === begun) continue;
    // This run had the lock, so it has ended the runs before it in the same way.
    if ((await readMark(folder)) !== 'none') return;
    if (state.status === 'stopped')
      await abandonRun({ ...ports, force: false }, folder, folder.run, `run ${begun} has begun instead`);
  }
}

function unknown(reason: string): AbandonEnd {
  return {
    kind: 'unknown',
    reason: `The cluster's lock could not be released: ${reason}. Try again when a quorum serves.`,
  };
}

/** Journals the end of a run that is not over yet. The caller has its process lock. */
export async function recordAbandoned(
  ports: Pick<AbandonPorts, 'now' | 'by'>,
  folder: RunFolder,
  reason: string,
): Promise<'open' | 'over'> {
  const state = await readableRun(folder);
  if (state === null || isOver(state)) return 'over';
  const journal = await Journal.continue(folder.journal, { now: ports.now, onRecord: () => undefined });
  await journal.append({ kind: 'run-abandoned', by: ports.by, reason });
  await journal.close();
  return 'open';
}
