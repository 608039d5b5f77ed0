// Follows the znodes through a deletion, so that each is known as it was when it was deleted. Read-only.
//
// A recursive deletion takes minutes, and applications go on writing into the part that is still there.

import { type DiskFiles, zxidText } from '../disk/disk-files.js';
import { visitRecords } from '../disk/log-records.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import { canFollow } from '../disk/transaction-chain.js';
import { type Operation, operationsIn, parentPath } from '../formats/transaction-format.js';
import { copyOfValue, type FullZnode, isInSubtree, sharedAcls, writeOf } from './read-znodes.js';

/** A deletion in the subtree `path`. `steps`: the zxids of its transactions, the oldest first. */
export interface DeletionSteps {
  readonly path: string;
  readonly steps: readonly bigint[];
  /** A restore has brought these back, and a client has deleted them since. They count as spared. */
  readonly usedUp: readonly string[];
}

/**
 * `removed`: by the deletion. `taken`: by another session meanwhile. `spared`: it was still there at the end.
 * Absent: the znode is outside the subtree of the deletion, and is as it was before it.
 */
export interface FatedZnode extends FullZnode {
  readonly fate?: 'removed' | 'taken' | 'spared' | undefined;
}

/** `removedTwice`: a client has created these again, and the deletion has removed them again. Their first state counts. */
export interface DeletedZnodes {
  readonly kind: 'read';
  readonly znodes: readonly FatedZnode[];
  readonly removedTwice: readonly string[];
}

type Followed = { -readonly [Key in keyof FatedZnode]: FatedZnode[Key] };

/** `before`: what `readSubtree` gives for `top` just before the first step. They are changed. Never throws because of a host or a file. */
export async function readDeleted(
  disk: DiskFiles,
  before: readonly Followed[],
  top: string,
  { path: deleted, steps, usedUp }: DeletionSteps,
): Promise<DeletedZnodes | DiskUnknown> {
  const znodes = new Map<string, Followed>();
  for (const znode of before) {
    if (isInSubtree(znode.path, deleted)) znode.fate = 'spared';
    znodes.set(znode.path, znode);
  }
  const [removedTwice, aclOf] = [new Set<string>(), sharedAcls()];
  const apply = (operation: Operation, isOwn: boolean): void => {
    const { path } = operation;
    const parent = operation.kind === 'create' ? znodes.get(parentPath(path)) : undefined;
    if (operation.kind === 'create' && parent?.fate !== undefined)
      parent.counter = Math.max(parent.counter >>> 0, operation.parentCversion >>> 0);
    if (!isInSubtree(path, deleted) || !(isInSubtree(path, top) || isInSubtree(top, path))) return;
    const [znode, write] = [znodes.get(path), writeOf(operation, copyOfValue, aclOf)];
    if (znode?.fate === 'removed') {
      if (write.kind === 'deleted' && isOwn) removedTwice.add(path);
    } else if (write.kind === 'created') znodes.set(path, { ...write.fields, fate: 'spared' });
    else if (znode !== undefined)
      Object.assign(znode, write.kind === 'changed' ? write.fields : { fate: isOwn ? 'removed' : 'taken' });
  };
  const [first = 0n] = steps;
  let [reached, done] = [first - 1n, 0];
  try {
    await visitRecords(disk, first, ({ zxid, content }) => {
      if (zxid <= reached) return 'next';
      if (!canFollow(reached, zxid)) return 'stop';
      const isOwn = zxid === steps[done];
      for (const operation of operationsIn(content)) apply(operation, isOwn);
      [reached, done] = [zxid, done + Number(isOwn)];
      return done < steps.length ? 'next' : 'stop';
    });
  } catch (error) {
    return unknownBecause(error);
  }
  if (done < steps.length)
    return {
      kind: 'unknown',
      reason: `its logs lack transactions of the deletion, after ${zxidText(reached)}`,
    };
  for (const znode of usedUp.flatMap((path) => znodes.get(path) ?? [])) znode.fate = 'spared';
  return { kind: 'read', znodes: [...znodes.values()], removedTwice: [...removedTwice] };
}
