// Groups the transactions in a subtree into deletions. Pure.
//
// ZooKeeper has no recursive delete. A client deletes the children one by one, and the top znode last, while other clients
// work on. So the search goes back from that last step, through the deletions of the same session. It ends where that session
// has written in the subtree, or has paused. A loop in a shell has a new session for each step. So the deletions of other
// sessions count too, if these sessions have only deleted in the subtree, and nobody has written there in between.

import type { TransactionMark } from '../disk/formats/log-format.js';

/** A transaction in the subtree. `deleted`: the number of znodes. `writes`: it creates or changes one. */
export interface SubtreeStep extends TransactionMark {
  readonly session: bigint;
  readonly deleted: number;
  readonly deletesTop: boolean;
  readonly writes: boolean;
}

export interface Deletion {
  readonly first: SubtreeStep;
  readonly last: SubtreeStep;
  readonly znodes: number;
}

export const maxDeletionPauseMs = 60_000;

/** If somebody has stopped the deletion, or has only emptied the top znode, the last step is one below it. */
export function lastDeletion(steps: readonly SubtreeStep[]): Deletion | undefined {
  const top = steps.findLastIndex(({ deletesTop }) => deletesTop);
  return deletionUpTo(steps, top === -1 ? steps.findLastIndex(({ deleted }) => deleted > 0) : top);
}

/** The deletion that ends with `steps[end]`. */
export function deletionUpTo(steps: readonly SubtreeStep[], end: number): Deletion | undefined {
  const last = steps[end];
  if (last === undefined) return undefined;
  const before = steps.slice(0, end).toReversed();
  const writers = new Set(before.flatMap(({ writes, session }) => (writes ? [session] : [])));
  // The leader deletes a container after its last child, without a session.
  const own = [last, ...before].find(({ deleted, session }) => deleted > 0 && session !== 0n)?.session;
  const series = [last];
  let isInterrupted = false;
  for (const step of before) {
    const { at, session } = series.at(-1) ?? last;
    if (
      at - step.at > (session === 0n ? 2 : 1) * maxDeletionPauseMs ||
      step.deletesTop ||
      (step.writes && step.session === own)
    )
      break;
    if (step.writes) isInterrupted = true;
    else if (step.session === own || !(isInterrupted || writers.has(step.session))) {
      series.push(step);
      isInterrupted = false;
    }
  }
  return {
    first: series.at(-1) ?? last,
    last,
    znodes: series.reduce((sum, { deleted }) => sum + deleted, 0),
  };
}

/** The deletion in which one session has removed the most znodes. */
export function largestDeletion(steps: readonly SubtreeStep[]): Deletion | undefined {
  const bySession = new Map<bigint, { readonly at: number; readonly znodes: number }>();
  let [end, most] = [-1, 0];
  for (const [index, { session, at, deleted, writes }] of steps.entries()) {
    const open = bySession.get(session);
    const znodes =
      deleted + (open === undefined || writes || at - open.at > maxDeletionPauseMs ? 0 : open.znodes);
    bySession.set(session, { at, znodes });
    if (znodes > most) [end, most] = [index, znodes];
  }
  return deletionUpTo(steps, end);
}
