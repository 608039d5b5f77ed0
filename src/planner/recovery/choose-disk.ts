// Compares the disks of the survivors. Whole disks come first, in the order of a ZooKeeper election: by `currentEpoch`,
// then by the last zxid.

import { invariant } from '../../model/invariant.js';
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
  readonly hasSnapshot: boolean;
  /** The lowest zxid in the names of its files, without the snapshots of an empty tree. */
  readonly oldestZxid: bigint | null;
}

/** What `compareHistory` says about the disk of `host`, whose writes are not shown to be in the first ranked disk. */
export interface ComparedDisk {
  readonly host: string;
  readonly kind: 'other-history' | 'unconfirmed' | 'unknown' | 'unread';
  readonly reason: string;
  readonly suspicion: string | null;
}

export type DiskChoice =
  | { readonly kind: 'chosen'; readonly disk: DiskWithData }
  | { readonly kind: 'no-data' }
  /** `best` is the first of `rankedDisks`, but `rival` can have the data that the operator needs. */
  | {
      readonly kind: 'in-doubt';
      readonly best: DiskWithData;
      readonly rival: Disk;
      readonly sign: 'later-transaction' | 'other-history' | 'suspected-history' | 'more-data';
      /** What the comparison of the histories has found, as a clause. */
      readonly evidence?: string;
    };

/** A disk with less than a tenth of another one's data is suspect, if that one has at least this size. */
const leastRivalBytes = 1024 ** 2;

/** Logs alone never win against an equal disk with a snapshot. */
export function firstRanked<Read extends ReadDisk>(read: readonly Read[]): Read | undefined {
  const sorted = read.toSorted((a, b) => Number(b.hasSnapshot) - Number(a.hasSnapshot));
  const [best] = rankedDisks(sorted.map(({ disk }) => disk));
  return read.find(({ disk }) => disk === best);
}

/**
 * The best disk. Empty members that have elected each other can have the highest epoch and none of the data. So the
 * operator must choose if another disk with valid files has a later transaction, or if two disks have two histories.
 */
export function chooseDisk(read: readonly ReadDisk[], compared: readonly ComparedDisk[]): DiskChoice {
  const first = firstRanked(read);
  if (first === undefined || !isUsable(first.disk)) return { kind: 'no-data' };
  const best = first.disk;
  const disks = read.map(({ disk }) => disk);
  const others = rankedDisks(disks).filter((disk) => disk !== best);
  const later = others.find((disk) => hasValidFiles(disk) && isLaterZxid(disk.last.zxid, best.last.zxid));
  if (later !== undefined) return { kind: 'in-doubt', best, rival: later, sign: 'later-transaction' };
  const other =
    compared.find(({ kind }) => kind === 'other-history') ??
    compared.find(({ suspicion }) => suspicion !== null);
  if (other !== undefined) {
    const rival = disks.find(({ host }) => host === other.host);
    invariant(rival !== undefined, `the compared disk of ${other.host} was read`);
    const sign = other.kind === 'other-history' ? 'other-history' : 'suspected-history';
    return { kind: 'in-doubt', best, rival, sign, evidence: other.suspicion ?? other.reason };
  }
  // If a purge has deleted all that `best` had from the time of the other disk, only their sizes are left to compare.
  const larger = others.find(
    ({ last, bytes }) =>
      BigInt(last.zxid) < (first.oldestZxid ?? 0n) && bytes >= leastRivalBytes && bytes > 10 * best.bytes,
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
