// The snapshots and logs of one server, wherever they are: on its host (host-disk.ts) or on this machine (backup/open/).

import {
  type LogScan,
  logHeader,
  timedZxidIn,
  recordPrefixBytes,
  transactionHeaderBytes,
  type TimedZxid,
} from '../formats/log-format.js';
import type { SnapshotScan } from '../formats/snapshot-format.js';

/** A snapshot or a transaction log. For a link, the facts are those of its target. */
export interface DiskFile {
  readonly name: string;
  readonly kind: 'snapshot' | 'log';
  /** The zxid in its name. */
  readonly zxid: bigint;
  readonly size: number;
  /** About its size without the zeros at the end of a log. */
  readonly bytes: number;
  /** In ms since 1970. */
  readonly changedAt: number;
  /** Its device and its inode, as `DEVICE:INODE`. */
  readonly identity: string;
}

/** The kind and the zxid in the name of a file; null if ZooKeeper would not write that name. */
export function parseFileName(name: string): Pick<DiskFile, 'name' | 'kind' | 'zxid'> | null {
  const [, log, snapshot] =
    /^(?:log\.([\da-f]{1,16})|snapshot\.([\da-f]{1,16})(?:\.gz|\.snappy)?)$/.exec(name) ?? [];
  const zxid = log ?? snapshot;
  if (zxid === undefined) return null;
  return { name, kind: log === undefined ? 'snapshot' : 'log', zxid: BigInt(`0x${zxid}`) };
}

/** A file in `version-2` that no server has written there: `log.200000001.gz`, or a log among the snapshots. */
export interface StrayFile {
  readonly path: string;
  /** The zxid in its name, or 0. */
  readonly zxid: bigint;
  readonly size: number;
}

/** Empty for a file of `used`, for an epoch file, and for the draft of a snapshot. */
export function strayFileAt(path: string, size: number, used: readonly DiskFile[]): readonly StrayFile[] {
  const name = path.slice(path.lastIndexOf('/') + 1);
  const zxid = /(?:log|snapshot)\.([\da-f]{1,16})(?![\da-z])/.exec(name)?.[1] ?? '0';
  if (/^snapshot\..*\.tmp$|Epoch/.test(name) || used.some((file) => file.name === name)) return [];
  return [{ path, zxid: BigInt(`0x${zxid}`), size }];
}

type NamedFile = Pick<DiskFile, 'kind' | 'zxid'>;

/** The files of this kind, the highest zxid first. */
export function newestFirst<File extends NamedFile>(
  files: readonly File[],
  kind: File['kind'],
): readonly File[] {
  return files.filter((file) => file.kind === kind).toSorted((a, b) => Number(b.zxid - a.zxid));
}

/**
 * The logs that a server reads after the snapshot with this zxid, the oldest first. They begin with the log that can
 * contain that zxid, even if the next log begins right after it (`FileTxnIterator.init`).
 */
export function logsAfter<File extends NamedFile>(
  files: readonly File[],
  snapshotZxid: bigint,
): readonly File[] {
  const logs = newestFirst(files, 'log').toReversed();
  const first = logs.findLastIndex(({ zxid }) => zxid <= snapshotZxid);
  return logs.slice(Math.max(first, 0));
}

export function sizeOf(files: readonly Pick<DiskFile, 'bytes'>[]): number {
  return files.reduce((sum, { bytes }) => sum + bytes, 0);
}

/** What the `version-2` folders have. */
export interface DiskListing {
  /** `backup`: a run has copied the files while the server wrote them. `folder`: the operator has brought them. */
  readonly origin: 'server' | 'backup' | 'folder';
  readonly files: readonly DiskFile[];
  readonly strayFiles: readonly StrayFile[];
  /** The folder of the logs, or links to logs, if they do not exist. */
  readonly absentLogs: readonly string[];
  /** The first transactions of the oldest log and of the newest ones. */
  readonly logStarts: readonly TimedZxid[];
  /** The numbers in these two files, or 0. */
  readonly currentEpoch: number;
  readonly acceptedEpoch: number;
  /** The time of the listing by the clock of the files, in ms since 1970. */
  readonly listedAt: number;
}

/** A listing has whole seconds, so a file that has changed just before it can change again without a sign. */
export function isSettled({ changedAt }: DiskFile, { listedAt }: DiskListing): boolean {
  return changedAt + 2000 <= listedAt;
}

/** Of so many of the newest logs, a listing has the first transaction. */
export const listedLogStarts = 10;
/** So many bytes of a log contain the zxid and the time of its first transaction, and none of its data. */
export const logStartBytes: number = logHeader.length + recordPrefixBytes + transactionHeaderBytes;

/** The first transaction of a log with these first bytes. Empty if they do not fit its name. */
export function logStartIn(name: string, bytes: Buffer): readonly TimedZxid[] {
  if (bytes.length < logStartBytes) return [];
  const mark = timedZxidIn(bytes.subarray(logHeader.length + recordPrefixBytes));
  return mark.zxid === parseFileName(name)?.zxid && mark.at > 0 ? [mark] : [];
}

/** 0 for a file that is missing or has no number. */
export function epochIn(text: string | undefined): number {
  return /^\d{1,10}$/.test(text?.trim() ?? '') ? Number(text) : 0;
}

/** What the bytes of a file are. */
export type FileScan =
  | LogScan
  | SnapshotScan
  /** `before`: the records of a log before the place that can't be read. */
  | { readonly kind: 'unreadable'; readonly reason: string; readonly before?: LogScan };

/** The host does not answer, so nothing is known about its files. */
export class DiskUnknownError extends Error {}

/** The host answers, but can't read this file. */
export class UnreadableFileError extends Error {}

/** How the reader gets at the files. Each function can throw {@link DiskUnknownError}. */
export interface DiskFiles {
  /** The disk in messages: a host, or the path of a folder. */
  readonly name: string;
  readonly listing: DiskListing;
  /** The bytes from `from` to `to`. Without the zeros at the end of a log. Can throw {@link UnreadableFileError}. */
  readonly open: (file: DiskFile, range: ByteRange) => AsyncIterable<Buffer>;
  /**
   * Scans the files where they are, so that their content does not travel. A file is `unreadable` if that has failed.
   * A log with a smaller `size` than in the listing ends there.
   */
  readonly scanInPlace:
    ((files: readonly DiskFile[], onBytes: (bytes: number) => void) => Promise<readonly FileScan[]>) | null;
}

/** Without `to`: up to the end of the content. `last`: so many bytes at that end. */
export type ByteRange = { readonly from: number; readonly to?: number } | { readonly last: number } | 'all';

/** The same range in a file of this size. */
export function rangeWithin(range: ByteRange, size: number): { readonly from: number; readonly to: number } {
  if (range === 'all') return { from: 0, to: size };
  return 'last' in range
    ? { from: Math.max(0, size - range.last), to: size }
    : { from: range.from, to: Math.min(range.to ?? size, size) };
}

/** `0x…`. */
export function zxidText(zxid: bigint): string {
  return `0x${zxid.toString(16)}`;
}
