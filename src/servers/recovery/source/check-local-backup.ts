// What only the plan checks in a folder or an archive. The run copies what the operator has then confirmed.

import { invariant } from '../../../model/invariant.js';
import { formatZnodeDrop } from '../../backup/create/znode-count-drop.js';
import { findZnodeCountDrop } from '../../backup/open/find-znode-count-drop.js';
import { unknownBecause } from '../../storage/disk/read-disk.js';
import { compareSnapshotDigest, withSnapshotDigest } from '../../storage/tree/snapshot-digest.js';
import { readTree } from '../../storage/tree/read-tree.js';
import type { FoundSource } from './find-point-in-time.js';
import { type ReadingHosts, sourceFacts } from './read-sources.js';
import { sourceRefusal, type SourceRefused, type SourceSearch } from './source-choices.js';

/** The source as damaged if its digests differ, and with a note if its znodes have fallen. Any other source stays as it is. */
export async function checkLocalBackup(
  { say }: ReadingHosts,
  search: SourceSearch,
  found: FoundSource,
): Promise<FoundSource | SourceRefused> {
  const { source } = found;
  const files = found.content.at;
  if (!('path' in source)) return found;
  const digests = await compareSnapshotDigest(files, found.content).catch(unknownBecause);
  if (digests.kind === 'unknown')
    return sourceRefusal(search, `${source.path} can't be read: ${digests.reason}`, [], []);
  const content = { ...withSnapshotDigest(found.content, digests), at: files };
  const facts = sourceFacts(content);
  invariant(facts !== null, 'a source that was found has data');
  const notes =
    source.before === undefined && search.request.subtree === undefined ? await fallNotes(found, say) : [];
  return { ...found, source: { ...source, ...facts }, content, notes: [...found.notes, ...notes] };
}

async function fallNotes({ content }: FoundSource, say: ReadingHosts['say']): Promise<readonly string[]> {
  const history = await findZnodeCountDrop(content.at, content, say);
  if ('reason' in history) return unsearched(history.reason);
  // What is no large fall to an empty tree is none to any tree. That saves the count.
  if (history.fallTo(0) === null) return [];
  const tree = await readTree(content.at.open, content.needed);
  if (tree.kind === 'unknown') return unsearched(tree.reason);
  const fall = history.fallTo(tree.znodes);
  if (fall === null) return [];
  return [
    `In the source, ${formatZnodeDrop(fall)}. This recovery keeps those deletions. To go back to before them, add --before ${fall.before}.`,
  ];
}

function unsearched(reason: string): readonly string[] {
  return [`The source was not searched for a fall of the number of znodes: ${reason}.`];
}
