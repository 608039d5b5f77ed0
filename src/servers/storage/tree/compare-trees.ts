// Finds the znodes in which two sets of files differ. Read-only. It keeps a checksum of each znode of one tree, and no value.

import type { ChangedZnode } from '../../../planner/recovery/tree-changes.js';
import type { DiskFiles } from '../disk/disk-files.js';
import type { DiskUnknown } from '../disk/read-disk.js';
import type { FilePart } from '../disk/transaction-chain.js';
import type { AclEntry } from '../formats/transaction-format.js';
import { isInSubtree, readZnodes } from './read-znodes.js';
import { valueCrc } from './znode-digest.js';

/** `needed`: as in `DiskContent`. */
export interface TreeFiles {
  readonly open: DiskFiles['open'];
  readonly needed: readonly FilePart[];
}

/**
 * What happens to the tree `present` if `source` replaces it. Ephemeral znodes and the subtrees in `ignored` do not count.
 * Never throws because of a host or a file.
 */
export async function compareTrees(
  source: TreeFiles,
  present: TreeFiles,
  ignored: readonly string[],
): Promise<
  | { readonly kind: 'compared'; readonly znodes: readonly ChangedZnode[] }
  | (DiskUnknown & { readonly side: 'source' | 'present' })
> {
  const read = ({ open, needed }: TreeFiles, visit: (path: string, checksum: number) => void) => {
    const ofAcls = new WeakMap<readonly AclEntry[], number>();
    return readZnodes(open, needed, {
      wants: (path) => !ignored.some((top) => isInSubtree(path, top)),
      keep: (data) => valueCrc('', data ?? noValue),
      visit: ({ path, value, acl, life }) => {
        const ofAcl = ofAcls.get(acl) ?? aclChecksum(acl);
        ofAcls.set(acl, ofAcl);
        if (life.kind !== 'ephemeral') visit(path, value ^ ofAcl);
      },
    });
  };
  // The present files come first, because a purge can take them away.
  const unmatched = new Map<string, number>();
  const ofPresent = await read(present, (path, checksum) => unmatched.set(path, checksum));
  if (ofPresent.kind === 'unknown') return { ...ofPresent, side: 'present' };
  const znodes: ChangedZnode[] = [];
  const ofSource = await read(source, (path, checksum) => {
    const now = unmatched.get(path);
    if (now !== checksum) znodes.push({ path, kind: now === undefined ? 'return' : 'change' });
    unmatched.delete(path);
  });
  if (ofSource.kind === 'unknown') return { ...ofSource, side: 'source' };
  for (const path of unmatched.keys()) znodes.push({ path, kind: 'vanish' });
  return { kind: 'compared', znodes };
}

const noValue = Buffer.alloc(0);

function aclChecksum(acl: readonly AclEntry[]): number {
  return valueCrc(JSON.stringify(acl.map((entry) => JSON.stringify(entry)).sort()), noValue);
}
