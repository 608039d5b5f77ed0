// Says how many znodes a path has in the data of a disk.

import { countWords } from '../../../model/wording.js';
import type { DiskContent } from '../../storage/disk/disk-content.js';
import type { DiskFiles } from '../../storage/disk/disk-files.js';
import { readTree } from '../../storage/tree/read-tree.js';

/** `has 40 znodes below it`, or `does not exist`. Never throws because of a host or a file. */
export async function formatSubtreeSize(
  open: DiskFiles['open'],
  { needed }: DiskContent,
  top: string,
): Promise<string> {
  const prefix = top === '/' ? top : `${top}/`;
  const found = { top: top === '/', below: 0 };
  const onPath = (path: string): void => {
    if (path.startsWith(prefix)) found.below += 1;
    else if (path === top) found.top = true;
  };
  const tree =
    needed.length === 0
      ? ({ kind: 'unknown', reason: 'no file is usable' } as const)
      : await readTree(open, needed, { onPath });
  if (tree.kind === 'unknown') return `has an unknown number of znodes (${tree.reason})`;
  return found.top ? `has ${countWords(found.below, 'znode')} below it` : 'does not exist';
}
