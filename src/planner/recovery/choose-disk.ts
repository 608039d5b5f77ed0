// Compares the disks of the survivors. Whole disks come first, in the order of a ZooKeeper election: by `currentEpoch`,
// then by the last zxid.

import { beganAnew, type DiskHistory } from './disk-history.js';
import type { Disk, DiskWithData } from './recovery.js';

/** The upper 32 bits of a zxid `0x…`. */
export function epochOfZxid(zxid: string): number {
  return Number(BigInt(zxid) >> 32n);
}

/** Whether the zxid `a` comes after `b`. Both are `0x…`. */
export function isLaterZxid(a: string, b: string): boolean {
  return BigInt(a) > BigInt(b);
}

/** Whether a server could start from a part of the disk at least. */
export function isUsable(disk: Disk): disk is DiskWithData {
  return disk.kind === 'data' || disk.kind === 'damaged';
}

/** Whether `a` is the better source. The epoch of a damaged disk says nothing about the transactions that it still has. */
function isBetterDisk(a: DiskWithData, b: DiskWithData): boolean {
  if (a.kind !== b.kind) return a.kind === 'data';
  return a.kind === 'damaged' || a.epoch === b.epoch
    ? isLaterZxid(a.last.zxid, b.last.zxid)
    : a.epoch > b.epoch;
}

/** The disks that have data, the best first. Equal disks keep their order. */
export function rankedDisks(disks: readonly Disk[]): readonly DiskWithData[] {
  return disks.filter(isUsable).toSorted((a, b) => Number(isBetterDisk(b, a)) - Number(isBetterDisk(a, b)));
}

/** A disk that was read to its end. */
export interface ReadDisk {
  readonly disk: Disk;
  readonly history: DiskHistory;
}

export type DiskChoice =
  | { readonly kind: 'chosen'; readonly disk: DiskWithData }
  | { readonly kind: 'no-data' }
  /** `best` is the first of `rankedDisks`, but `rival` can have the data that the operator needs. */
  | {
      readonly kind: 'in-doubt';
      readonly best: DiskWithData;
      readonly rival: Disk;
      readonly sign: 'later-transaction' | 'other-history' | 'more-data';
    };

/** A disk with less than a tenth of another one's data is suspect, if that one has at least this size. */
const leastRivalBytes = 1024 ** 2;

/**
 * The best disk. Empty members that have elected each other can have the highest epoch and none of the data. So the
 * operator must choose if another disk with valid files has a later transaction, or if two disks have two histories.
 */
export function chooseDisk(read: readonly ReadDisk[]): DiskChoice {
  // Logs alone never win against an equal disk with a snapshot.
  const sorted = read.toSorted((a, b) => Number(b.history.hasSnapshot) - Number(a.history.hasSnapshot));
  const [best, ...others] = rankedDisks(sorted.map(({ disk }) => disk));
  const own = read.find(({ disk }) => disk === best)?.history;
  if (best === undefined || own === undefined) return { kind: 'no-data' };
  const later = others.find((disk) => hasValidFiles(disk) && isLaterZxid(disk.last.zxid, best.last.zxid));
  if (later !== undefined) return { kind: 'in-doubt', best, rival: later, sign: 'later-transaction' };
  const other = read.find(
    ({ disk, history }) =>
      disk !== best && (beganAnew(own, history) || (disk.kind === 'data' && beganAnew(history, own))),
  );
  if (other !== undefined) return { kind: 'in-doubt', best, rival: other.disk, sign: 'other-history' };
  // If a purge has deleted all that `best` had from the time of the other disk, only their sizes are left to compare.
  const larger = others.find(
    ({ last, bytes }) =>
      BigInt(last.zxid) < (own.oldest ?? 0n) && bytes >= leastRivalBytes && bytes > 10 * best.bytes,
  );
  return larger === undefined
    ? { kind: 'chosen', disk: best }
    : { kind: 'in-doubt', best, rival: larger, sign: 'more-data' };
}

/** A disk of which nothing proves that it lacks a transaction. */
function hasValidFiles(disk: DiskWithData): boolean {
  return disk.kind === 'data' || disk.damage.kind === 'unproved';
}

/** The newest transaction that the server of this disk has had, as far as its files show. */
export function newestZxidOf(disk: Disk): string | null {
  switch (disk.kind) {
    case 'data':
      return disk.last.zxid;
    case 'damaged':
      return disk.damage.newest ?? disk.last.zxid;
    case 'unusable':
      return disk.newest ?? null;
    case 'empty':
      return null;
  }
}

/**
 * The lost members can have had elections that no survivor has seen. If one of them returned with a higher epoch than
 * the recovered ensemble, it would win the next election and erase all writes since the recovery.
 */
const epochStep = 1000;

/** The epoch for all servers of a recovery. `highest`: the highest epoch that is known. */
export function recoveryEpoch(highest: number): number {
  return highest + epochStep;
}

/** Whether the step between two epochs is that of a recovery, and not of elections. */
export function hasRecoveryBetween(earlier: number, later: number): boolean {
  return later - earlier > epochStep / 2;
}

/** A zxid is a signed number of 64 bits, so an epoch must stay below 2^31. This leaves room for later elections. */
export const maxRecoveryEpoch: number = 2 ** 31 - 1_000_000;

/** Whether a backup is a disk that a step has kept. All others have the name of their run. */
export function isKeptDiskName(name: string): boolean {
  return /^disk-\d{1,10}$/.test(name);
}
