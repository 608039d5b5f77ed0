import type { ServerSet } from '../../../../src/model/bit-set.js';
// A possible state of an ensemble at one moment of a scenario.

/** A leader and its serving members. After a split there are two. The model's own state has only one. */
export interface Side {
  readonly leader: number;
  readonly group: ServerSet;
  /** `holders` and `holdersList` of the model's state: servers that can have a write of this leader. */
  readonly holders: ServerSet;
  readonly holdersList: 0 | 1;
}

/**
 * Progress of a disk. Votes are ordered by epoch, then by the writes in it (M.2). The model leaves open which voter has
 * better data. A scenario defines which servers were away during writes.
 */
export interface DiskState {
  /** Elections recorded on this disk, in order. 0 for an empty disk. */
  readonly epoch: number;
  /** Leader of that epoch. Writes of two leaders of one epoch cannot be compared. */
  readonly leader: number;
  /** Index of the moment at which it last served. */
  readonly moment: number;
}

/** Certainty of something that happened before this state: not, perhaps, for certain. */
export type Certainty = 0 | 1 | 2;

/** A possible state of a scenario. The running servers and their lists are the same in all of them. */
export interface World {
  /** By leader. More than one after a split. */
  readonly sides: readonly Side[];
  /** The last leader, while there is none. */
  readonly past: Pick<Side, 'holders' | 'holdersList'>;
  /** Servers with an empty disk, or one that never synced. */
  readonly blank: ServerSet;
  readonly disks: readonly DiskState[];
  /** Servers with every write that was acknowledged up to the last moment. */
  readonly complete: ServerSet;
  readonly split: Certainty;
  readonly loss: Certainty;
}

export const emptyDisk: DiskState = { epoch: 0, leader: -1, moment: -1 };

/** All serving members, of any leader. */
export function servingIn({ sides }: World): ServerSet {
  return sides.reduce((set, { group }) => set | group, 0);
}

/** Whether one disk is known to have better data. */
export function isBetter(one: DiskState, other: DiskState): boolean {
  if (one.epoch !== other.epoch) return one.epoch > other.epoch;
  return one.leader === other.leader && one.moment > other.moment;
}

/** Equal for equal states only. */
export function keyOf({ sides, past, blank, disks, complete, split, loss }: World): string {
  const sideKeys = sides.map((side) => `${side.leader}:${side.group}:${side.holders}:${side.holdersList}`);
  const diskKeys = disks.map((disk) => `${disk.epoch}:${disk.leader}:${disk.moment}`);
  const rest = [past.holders, past.holdersList, blank, complete, split, loss];
  return [sideKeys.join('+'), diskKeys.join(), rest.join()].join('|');
}

/** Removes duplicate states. */
export function distinctWorlds(worlds: readonly World[]): readonly World[] {
  return [...new Map(worlds.map((world) => [keyOf(world), world])).values()];
}
