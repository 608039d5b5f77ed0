// Takes a disk back to a moment: finds the cut in its logs, and the newest snapshot that was finished before it.

import { isUsable } from '../../../planner/recovery/choose-disk.js';
import type { Cut, LastTransaction, PastMoment } from '../../../planner/recovery/recovery.js';
import type { DiskContent } from '../../storage/disk/disk-content.js';
import { type DiskFiles, zxidText, newestFirst } from '../../storage/disk/disk-files.js';
import type { TimedZxid } from '../../storage/formats/log-format.js';
import { firstLogged, formatTimedZxid } from '../../storage/disk/log-records.js';
import type { DiskReading } from '../../storage/disk/read-disk.js';
import { canFollow, counterOf, isFirstOfAll } from '../../storage/disk/transaction-chain.js';
import { transactionsAroundTarget } from './transactions-around-target.js';
import type { TruncationPoint, TargetNotFound, FoundTruncationPoint } from './truncation-point.js';
import { diskBefore } from '../../storage/disk/disk-before-zxid.js';
import { findTime } from './find-time.js';
import { snapshotSpan } from './snapshot-span.js';

export interface TruncatedDisk extends FoundTruncationPoint {
  readonly cut: Cut;
  /** What is left of the disk. */
  readonly content: DiskContent;
}

/** A deletion comes with its place, because that is searched on all disks together. */
export type RecoveryTarget =
  | Exclude<PastMoment, { readonly kind: 'deletion' }>
  | { readonly kind: 'deletion'; readonly path: string; readonly place: FoundTruncationPoint };

/** `read` judges a part of the disk. `acceptsDamage`: logs count even if nothing shows how they began. */
interface CutOptions {
  readonly read: (part: DiskFiles) => Promise<DiskReading>;
  readonly acceptsDamage: boolean;
  /** The znode of Succession, whose writes are not counted. */
  readonly ownNode: string;
}

/** Read-only. Throws as `open` does. */
export async function truncateDisk(
  disk: DiskFiles,
  wanted: RecoveryTarget,
  { read, acceptsDamage, ownNode }: CutOptions,
): Promise<TruncatedDisk | TargetNotFound> {
  const place = await placeOf(disk, wanted);
  if (place.kind === 'miss') return place;
  const { zxid } = place;
  const { start, shown } = await startBefore(disk, zxid);
  const content = await read(await diskBefore(disk, zxid, start));
  if (content.kind === 'unknown') return { kind: 'miss', reason: content.reason };
  if (!isUsable(content.disk) || (start === null && content.epochChanges[0]?.after === 0n && !acceptsDamage))
    return outOfReach(disk, zxid);
  const around = await transactionsAroundTarget(disk, zxid, ownNode);
  const moment = wanted.kind === 'deletion' ? { kind: wanted.kind, path: wanted.path } : wanted;
  const cut = { moment, snapshot: start === null ? null : zxidText(start), ...around };
  const { last } = content.disk;
  // The plan names the damage, and the last transaction before it.
  if (content.damage !== null) return { ...place, cut, content };
  if (
    shown.some((known) => isSkipped(content, BigInt(last.zxid), known)) ||
    !endsAtCut(last, zxid, cut, shown.at(-1) ?? 0n)
  )
    return outOfReach(disk, zxid, BigInt(around.kept.at(-1)?.zxid ?? 0));
  const isExact = canFollow(BigInt(last.zxid), zxid);
  const doubt = isExact
    ? place.doubt
    : `The files have no transaction between ${last.zxid} and ${zxidText(zxid)}.`;
  return { ...place, doubt, cut, content };
}

function placeOf(disk: DiskFiles, moment: RecoveryTarget): TruncationPoint | Promise<TruncationPoint> {
  switch (moment.kind) {
    case 'zxid':
      return { kind: 'found', zxid: BigInt(moment.zxid), notes: [], doubt: null };
    case 'time':
      return findTime(disk, moment.at);
    case 'deletion':
      return moment.place;
  }
}

/** `start`: the zxid of the snapshot, if one fits. `shown`: for each snapshot down to that one, the transaction at which it began. */
async function startBefore(
  disk: DiskFiles,
  cut: bigint,
): Promise<{ readonly start: bigint | null; readonly shown: readonly bigint[] }> {
  const shown: bigint[] = [];
  for (const snapshot of newestFirst(disk.listing.files, 'snapshot').filter(({ zxid }) => zxid < cut)) {
    const span = await snapshotSpan(disk, snapshot);
    shown.push(span?.begin ?? (counterOf(snapshot.zxid) === 0n ? 0n : snapshot.zxid));
    if (span !== null && span.end < cut) return { start: snapshot.zxid, shown };
  }
  return { start: null, shown };
}

/** Whether the logs pass over this transaction. A member that gets the leader's snapshot does not log what is in it. */
function isSkipped({ epochChanges }: DiskContent, last: bigint, zxid: bigint): boolean {
  return zxid > last || epochChanges.some(({ after, first }) => after < zxid && zxid < first);
}

/** Whether no transaction that the logs lack can be on the wrong side of the cut. `inSnapshot`: the last one that the snapshot shows. */
function endsAtCut(
  last: LastTransaction,
  zxid: bigint,
  { moment, kept, givenUp: [next] }: Cut,
  inSnapshot: bigint,
): boolean {
  const reached = BigInt(last.zxid);
  if (moment.kind === 'zxid')
    return reached + 1n === zxid || next === undefined || canFollow(reached, BigInt(next.zxid));
  if (!canFollow(reached, zxid)) return false;
  if (last.foundIn === 'log' || BigInt(kept.at(-1)?.zxid ?? 0) >= inSnapshot) return true;
  // The time of a file is known in whole seconds.
  return moment.kind === 'time' && last.at + 1000 <= moment.at;
}

/** `gapAfter`: the last logged transaction before the cut, if the disk reaches earlier moments. */
async function outOfReach(disk: DiskFiles, cut: bigint, gapAfter = 0n): Promise<TargetNotFound> {
  const earliest = await earliestState(disk, cut);
  const cause =
    gapAfter === 0n
      ? 'its files do not reach back so far'
      : `its logs lack transactions near ${zxidText(gapAfter)}`;
  const then = gapAfter === 0n ? 'The earliest moment' : 'The next moment that it has';
  return {
    kind: 'miss',
    reason: earliest
      ? `${cause}. ${then} is after transaction ${formatTimedZxid(earliest)}: --before ${zxidText(earliest.zxid + 1n)}`
      : `${cause}: no logged transaction follows a finished snapshot`,
  };
}

/** The first transaction from `cut` on, after which the files can give the tree. */
async function earliestState(disk: DiskFiles, cut: bigint): Promise<TimedZxid | undefined> {
  const first = await firstLogged(disk, 0n);
  if (first !== undefined && isFirstOfAll(first.zxid) && first.zxid >= cut) return first;
  const snapshots = newestFirst(disk.listing.files, 'snapshot').toReversed();
  // Earlier snapshots have not led to the cut, so they lead to nothing after it.
  for (const snapshot of snapshots.slice(
    Math.max(
      0,
      snapshots.findLastIndex(({ zxid }) => zxid < cut),
    ),
  )) {
    const span = await snapshotSpan(disk, snapshot);
    const next = await firstLogged(disk, snapshot.zxid + 1n);
    if (span === null || (next !== undefined && !canFollow(snapshot.zxid, next.zxid))) continue;
    const state = await firstLogged(disk, span.end);
    if (state !== undefined && state.zxid + 1n >= cut) return state;
  }
  return undefined;
}
