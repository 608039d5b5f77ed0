// Finds out whether the server that wrote a snapshot had the tree of its leader. Read-only.
//
// From 3.6, a snapshot ends with the zxid that its server had applied last, and with the digest of that server's own tree
// after it (`DataTree.logZxidDigest`). A logged transaction has the digest that the leader has computed for it, also in
// the log of a follower. So later writes during the snapshot do not matter.

import { isUsable } from '../../../planner/recovery/choose-disk.js';
import type { DiskContent } from '../disk/disk-content.js';
import { type DiskFiles, UnreadableFileError, zxidText } from '../disk/disk-files.js';
import { digestIn } from '../formats/log-format.js';
import { operationsIn } from '../formats/transaction-format.js';
import { firstLogged } from '../disk/log-records.js';
import { readTree } from './read-tree.js';

/** `not-compared`: the snapshot or the transaction has no digest, no log has that transaction, or its digest is wrong. */
export type SnapshotDigest =
  { readonly kind: 'equal' | 'not-compared' } | { readonly kind: 'differ'; readonly reason: string };

/** Judges the snapshot from which a server would start. Throws as `open` does. */
export async function compareSnapshotDigest(
  disk: DiskFiles,
  { needed, snapshotReach: zxid, snapshotDigest, digest, damage }: DiskContent,
): Promise<SnapshotDigest> {
  const snapshot = needed.find(({ file }) => file.kind === 'snapshot');
  if (snapshot === undefined || snapshotDigest === null) return { kind: 'not-compared' };
  const record = await firstLogged(disk, zxid).catch((error: unknown) => {
    // The files count as damaged already, and a recovery can still take their readable part.
    if (error instanceof UnreadableFileError && damage !== null) return undefined;
    throw error;
  });
  const logged = record?.zxid === zxid ? certainDigestIn(record.content) : null;
  if (logged === null) return { kind: 'not-compared' };
  if (logged === snapshotDigest) return { kind: 'equal' };
  // The leader computes a digest in advance. After a write of the root, it can be wrong until no request waits. A server
  // with other znodes still differs at the last transaction.
  const tree = digest === null ? null : await readTree(disk.open, needed, { digest: true });
  if (tree?.kind === 'tree' && tree.digest?.() === digest) return { kind: 'not-compared' };
  return {
    kind: 'differ',
    reason: `${snapshot.file.name} has the digest ${snapshotDigest} after transaction ${zxidText(zxid)}, but the leader has logged ${logged}. So its server had other znodes than the leader`,
  };
}

const digestBytes = 12;

/** A leader before 3.6 logs no digest. The end of a value, or a time to live, can then look like one. */
function certainDigestIn(content: Buffer): string | null {
  const digest = digestIn(content);
  if (digest === null) return null;
  return operationsIn(content.subarray(0, -digestBytes)).length === operationsIn(content).length
    ? digest
    : null;
}

/** The content as damaged if the digests differ. No logged digest then tells which tree a server will load. */
export function withSnapshotDigest(content: DiskContent, compared: SnapshotDigest): DiskContent {
  const { disk, damage: other } = content;
  if (compared.kind !== 'differ' || !isUsable(disk)) return content;
  const damage =
    other === null
      ? ({ kind: 'unproved', reason: compared.reason, newest: null } as const)
      : { ...other, reason: `${other.reason}, and ${compared.reason}` };
  return { ...content, disk: { ...disk, kind: 'damaged', damage }, damage, digest: null };
}
