// Judges the files of a disk that are no logs. A snapshot can have writes that no log has any more.
//
// Example: zk1 joins a reverted majority, whose leader makes it shorten its log to 0x10000009e. zk1 keeps snapshot.1000000b4,
// and goes on from that tree. Its logs are now those of the leader, but each of its snapshots has the lost writes.

import { buffer } from 'node:stream/consumers';
import {
  type DiskFile,
  type DiskFiles,
  newestFirst,
  zxidText,
  UnreadableFileError,
} from '../disk/disk-files.js';
import { digestIn } from '../formats/log-format.js';
import { snapshotEnd, snapshotTailBytes } from '../formats/snapshot-format.js';
import { visitRecords } from '../disk/log-records.js';
import { scanFiles } from '../disk/read-disk.js';
import { counterOf } from '../disk/transaction-chain.js';
import { findTransaction, hasNeverHadZnodes } from './find-transaction.js';
import { type NotContained, notContained } from './comparison-result.js';
import type { EnsembleHistory } from './ensemble-history.js';
import type { LogSegment } from './log-segments.js';

/** Empty if the served history contains these files as soon as it contains the segments. Throws as `open` does. */
export async function checkFilesBesideLogs(
  disk: DiskFiles,
  segments: readonly LogSegment[],
  served: EnsembleHistory,
): Promise<readonly NotContained[]> {
  const { files, strayFiles } = disk.listing;
  const doubts = strayFiles.flatMap(({ path, size }) =>
    size > 0 ? [notContained('unknown', `it has the file ${path}, which was not read`)] : [],
  );
  const snapshots = newestFirst(files, 'snapshot');
  const runs = segments.flatMap((segment) => segment.runs);
  for (const snapshot of snapshots) {
    const { zxid, name } = snapshot;
    if (runs.some(({ first, last }) => first.zxid - 1n <= zxid && zxid <= last.zxid)) continue;
    // The time of its last transaction is not known, so only a skipped zxid says something.
    const last = { zxid, at: 0 };
    const lookup = counterOf(zxid) === 0n ? null : await findTransaction(served, last, 'logged');
    if (lookup?.kind === 'skipped')
      return [
        notContained(
          'other-history',
          `its ${name} has transactions up to ${zxidText(zxid)} that ${lookup.host} lacks`,
          last,
        ),
      ];
    if (lookup?.kind === 'unread') doubts.push(notContained('unread', lookup.reason));
    if (!leadsIntoEpoch(snapshot, snapshots, segments) && !(await hasNeverHadZnodes(disk, snapshot)))
      doubts.push(notContained('unknown', `no log shows to which history its ${name} belongs`));
  }
  const [newest] = snapshots;
  if (newest !== undefined && doubts.length === 0 && (await differsFromLog(disk, newest)))
    doubts.push(notContained('unknown', `its ${newest.name} has another digest than the leader has logged`));
  return doubts;
}

/** Whether a segment that begins an epoch starts from this snapshot, or the snapshot only marks an election within a segment. */
function leadsIntoEpoch(
  snapshot: DiskFile,
  snapshots: readonly DiskFile[],
  segments: readonly LogSegment[],
): boolean {
  return segments.some(({ first, last }) =>
    snapshot.zxid < first.zxid
      ? counterOf(first.zxid) === 1n && snapshot === snapshots.find(({ zxid }) => zxid < first.zxid)
      : counterOf(snapshot.zxid) === 0n && snapshot.zxid < last.zxid,
  );
}

/** From 3.6, a snapshot has the digest of this server's tree, and each transaction that of the leader's. */
async function differsFromLog(disk: DiskFiles, snapshot: DiskFile): Promise<boolean> {
  const end = snapshot.zxid === 0n ? null : snapshotEnd(await tailOf(disk, snapshot));
  if (end?.digest == null) return false;
  const logged: (string | null)[] = [];
  await visitRecords(disk, end.zxid, ({ zxid, content }) => {
    if (zxid === end.zxid) logged.push(digestIn(content));
    return zxid < end.zxid ? 'next' : 'stop';
  });
  return logged.some((digest) => digest !== null && digest !== end.digest);
}

/** Only a compressed snapshot must be read to its end. */
async function tailOf(disk: DiskFiles, snapshot: DiskFile): Promise<Buffer> {
  if (!/\.(?:gz|snappy)$/.test(snapshot.name))
    return buffer(disk.open(snapshot, { last: snapshotTailBytes }));
  const scan = (await scanFiles(disk, [snapshot], { transfer: 'without-java' })).get(snapshot.name);
  if (scan?.kind === 'unreadable') throw new UnreadableFileError(scan.reason);
  return scan?.kind === 'snapshot' ? scan.tail : Buffer.alloc(0);
}
