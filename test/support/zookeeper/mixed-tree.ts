// The files that a standalone ZooKeeper 3.8.0 wrote for four clients: with ephemeral znodes, closed sessions, a container,
// times to live, access lists, refused `multi`s, and snapshots under writes. It was killed at the zxid 0x197.
//
// The server was healthy, but a quarter of its logged digests are wrong, in stretches of up to 70 transactions. One of
// them is that of 0x55, so it differs from the right one at the end of snapshot.55.

import { join } from 'node:path';
import { openLocalBackup } from '../../../src/servers/backup/open/local-backup.js';
import { readDisk } from '../../../src/servers/storage/disk/read-disk.js';
import { diskBefore } from '../../../src/servers/storage/disk/disk-before-zxid.js';

export const mixedTreeFolder = join(import.meta.dirname, '../../fixtures/mixed-tree');

/** What `srvr` and `dump` said at the end. */
export const reportedByServer = { znodes: 46, sessions: 4, ephemerals: 8 };

/** The files from the snapshot `start` up to the transaction `last`. */
export async function mixedTree(start = 0x192n, last = 0x197n) {
  const folder = await openLocalBackup(mixedTreeFolder, new AbortController().signal);
  if (folder.kind === 'unknown') throw new Error(folder.reason);
  const at = await diskBefore(folder, last + 1n, start);
  const content = await readDisk(at, { transfer: 'as-needed' });
  if (content.kind === 'unknown') throw new Error(content.reason);
  return { ...content, at };
}
