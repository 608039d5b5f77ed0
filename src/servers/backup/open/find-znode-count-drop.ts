// Searches the logs of a folder or an archive for a large fall of the number of znodes. Read-only.

import { buffer } from 'node:stream/consumers';
import { isUsable } from '../../../planner/recovery/choose-disk.js';
import { maxSnapshots } from '../create/restore-window.js';
import { type HistorySnapshot, ZnodeHistory } from '../create/znode-count-drop.js';
import type { DiskContent } from '../../storage/disk/disk-content.js';
import {
  type DiskFile,
  type DiskFiles,
  logsAfter,
  newestFirst,
  sizeOf,
} from '../../storage/disk/disk-files.js';
import { ByteWindow } from '../../storage/formats/byte-window.js';
import { forEachRecord, timedZxidIn } from '../../storage/formats/log-format.js';
import { scanSnapshot, snapshotTailBytes } from '../../storage/formats/snapshot-format.js';
import {
  countingOpen,
  type DiskUnknown,
  type ReadingOptions,
  readingProgress,
  unknownBecause,
} from '../../storage/disk/read-disk.js';

/** A folder without autopurge can have years of files. Beyond what `backup` takes, the search ends at this size. */
const maxBytes = 1024 ** 3;

/** The history up to the last transaction of `content`. Never throws because of a file. */
export async function findZnodeCountDrop(
  disk: DiskFiles,
  content: DiskContent,
  say: ReadingOptions['say'],
): Promise<ZnodeHistory | DiskUnknown> {
  const last = isUsable(content.disk) ? BigInt(content.disk.last.zxid) : 0n;
  const files = disk.listing.files.filter(({ zxid }) => zxid <= last);
  const all = newestFirst(files, 'snapshot');
  const beyond = all.findIndex(
    ({ zxid }, index) =>
      index >= maxSnapshots && sizeOf([...all.slice(0, index + 1), ...logsAfter(files, zxid)]) > maxBytes,
  );
  const snapshots = beyond < 0 ? all : all.slice(0, beyond);
  const logs = logsAfter(files, snapshots.at(-1)?.zxid ?? 0n);
  const open = countingOpen(disk, readingProgress(`${disk.name}: searched`, sizeOf(logs), say));
  try {
    const ended: HistorySnapshot[] = [];
    for (const file of snapshots) ended.push(...(await withTail(disk, file)));
    const history = new ZnodeHistory(ended);
    for (const log of logs) {
      const [window, add] = [new ByteWindow(open(log, 'all')), history.nextLog()];
      try {
        await forEachRecord(window, (record) => {
          if (timedZxidIn(record).zxid <= last) add(record);
        });
      } finally {
        await window.close();
      }
    }
    return history;
  } catch (error) {
    return unknownBecause(error);
  }
}

/** Only a compressed snapshot must be read from its beginning for that. Empty if it then proves invalid. */
async function withTail({ open }: DiskFiles, file: DiskFile): Promise<readonly HistorySnapshot[]> {
  if (!/\.(?:gz|snappy)$/.test(file.name))
    return [{ file, tail: await buffer(open(file, { last: snapshotTailBytes })) }];
  const scan = await scanSnapshot(file.name, open(file, 'all'));
  return scan.kind === 'snapshot' ? [{ file, tail: scan.tail }] : [];
}
