// Finds the last transaction of which a snapshot has a part.
//
// A server applies transactions while it writes a snapshot. Example: snapshot.180 begins, 0x182 deletes /jobs/7, and only
// then the server reaches /jobs. With the logs cut before 0x182, that znode stays deleted.
//
// From 3.6, a snapshot names its last complete transaction. On all versions, its znodes show each later write: a creation or a new value
// by its zxid, a new access list by its counter, and a deletion by the absence of a znode that the logs delete.

import { configurationNode } from '../../../clients/zookeeper/reconfigure.js';
import { type DiskFile, type DiskFiles, newestFirst } from '../../storage/disk/disk-files.js';
import { ByteWindow, FormatError } from '../../storage/formats/byte-window.js';
import { snapshotEnd, uncompressed } from '../../storage/formats/snapshot-format.js';
import { forEachZnode, znodeChanges } from '../../storage/formats/znode-versions.js';
import { visitRecords } from '../../storage/disk/log-records.js';
import { scanFiles } from '../../storage/disk/read-disk.js';
import { canFollow, counterOf } from '../../storage/disk/transaction-chain.js';

export interface SnapshotSpan {
  /** The last transaction up to its name that it shows. A name such as snapshot.200000000 only begins an epoch. */
  readonly begin: bigint;
  /** The last transaction of which it has, or can have, a part. */
  readonly end: bigint;
}

/** Null: the snapshot is not valid. Throws `DiskUnknownError`, and as `open` does for a log. */
export async function snapshotSpan(disk: DiskFiles, snapshot: DiskFile): Promise<SnapshotSpan | null> {
  const scan = (await scanFiles(disk, [snapshot], { transfer: 'without-java' })).get(snapshot.name);
  if (scan?.kind !== 'snapshot') return null;
  // A new server writes it before it serves.
  if (snapshot.zxid === 0n) return { begin: 0n, end: 0n };
  const recorded = snapshotEnd(scan.tail)?.zxid;
  // A server writes one snapshot at a time.
  const next = newestFirst(disk.listing.files, 'snapshot').findLast(({ zxid }) => zxid > snapshot.zxid);
  const meanwhile = await writesAfter(disk, snapshot.zxid, (zxid) =>
    // The server can have been within the transaction after the recorded one.
    recorded === undefined ? zxid <= (next?.zxid ?? zxid) : zxid <= recorded + 1n,
  );
  let begin = counterOf(snapshot.zxid) === 0n ? 0n : snapshot.zxid;
  let end = snapshot.zxid;
  const shows = (zxid = 0n): void => {
    if (zxid > end) end = zxid;
    if (zxid > begin && zxid < snapshot.zxid) begin = zxid;
  };
  shows(recorded);
  const window = new ByteWindow(uncompressed(snapshot.name, disk.open(snapshot, 'all')));
  try {
    await forEachZnode(window, (path, { acl }, zxids) => {
      // Its zxid is the version of the server list.
      if (path !== configurationNode) zxids.forEach((zxid) => shows(zxid));
      meanwhile.deletions.delete(path);
      shows(meanwhile.accessLists.get(aclKey(path, zxids[0] > snapshot.zxid ? zxids[0] : 0n, acl)));
    });
    for (const zxid of meanwhile.deletions.values()) shows(zxid);
    shows(meanwhile.unwatched);
  } catch (error) {
    // The checksum is right, so a later ZooKeeper has written a tree in a format that is not known here.
    if (!(error instanceof FormatError)) throw error;
    shows(meanwhile.last);
  } finally {
    await window.close();
  }
  return { begin, end };
}

/** The writes that leave no zxid in a tree, each with its own. */
interface LaterWrites {
  /** By the path. Only znodes from before the snapshot: the logs create the others again. */
  readonly deletions: Map<string, bigint>;
  /** By {@link aclKey}. */
  readonly accessLists: Map<string, bigint>;
  last: bigint;
  /** Up to this transaction, the snapshot must count as unfinished, because the maps lack writes. Otherwise 0. */
  unwatched: bigint;
}

/** Ten times ZooKeeper's default for the transactions between two snapshots. */
const maxWatched = 1_000_000;

/** `created`: the zxid that has created the znode, or 0 if that was before the snapshot. */
function aclKey(path: string, created: bigint, version: number): string {
  return `${created} ${version} ${path}`;
}

async function writesAfter(
  disk: DiskFiles,
  start: bigint,
  matters: (zxid: bigint) => boolean,
): Promise<LaterWrites> {
  const writes: LaterWrites = { deletions: new Map(), accessLists: new Map(), last: start, unwatched: 0n };
  const { deletions, accessLists } = writes;
  const created = new Map<string, bigint>();
  await visitRecords(disk, start, ({ zxid, content }) => {
    if (zxid <= writes.last) return 'next';
    if (!matters(zxid)) return 'stop';
    if (!canFollow(writes.last, zxid)) {
      writes.unwatched = writes.last;
      return 'stop';
    }
    writes.last = zxid;
    if (created.size + deletions.size + accessLists.size > maxWatched) writes.unwatched = zxid;
    else
      for (const change of znodeChanges(content)) {
        const { kind, path } = change;
        if (kind === 'create') created.set(path, zxid);
        if (kind === 'delete' && !created.delete(path)) deletions.set(path, zxid);
        if (kind === 'count' && change.counter === 'acl')
          accessLists.set(aclKey(path, created.get(path) ?? 0n, change.value), zxid);
      }
    return 'next';
  });
  return writes;
}
