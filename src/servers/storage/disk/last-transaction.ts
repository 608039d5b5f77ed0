// Looks at single transactions of a disk, without reading it to its end. They say nothing about those around them.

import { type DiskFiles, newestFirst } from './disk-files.js';
import { type RecordRun, scanLog, type TimedZxid } from '../formats/log-format.js';

/** Most transactions are small. The second size is eight times ZooKeeper's default limit, `jute.maxbuffer`. */
const tailSizes = [128 * 1024, 8 * 1024 ** 2] as const;
/** Each crash at the start of a log can leave a log without a transaction. */
const maxEmptyLogs = 10;

/** The newest transaction in the logs. Null if they show none. Throws as `open` does. */
export async function lastLogged({ listing, open }: DiskFiles): Promise<TimedZxid | null> {
  for (const log of newestFirst(listing.files, 'log').slice(0, maxEmptyLogs))
    for (const last of tailSizes) {
      const { runs, contentEnd } = await scanLog(open(log, { last }), 1);
      // The data of a znode can contain a log too.
      const run = runs.findLast(({ first }) => first.zxid >= log.zxid);
      if (run !== undefined) return run.last;
      if (contentEnd < last / 2) break;
    }
  return null;
}

/** Enough for the header of a log, and for a transaction that opens a session. */
const firstRecordBytes = 128;

/** The first transaction after `zxid`, if it begins a log and is short. Throws as `open` does. */
export async function firstRunAfter({ listing, open }: DiskFiles, zxid: bigint): Promise<RecordRun | null> {
  const log = newestFirst(listing.files, 'log').findLast((file) => file.zxid > zxid);
  if (log === undefined) return null;
  const [run] = (await scanLog(open(log, { from: 0, to: Math.min(log.size, firstRecordBytes) }))).runs;
  return run?.first.zxid === log.zxid ? run : null;
}
