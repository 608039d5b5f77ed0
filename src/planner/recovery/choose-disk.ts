// Compares the disks of the survivors as a ZooKeeper election would: by `currentEpoch`, then by the last zxid.

import type { Disk, DiskWithData } from './recovery.js';

/** The upper 32 bits of a zxid `0x…`. */
export function epochOfZxid(zxid: string): number {
  return Number(BigInt(zxid) >> 32n);
}

/** Whether the zxid `a` comes after `b`. Both are `0x…`. */
export function isLaterZxid(a: string, b: string): boolean {
  return BigInt(a) > BigInt(b);
}

/** Whether a server with the disk `a` would win an election against one with `b`. */
export function isNewerDisk(a: DiskWithData, b: DiskWithData): boolean {
  return a.epoch === b.epoch ? isLaterZxid(a.last.zxid, b.last.zxid) : a.epoch > b.epoch;
}

/** The disks that have data, the best first. Equal disks keep their order. */
export function rankedDisks(disks: readonly Disk[]): readonly DiskWithData[] {
  return disks
    .filter((disk) => disk.kind === 'data')
    .toSorted((a, b) => Number(isNewerDisk(b, a)) - Number(isNewerDisk(a, b)));
}

export type DiskChoice =
  | { readonly kind: 'chosen'; readonly disk: DiskWithData }
  | { readonly kind: 'no-data' }
  /** `best` has the highest epoch, but `rival` can have the data that the operator needs. */
  | {
      readonly kind: 'in-doubt';
      readonly best: DiskWithData;
      readonly rival: DiskWithData;
      readonly sign: 'later-transaction' | 'more-data';
    };

/** A disk with less than a tenth of another one's data is suspect, if that one has at least this size. */
const leastRivalBytes = 1024 ** 2;

/**
 * The best disk. Empty members that have elected each other can have the highest epoch and none of the data. So if
 * a disk with a lower epoch has a later transaction or far more data, the operator must choose.
 */
export function chooseDisk(disks: readonly Disk[]): DiskChoice {
  const [best, ...others] = rankedDisks(disks);
  if (best === undefined) return { kind: 'no-data' };
  const later = others.find(({ last }) => isLaterZxid(last.zxid, best.last.zxid));
  if (later !== undefined) return { kind: 'in-doubt', best, rival: later, sign: 'later-transaction' };
  const larger = others.find(
    ({ last, bytes }) => last.zxid !== best.last.zxid && bytes >= leastRivalBytes && bytes > 10 * best.bytes,
  );
  return larger === undefined
    ? { kind: 'chosen', disk: best }
    : { kind: 'in-doubt', best, rival: larger, sign: 'more-data' };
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

/** A zxid is a signed number of 64 bits, so an epoch must stay below 2^31. This leaves room for later elections. */
export const maxRecoveryEpoch: number = 2 ** 31 - 1_000_000;
