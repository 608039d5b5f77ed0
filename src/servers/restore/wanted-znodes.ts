// Gives the znodes of a source their places in the ensemble. Pure.

import { parentPath } from '../storage/formats/transaction-format.js';
import type { FatedZnode } from '../storage/tree/read-deleted.js';
import { type FullZnode, isInSubtree } from '../storage/tree/read-znodes.js';

/** In this folder, the root is the empty path, as in a snapshot. */
export const storedPath = (path: string): string => (path === '/' ? '' : path);
export const clientPath = (path: string): string => (path === '' ? '/' : path);

/** `only`: a file with kept values has no more of this znode. */
export interface SourceZnode extends FatedZnode {
  readonly only?: 'value' | 'acl' | undefined;
}

/**
 * A `filler` is wanted only as the parent of another znode. So is a `bystander` that is missing, because somebody else
 * has deleted it. One that exists is compared with the source.
 */
export interface WantedZnode extends FullZnode, Pick<SourceZnode, 'only'> {
  readonly role: 'wanted' | 'bystander' | 'filler';
}

export interface RestorePlaces {
  readonly from: string;
  readonly to: string;
  /** The subtrees that a restore neither reads nor writes. */
  readonly reserved: readonly string[];
  /** The source has the state from before `--overwrite`. A znode that a client has deleted since then stays deleted. */
  readonly isWayBack?: boolean;
}

/** Each znode comes before its children, and its whole subtree before its next sibling. Empty: the source lacks the subtree. */
export function wantedZnodes(
  source: readonly SourceZnode[],
  { from, to, reserved, isWayBack = false }: RestorePlaces,
): readonly WantedZnode[] {
  const isReserved = (path: string): boolean => reserved.some((top) => isInSubtree(path, top));
  const wanted = new Map<string, WantedZnode>();
  for (const { path: former, value, acl, life, version, counter, fate, only } of source) {
    const path = from === to ? former : to + former.slice(from.length);
    // A copy has the whole subtree.
    const role =
      fate === 'taken' || (from === to && (isWayBack || fate === 'spared')) ? 'bystander' : 'wanted';
    if (isInSubtree(former, from) && !isReserved(former) && !isReserved(path))
      wanted.set(path, { path, value, acl, life, version, counter, only, role });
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
    wanted.set(path, { ...(ancestors.get(path) ?? empty), role: 'filler' });
  }
  return [...wanted.values()].sort((a, b) => inTreeOrder(a.path, b.path));
}

const slash = 47;

/** As if the slash were the lowest character. */
function inTreeOrder(a: string, b: string): number {
  for (let at = 0; at < a.length && at < b.length; at += 1) {
    const one = a.codePointAt(at) ?? 0;
    const other = b.codePointAt(at) ?? 0;
    if (one !== other) return one === slash ? -1 : other === slash ? 1 : one - other;
  }
  return a.length - b.length;
}
