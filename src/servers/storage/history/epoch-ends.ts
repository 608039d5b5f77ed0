// Finds the znodes that the last transactions of each ended epoch have touched.
//
// A leader that ends can leave proposals in some logs and not in others, or in a log and not in the tree. So these znodes
// are the first to differ between members. A server that outlives its leader goes on in the same log.

import type { DiskFiles } from '../disk/disk-files.js';
import { visitRecords } from '../disk/log-records.js';
import { counterOf } from '../disk/transaction-chain.js';
import { znodeChanges } from '../formats/znode-versions.js';

/** Twice the requests that an ensemble has in progress by default (`globalOutstandingLimit`). */
export const lastTransactions = 2000;

/** The transactions of one epoch that were read, with the paths of the last ones. */
interface EpochEnd {
  readonly first: bigint;
  last: bigint;
  paths: (readonly string[])[];
}

/** Of the newest `epochs` in the logs before `presentEpoch`. The root is the empty path. Throws as `open` does. */
export async function pathsAtEpochEnds(
  disk: DiskFiles,
  presentEpoch: number,
  epochs: number,
): Promise<readonly string[]> {
  const hasLogBefore = (zxid: bigint): boolean =>
    disk.listing.files.some((file) => file.kind === 'log' && file.zxid < zxid);
  const found: EpochEnd[] = [];
  for (let end = BigInt(presentEpoch) << 32n; found.length < epochs && hasLogBefore(end);) {
    const ends = await endsBefore(disk, end - 1n, end);
    const [oldest] = ends;
    if (oldest === undefined) break;
    const start = oldest.first - counterOf(oldest.first);
    const wanted = oldest.last - BigInt(lastTransactions - 1);
    const from = wanted > start ? wanted : start + 1n;
    // The reading can have begun just before the end of that epoch.
    if (from < oldest.first && hasLogBefore(oldest.first)) {
      const earlier = (await endsBefore(disk, from, oldest.first)).find(({ last }) => last > start);
      oldest.paths = [...(earlier?.paths ?? []), ...oldest.paths];
    }
    found.push(...ends.toReversed());
    end = start;
  }
  return [...new Set(found.slice(0, epochs).flatMap(({ paths }) => paths.slice(-lastTransactions).flat()))];
}

/** Reads from a place before `zxid` up to `end`. The oldest first. */
async function endsBefore(disk: DiskFiles, zxid: bigint, end: bigint): Promise<readonly EpochEnd[]> {
  const ends = new Map<bigint, EpochEnd>();
  await visitRecords(disk, zxid, (record) => {
    if (record.zxid >= end) return 'stop';
    const known = ends.get(record.zxid >> 32n) ?? { first: record.zxid, last: record.zxid, paths: [] };
    ends.set(record.zxid >> 32n, known);
    known.last = record.zxid;
    known.paths.push(znodeChanges(record.content).map(({ path }) => path));
    if (known.paths.length > 2 * lastTransactions) known.paths = known.paths.slice(-lastTransactions);
    return 'next';
  });
  return [...ends.values()].toSorted((a, b) => Number(a.first - b.first));
}
