// How far back the files of an archive lead, and which member therefore gives it. Pure.

import type { Address } from '../../../model/ensemble.js';
import { isEmptyTree } from '../../storage/disk/disk-content.js';
import { type DiskFile, type DiskListing, newestFirst } from '../../storage/disk/disk-files.js';
import { canFollow, isFirstOfAll } from '../../storage/disk/transaction-chain.js';

/** The default of `autopurge.snapRetainCount`. */
export const maxSnapshots = 3;

/** Logged transactions, each with the next zxid. */
export interface ZxidRange {
  readonly first: bigint;
  readonly last: bigint;
}

/**
 * The oldest snapshot from which the logs lead to their end without a gap. `empty-tree`: they have the first transaction
 * of all. Null: there is no such snapshot. `ranges`: the oldest first.
 */
export function historyStart(
  ranges: readonly ZxidRange[],
  snapshots: readonly DiskFile[],
): DiskFile | 'empty-tree' | null {
  const begin = ranges.findLast(({ first }, index) => {
    const previous = ranges[index - 1]?.last;
    if (previous === undefined) return true;
    // A member does not log what it gets as the leader's snapshot.
    const isReceived = snapshots.some(({ zxid }) => previous < zxid && zxid < first);
    return first > previous && (isReceived || !canFollow(previous, first));
  })?.first;
  if (begin === undefined) return null;
  if (isFirstOfAll(begin)) return 'empty-tree';
  const sorted = newestFirst(snapshots, 'snapshot');
  const before = sorted.find(({ zxid }) => zxid < begin);
  if (before !== undefined && canFollow(before.zxid, begin)) return before;
  return sorted.findLast(({ zxid }) => zxid >= begin) ?? null;
}

/** The earliest moment of an archive: its zxid, and its age by the clock of the member. */
export interface RestoreWindow {
  readonly zxid: bigint;
  readonly ageMs: number;
}

export function restoreWindowOf(start: DiskFile | 'empty-tree', { listedAt }: DiskListing): RestoreWindow {
  return start === 'empty-tree' || isEmptyTree(start)
    ? { zxid: 0n, ageMs: Infinity }
    : { zxid: start.zxid, ageMs: Math.max(0, listedAt - start.changedAt) };
}

/** The reach if the logs have no gap, which their names do not show. Null: the listing has no file. */
export function listedRestoreWindow(listing: DiskListing): RestoreWindow | null {
  const oldest = newestFirst(listing.files, 'snapshot').slice(0, maxSnapshots).at(-1);
  const log = newestFirst(listing.files, 'log').findLast(({ zxid }) => isFirstOfAll(zxid));
  const hasLaterLog = listing.files.some(
    ({ kind, zxid }) =>
      kind === 'log' && log !== undefined && zxid > log.zxid && zxid <= (oldest?.zxid ?? 0n),
  );
  if (log !== undefined && !hasLaterLog) return restoreWindowOf('empty-tree', listing);
  return oldest === undefined ? null : restoreWindowOf(oldest, listing);
}

export interface BackupCandidate {
  readonly address: Address;
  readonly isLeader: boolean;
  /** It has counted wrong digests. */
  readonly isDoubted: boolean;
  /** Null: its disk was not listed. */
  readonly reach: RestoreWindow | null;
}

/**
 * The best first. Each member writes its snapshots at other times, so the histories always differ somewhat. The leader
 * has the most work: it comes before a follower only if its history is more than twice as long.
 */
export function rankedMembers<Candidate extends BackupCandidate>(
  candidates: readonly Candidate[],
): readonly Candidate[] {
  const isShort = ({ reach: own }: Candidate): boolean =>
    own === null ||
    candidates.some(({ reach }) => reach && reach.zxid < own.zxid && reach.ageMs > 2 * own.ageMs);
  return candidates.toSorted(
    (a, b) =>
      Number(a.isDoubted) - Number(b.isDoubted) ||
      Number(isShort(a)) - Number(isShort(b)) ||
      Number(a.isLeader) - Number(b.isLeader) ||
      Number(a.reach === null) - Number(b.reach === null) ||
      Number((a.reach?.zxid ?? 0n) - (b.reach?.zxid ?? 0n)),
  );
}
