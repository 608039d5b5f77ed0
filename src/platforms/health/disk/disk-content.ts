// What the snapshots and logs of a server amount to: its last transaction, and the files that a start needs.

import { epochOfZxid } from '../../../planner/recovery/choose-disk.js';
import type { Disk, LastTransaction } from '../../../planner/recovery/recovery.js';
import { lastRecordIn, type LogRecord } from './last-record.js';

/** A snapshot or a transaction log. */
export interface DiskFile {
  readonly name: string;
  readonly kind: 'snapshot' | 'log';
  /** The zxid in its name. */
  readonly zxid: bigint;
  /** About its size without the zeros at the end of a log. */
  readonly bytes: number;
  /** In ms since 1970. */
  readonly changedAt: number;
}

/** The file with this name; null if ZooKeeper would not write that name. */
export function diskFile(name: string, bytes: number, changedAt: number): DiskFile | null {
  const [, log, snapshot] =
    /^(?:log\.([\da-f]{1,16})|snapshot\.([\da-f]{1,16})(?:\.gz|\.snappy)?)$/.exec(name) ?? [];
  const zxid = log ?? snapshot;
  if (zxid === undefined) return null;
  return { name, kind: log === undefined ? 'snapshot' : 'log', zxid: BigInt(`0x${zxid}`), bytes, changedAt };
}

/** The files of this kind, the highest zxid first. */
export function newestFirst(files: readonly DiskFile[], kind: DiskFile['kind']): readonly DiskFile[] {
  return files.filter((file) => file.kind === kind).toSorted((a, b) => Number(b.zxid - a.zxid));
}

/** What a `version-2` folder has. */
export interface DiskListing {
  readonly files: readonly DiskFile[];
  /** The names of the two newest snapshots that were written to their end. */
  readonly completeSnapshots: readonly string[];
  /** The texts of these two files. Undefined: there is no such file. */
  readonly currentEpoch: string | undefined;
  readonly acceptedEpoch: string | undefined;
}

/** The end of a log, without the zeros after it. `isWhole`: the log has nothing before these bytes. */
export interface LogTail {
  readonly bytes: Buffer;
  readonly isWhole: boolean;
}

/** Most transactions are small. The second size is eight times ZooKeeper's default limit, `jute.maxbuffer`. */
export const tailSizes = [128 * 1024, 8 * 1024 ** 2] as const;
/** Each crash at the start of a log can leave a log without a transaction. */
const maxEmptyLogs = 10;

/** The last record of all logs. */
export type LastLogged =
  | { readonly kind: 'found'; readonly record: LogRecord }
  | { readonly kind: 'none' }
  | { readonly kind: 'unreadable'; readonly reason: string };

/** Searches the logs from the newest on. `readTail` gets a log, its place from 1, and how many bytes are wanted. */
export async function findLastLogged(
  files: readonly DiskFile[],
  readTail: (log: DiskFile, place: number, bytes: number) => Promise<LogTail>,
): Promise<LastLogged> {
  for (const [index, log] of newestFirst(files, 'log').entries()) {
    let isWhole = false;
    for (const size of tailSizes) {
      const tail = await readTail(log, index + 1, size);
      const record = lastRecordIn(tail.bytes, log.zxid);
      if (record !== null) return { kind: 'found', record };
      isWhole = tail.isWhole;
      if (isWhole) break;
    }
    if (!isWhole || index === maxEmptyLogs)
      return {
        kind: 'unreadable',
        reason: `the end of ${log.name} has no transaction with a right checksum`,
      };
  }
  return { kind: 'none' };
}

/** A disk, with what only the work on its files needs. */
export interface DiskContent {
  readonly disk: Disk;
  /** The snapshots and logs that a start needs, snapshots first. */
  readonly needed: readonly DiskFile[];
  /** The size of all snapshots and logs. */
  readonly allBytes: number;
  /** The highest epoch in the epoch files and in the names of the files, also of a disk that is unusable. */
  readonly highestEpoch: number;
}

/** Pure. `host` names the disk. */
export function diskContent(host: string, listing: DiskListing, logged: LastLogged): DiskContent {
  const { files } = listing;
  const snapshots = newestFirst(files, 'snapshot').filter(({ name }) =>
    listing.completeSnapshots.includes(name),
  );
  const logs = newestFirst(files, 'log').toReversed();
  // A snapshot is made while clients write, so it needs the log that contains its zxid (`FileTxnLog.getLogFiles`).
  // The older snapshot is for the case that the newer one is damaged.
  const firstLog = logs.findLastIndex(({ zxid }) => zxid <= (snapshots.at(-1)?.zxid ?? 0n));
  const lastZxid = logged.kind === 'found' ? logged.record.zxid : -1n;
  // ZooKeeper does not start if its newest log has not even a header.
  const neededLogs = logs.slice(Math.max(firstLog, 0)).filter(({ zxid }) => zxid <= lastZxid);
  const needed = [...snapshots, ...neededLogs];
  const last = lastOf(snapshots[0], logged);
  const [current, accepted] = [epochIn(listing.currentEpoch), epochIn(listing.acceptedEpoch)];
  const lastEpoch = last === null ? 0 : epochOfZxid(last.zxid);
  const namedEpoch = files.reduce((highest, { zxid }) => Math.max(highest, Number(zxid >> 32n)), 0);
  const about = {
    needed,
    allBytes: sizeOf(files),
    highestEpoch: Math.max(current, accepted, lastEpoch, namedEpoch),
  };
  const reason = logged.kind === 'unreadable' ? logged.reason : whyIncomplete(snapshots, neededLogs);
  if (reason !== null) return { ...about, disk: { kind: 'unusable', host, reason } };
  // A new server writes the snapshot of an empty tree, snapshot.0.
  if (last === null || last.zxid === '0x0') return { ...about, disk: { kind: 'empty', host } };
  return {
    ...about,
    disk: { kind: 'data', host, epoch: Math.max(current, lastEpoch), last, bytes: sizeOf(needed) },
  };
}

/** The sum of the sizes. */
export function sizeOf(files: readonly DiskFile[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** A follower that has got the leader's snapshot has that snapshot, but no log with its transactions. */
function lastOf(snapshot: DiskFile | undefined, logged: LastLogged): LastTransaction | null {
  if (logged.kind === 'found' && logged.record.zxid >= (snapshot?.zxid ?? 0n))
    return { zxid: `0x${logged.record.zxid.toString(16)}`, foundIn: 'log', at: logged.record.at };
  if (snapshot === undefined) return null;
  return { zxid: `0x${snapshot.zxid.toString(16)}`, foundIn: 'snapshot', at: snapshot.changedAt };
}

/** ZooKeeper 3.4 starts from logs alone. They have all data only if they begin with the first transaction of all. */
function whyIncomplete(snapshots: readonly DiskFile[], [firstLog]: readonly DiskFile[]): string | null {
  if (snapshots.length > 0 || firstLog === undefined || (firstLog.zxid & 0xffff_ffffn) === 1n) return null;
  return `there is no complete snapshot, and the transactions before ${firstLog.name} are missing`;
}

/** 0 for a file that is missing or has no number. */
export function epochIn(text: string | undefined): number {
  return /^\d{1,10}$/.test(text?.trim() ?? '') ? Number(text) : 0;
}
