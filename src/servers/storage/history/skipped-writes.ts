// Reads the transactions of a disk that the served history has skipped, and looks for proof that clients got answers.
//
// A leader that crashes can have logged requests that no follower has. Their clients got no answer, so nothing is lost.
// A majority that was reverted to older disks leaves the same gap, but of acknowledged writes.

import { type DiskFiles, newestFirst } from '../disk/disk-files.js';
import { opensSession, sessionIn, type TimedZxid } from '../formats/log-format.js';
import { znodeChanges } from '../formats/znode-versions.js';
import { visitRecords } from '../disk/log-records.js';
import type { Skipped } from './find-transaction.js';
import { counterOf } from '../disk/transaction-chain.js';

export interface SkippedWrites {
  /** The last transaction before them. Null: no log of the disk has it. */
  readonly shared: TimedZxid | null;
  /** How many of them change a znode of an application. The count ends with the proof. */
  readonly writes: number;
  readonly areAcknowledged: boolean;
}

/**
 * A leader without a quorum gives up after `syncLimit` ticks, usually 10 s. One that was frozen can log requests once more when
 * it wakes up. So it never logs them at three moments that are this far apart.
 */
const apartMs = 60_000;

/** `ownNode`: the parent of Succession's own znodes. Throws as `open` does. */
export async function skippedWrites(
  disk: DiskFiles,
  { after, next }: Skipped,
  ownNode: string,
): Promise<SkippedWrites> {
  const sessionStarts = new Map<bigint, number>();
  const moments: number[] = [];
  const snapshots = newestFirst(disk.listing.files, 'snapshot').map(({ zxid }) => zxid);
  const found = { writes: 0, areAcknowledged: false };
  const seen: { shared?: TimedZxid; first?: bigint; previous?: bigint } = {};
  await visitRecords(disk, after, ({ zxid, at, content }) => {
    if (zxid >= next) return 'stop';
    if (zxid <= after) {
      seen.shared = { zxid, at };
      return 'next';
    }
    seen.first ??= zxid;
    const paths = writtenPaths(content);
    const isWrite = paths.some((path) => !isOwnPath(path, ownNode));
    if ((isWrite || found.writes > 0) && at > (moments.at(-1) ?? -Infinity) + apartMs) moments.push(at);
    if (opensSession(content)) sessionStarts.set(sessionIn(content), at);
    const { previous = zxid } = seen;
    // A client writes only after the start of its session, and all before that, was committed.
    const hasNewSession = paths.length > 0 && (sessionStarts.get(sessionIn(content)) ?? at) < at;
    found.areAcknowledged =
      moments.length >= 3 ||
      ((isWrite || found.writes > 0) && (hasNewSession || after === 0n)) ||
      // A new leader commits all earlier transactions, and a serving member takes snapshots only of committed ones.
      (found.writes > 0 && (previous >> 32n !== zxid >> 32n || snapshots.includes(previous)));
    found.writes += Number(isWrite);
    seen.previous = zxid;
    return found.areAcknowledged ? 'stop' : 'next';
  });
  // Only committed transactions get into a snapshot whose logs the disk does not have.
  const hasSnapshot = snapshots.some(
    (zxid) => counterOf(zxid) > 0n && zxid > after && zxid < (seen.first ?? 0n),
  );
  return {
    shared: seen.shared ?? null,
    writes: found.writes,
    areAcknowledged: found.areAcknowledged || hasSnapshot,
  };
}

/** `security.node` can name a parent that applications use too. */
function isOwnPath(path: string, ownNode: string): boolean {
  return (
    path.startsWith(ownNode) &&
    /^\/(?:lock$|backups$|writes(?:\/|$)|process-|round-trip-)|^$/.test(path.slice(ownNode.length))
  );
}

/** Without the parent of a new znode. */
function writtenPaths(content: Buffer): readonly string[] {
  return znodeChanges(content).flatMap((change) =>
    change.kind === 'count' && change.counter === 'children' ? [] : [change.path],
  );
}
