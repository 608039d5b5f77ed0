// The cluster's lock during a recovery.
//
// The lock is a znode, so it exists only while a quorum serves, and the recovery replaces it with all other data.
// Until the servers have started again, a mark on each host keeps other recoveries out: every script checks it.

import type { LockHolder, LockResult } from '../contract/cluster-lock.js';
import { type HeldLock, heldLock } from '../lock/held-lock.js';
import { type LockAccess, readHolder } from '../lock/living-holder.js';

const held = (): ReturnType<HeldLock['confirm']> => Promise.resolve({ kind: 'held' });

/** The lock for the tasks that run without a quorum. It confirms everything, and still notices a suspended process. */
export function lockByHostMarks(access: LockAccess, holder: LockHolder): HeldLock {
  return { ...heldLock(access, holder, true), confirm: held, confirmQuickly: held };
}

/** Takes the lock of an ensemble that still serves, unless a living process has it. An unfinished run loses it. */
export async function lockBeforeStop(access: LockAccess, holder: LockHolder): Promise<LockResult> {
  const reading = await readHolder(access);
  if (reading.kind === 'unknown') return reading;
  if (reading.kind === 'held' && reading.lives) return { kind: 'held', by: reading.by, connected: true };
  return access.lock.acquire(holder, reading.kind === 'held' ? reading.by.token : null, access.signal);
}

/**
 * Takes the lock of the recovered ensemble. A lock from before the servers started (`startedAt`, in ms since 1970)
 * has come back with the data. A later one belongs to a run that has begun on the recovered ensemble.
 */
export async function lockAfterStart(
  access: LockAccess,
  holder: LockHolder,
  startedAt: number,
): Promise<LockResult> {
  const { lock, signal } = access;
  // The session that showed that this process lives can be one that the recovered data do not know.
  await lock.disconnect();
  const view = await lock.holder(signal);
  if (view.kind === 'unknown') return view;
  if (view.kind === 'free') return lock.acquire(holder, null, signal);
  const isOfLaterRun = view.by.run !== holder.run && Date.parse(view.by.since) > startedAt;
  return isOfLaterRun ? view : lock.acquire(holder, view.by.token, signal);
}
