// Gives the znodes of a source their places in the ensemble. Pure.

import { parentPath } from '../storage/formats/transaction-format.js';
import { type FullZnode, isInSubtree } from '../storage/tree/read-znodes.js';

/** In this folder, the root is the empty path, as in a snapshot. */
export const storedPath = (path: string): string => (path === '/' ? '' : path);
export const clientPath = (path: string): string => (path === '' ? '/' : path);

/** `isFiller`: it is wanted only as the parent of another one. */
export interface WantedZnode extends FullZnode {
  readonly isFiller: boolean;
}

export interface RestorePlaces {
  readonly from: string;
  readonly to: string;
  /** The subtrees that a restore neither reads nor writes. */
  readonly reserved: readonly string[];
}

/** Each znode comes before its children, and its whole subtree before its next sibling. Empty: the source lacks the subtree. */
export function wantedZnodes(
  source: readonly FullZnode[],
  { from, to, reserved }: RestorePlaces,
): readonly WantedZnode[] {
  const isReserved = (path: string): boolean => reserved.some((top) => isInSubtree(path, top));
  const wanted = new Map<string, WantedZnode>();
  for (const znode of source) {
    const path = to + znode.path.slice(from.length);
    if (isInSubtree(znode.path, from) && !isReserved(znode.path) && !isReserved(path))
      wanted.set(path, { ...znode, path, isFiller: false });
  }
  const ancestors = new Map(
    from === to ? source.filter(({ path }) => isInSubtree(from, path)).map((one) => [one.path, one]) : [],
  );
  // The loop also reaches the parents that it adds.
  for (const { path: child, acl } of wanted.values()) {
    const path = parentPath(child);
    if (wanted.has(path)) continue;
    const empty = {
      path,
      value: Buffer.alloc(0),
      acl,
      life: { kind: 'persistent' },
      version: 0,
      counter: 0,
    } as const;
    wanted.set(path, { ...(ancestors.get(path) ?? empty), isFiller: true });
  }
  return [...wanted.values()]
    .map((znode) => ({ znode, key: znode.path.replaceAll('/', '\0') }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ znode }) => znode);
}
