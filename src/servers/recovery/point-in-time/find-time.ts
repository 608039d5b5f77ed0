// Finds the first transaction at or after a time.
//
// A transaction has the time of its leader's clock. The next leader's clock can be behind, and the same time then comes twice.
// The cut is at the first one, so no kept transaction has a later time than the operator has named.

import { newestFirst, type DiskFiles } from '../../storage/disk/disk-files.js';
import type { RecordRun } from '../../storage/formats/log-format.js';
import { firstLogged, formatTimedZxid } from '../../storage/disk/log-records.js';
import { outlineOf } from '../../storage/history/log-segments.js';
import type { TruncationPoint } from './truncation-point.js';

/** Logs that are so much older than the time are not read. A clock in a wrong time zone is off by less. */
const maxClockErrorMs = 24 * 3_600_000;
const logsAtOnce = 16;

/** `at`: in ms since 1970. Throws as `open` does. */
export async function findTime(disk: DiskFiles, at: number): Promise<TruncationPoint> {
  const unread = [...newestFirst(disk.listing.files, 'log')];
  let runs: readonly RecordRun[] = [];
  while (unread.length > 0 && (runs[0]?.first.at ?? at) > at - maxClockErrorMs) {
    const { segments } = await outlineOf(disk, unread.splice(0, logsAtOnce).toReversed());
    runs = [...segments.flatMap((segment) => segment.runs), ...runs];
  }
  const run = runs.find(({ first, last }) => Math.max(first.at, last.at) >= at);
  const cut = run && (await firstLogged(disk, run.first.zxid, (record) => record.at >= at));
  if (cut === undefined) {
    const last = runs.at(-1)?.last;
    const reason = last
      ? `its logs end before that time, with ${formatTimedZxid(last)}. Check the time zone. To get all its data, leave out --before`
      : 'it has no logged transaction';
    return { kind: 'miss', reason };
  }
  const behind = runs.find(({ first }) => first.zxid > cut.zxid && first.at < at)?.first;
  const notes = behind
    ? [`A leader's clock was behind: ${formatTimedZxid(behind)} comes after the cut, and is given up too.`]
    : [];
  return { kind: 'found', zxid: cut.zxid, notes, doubt: null };
}
