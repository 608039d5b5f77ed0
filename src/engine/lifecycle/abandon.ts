// Ends an unfinished run, so that the cluster is free for another one.

import type { ClusterLock, LockHolder } from '../contract/cluster-lock.js';
import { Journal } from '../journal/journal.js';
import { type LockHost, readHolder } from '../lock/living-holder.js';
import { takeProcessLock } from '../lock/process-lock.js';
import { listRuns, readableRun, readMark, type RunFolder, runFolder } from '../journal/run-folder.js';
import type { RunState } from '../journal/run-state.js';

export interface AbandonHost extends Omit<LockHost, 'lock'> {
  readonly lock: Pick<ClusterLock, 'holder' | 'release'>;
  readonly now: () => number;
  readonly by: string;
  /** Also releases the lock of a live process, which then stops before its next change. */
  readonly force: boolean;
}

/**
 * `over`: the run had ended before. `live`: the lock is released, and a live process will notice that before its next change.
 * Nothing was changed unless `abandoned`.
 */
export type AbandonEnd =
  | { readonly kind: 'abandoned'; readonly was: 'open' | 'over' | 'live' }
  | { readonly kind: 'in-use'; readonly by: LockHolder }
  | { readonly kind: 'busy' | 'unknown'; readonly reason: string };

/** Releases the lock of `run`, and journals that. `folder`: null for a run of another machine. */
export async function abandonRun(
  host: AbandonHost,
  folder: RunFolder | null,
  run: string,
  reason = 'ended by the operator',
): Promise<AbandonEnd> {
  const reading = await readHolder(host);
  if (reading.kind === 'unknown') return unknown(reading.reason);
  const held = reading.kind === 'held' && reading.by.run === run ? reading : null;
  if (held?.lives === true && !host.force) return { kind: 'in-use', by: held.by };
  const release = folder === null ? null : await takeProcessLock(folder.path);
  const isBusy = folder !== null && release === null;
  if (isBusy && !host.force) return { kind: 'busy', reason: `A process works on run ${run}. Stop it first.` };
  try {
    const released = held === null ? null : await host.lock.release(held.by.token, host.signal);
    if (released?.kind === 'unknown') return unknown(released.reason);
    if (released?.kind === 'not-held') return unknown('another process took the lock at the same time');
    const was = isBusy ? 'live' : folder === null ? 'open' : await note(host, folder, reason);
    return { kind: 'abandoned', was: held?.lives === true ? 'live' : was };
  } finally {
    await release?.();
  }
}

/**
 * Releases a lock that a run can't hold any more: it has ended. Data that were restored from a backup contain such a lock. `home`: the state
 * folder. False: the run can continue, or this state folder does not know it.
 */
export async function releaseEnded(
  host: Omit<AbandonHost, 'force'>,
  home: string,
  { run }: LockHolder,
): Promise<boolean> {
  const folder = runFolder(home, run);
  const state = await readableRun(folder);
  if (state === null || !isOver(state)) return false;
  return (await abandonRun({ ...host, force: false }, folder, run)).kind === 'abandoned';
}

/**
 * Ends the runs on the cluster of `begun` that stopped before they had the lock. Otherwise a later `resume` would begin an outdated
 * change. `home`: the state folder.
 */
export async function abandonUnbegun(
  host: Omit<AbandonHost, 'force'>,
  home: string,
  begun: Pick<RunState, 'run' | 'cluster'>,
): Promise<void> {
  for (const run of (await listRuns(home)).filter((one) => one !== begun.run).toReversed()) {
    const folder = runFolder(home, run);
    const state = await readableRun(folder);
    if (state?.cluster !== begun.cluster) continue;
    // That run has ended the ones before it.
    if ((await readMark(folder)) !== 'none') return;
    if (state.status === 'stopped')
      await abandonRun({ ...host, force: false }, folder, run, `run ${begun.run} has begun instead`);
  }
}

function isOver({ status }: RunState): boolean {
  return status === 'finished' || status === 'abandoned';
}

function unknown(reason: string): AbandonEnd {
  return {
    kind: 'unknown',
    reason: `The cluster's lock could not be released: ${reason}. Try again when a quorum serves.`,
  };
}

async function note(host: AbandonHost, folder: RunFolder, reason: string): Promise<'open' | 'over'> {
  const state = await readableRun(folder);
  if (state === null || isOver(state)) return 'over';
  const journal = await Journal.continue(folder.journal, { now: host.now, onRecord: () => undefined });
  await journal.append({ kind: 'run-abandoned', by: host.by, reason });
  await journal.close();
  return 'open';
}
