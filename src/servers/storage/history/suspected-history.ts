// Looks for signs of another history where no common log can prove one. Pure.
//
// Example: zk2 and zk3 lose their disks, elect each other, and count from 0x100000001 again. zk1 has purged its logs of that
// epoch, so nothing can be looked up. But zk2 has a lower zxid than zk1 from a later day. A clock that was set back looks the same.

import { isEmptyTree } from '../disk/disk-content.js';
import { type DiskFiles, newestFirst, zxidText } from '../disk/disk-files.js';
import { formatTimedZxid } from '../disk/log-records.js';
import { counterOf } from '../disk/transaction-chain.js';
import type { TimedZxid } from '../formats/log-format.js';

/** One leader gives the times of an epoch, and its clock can be corrected. The clocks of two leaders can differ more. */
const toleranceMs = { sameEpoch: 1000, otherEpoch: 600_000 };

/**
 * A clause that calls `disk` "it", or null without a sign. `unplaced`: transactions of `disk` of which the logs of `others`
 * do not tell whether they have them.
 */
export function suspicionAbout(
  disk: DiskFiles,
  unplaced: readonly TimedZxid[],
  others: readonly DiskFiles[],
): string | null {
  for (const other of others) {
    const ofOther = emptyStartAfter(other, disk);
    if (ofOther !== null)
      return `it has data from before ${zxidText(ofOther)}, where ${other.name} begins with an empty tree`;
    const own = unplaced.length === 0 ? null : emptyStartAfter(disk, other);
    if (own !== null)
      return `it begins with an empty tree at ${zxidText(own)}, but ${other.name} has earlier data`;
    for (const mine of unplaced) {
      const theirs = other.listing.logStarts.find(
        (start) => isOutOfOrder(mine, start) || isOutOfOrder(start, mine),
      );
      if (theirs !== undefined)
        return `the time of its transaction ${formatTimedZxid(mine)} does not fit that of ${formatTimedZxid(theirs)} on ${other.name}`;
    }
  }
  return null;
}

/** The transaction with which `disk` goes on from an empty tree, if `other` has data from before it. */
function emptyStartAfter(disk: DiskFiles, other: DiskFiles): bigint | null {
  const { files } = disk.listing;
  const first = newestFirst(files, 'log').at(-1)?.zxid ?? 0n;
  const earlier = files.filter(({ zxid }) => zxid < first);
  const beginsEmpty = counterOf(first) === 1n && earlier.length > 0 && earlier.every(isEmptyTree);
  return beginsEmpty && other.listing.files.some((file) => file.zxid < first && !isEmptyTree(file))
    ? first
    : null;
}

/** Whether `a` is from a later time than `b`, although its zxid is not higher. */
function isOutOfOrder(a: TimedZxid, b: TimedZxid): boolean {
  if (a.zxid >= b.zxid) return a.zxid === b.zxid && a.at > b.at;
  return a.at > b.at + toleranceMs[a.zxid >> 32n === b.zxid >> 32n ? 'sameEpoch' : 'otherEpoch'];
}
