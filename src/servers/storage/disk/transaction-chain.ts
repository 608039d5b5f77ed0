// Follows the transactions from a snapshot through the logs, as far as none is missing. Pure.

import { invariant } from '../../../model/invariant.js';
import { type DiskFile, type DiskListing, type FileScan, zxidText } from './disk-files.js';
import {
  type LogScan,
  logHeader,
  recordFrameBytes,
  recordPrefixBytes,
  type RecordRun,
  type TimedZxid,
} from '../formats/log-format.js';

/** The bytes of a file that a server needs. Of a log, that is a range of records, without the header. */
export interface FilePart {
  readonly file: DiskFile;
  readonly from: number;
  readonly to: number;
}

/**
 * The chain goes from the transaction `after` to `first`, which begins a new epoch. The zxids can't tell whether the
 * old epoch had further transactions. `digests`: whether the new leader began with the tree that `after` has left.
 */
export interface EpochChange {
  readonly after: bigint;
  readonly first: bigint;
  readonly digests: 'equal' | 'differ' | 'unknown';
}

/** Bytes of a log that are no valid records. `cut`: the file ends within a record. */
export interface LogFlaw {
  readonly kind: 'broken' | 'cut' | 'unreadable';
  readonly words: string;
}

export interface Chain {
  /** The zxid up to which nothing is missing, and the digest of the tree after it. */
  readonly reached: bigint;
  readonly digest: string | null;
  /** The transaction `reached`. Null if only the snapshot has it. */
  readonly last: TimedZxid | null;
  readonly parts: readonly FilePart[];
  readonly longestBytes: number;
  readonly epochChanges: readonly EpochChange[];
  /** The first flaw after `reached`. It can hide transactions. */
  readonly flaw: LogFlaw | null;
  /** The first valid transaction after those that are missing. Null: no log has a later transaction than `reached`. */
  readonly resumesAt: bigint | null;
}

/** Where a chain begins: a snapshot, or with the zxid 0 an empty tree. */
export type ChainStart = Pick<Chain, 'reached' | 'digest'>;

export interface ScannedLog {
  readonly file: DiskFile;
  readonly scan: FileScan;
}

export const counterOf = (zxid: bigint): bigint => zxid & 0xffff_ffffn;

/** The first transaction of an ensemble. That of a standalone server is 0x1. */
const firstOfAll = 0x1_0000_0001n;

export function isFirstOfAll(zxid: bigint): boolean {
  return zxid === 1n || zxid === firstOfAll;
}

/** Whether the zxids show no missing transaction between these two. */
export function canFollow(previous: bigint, next: bigint): boolean {
  return next === previous + 1n || (next > previous && counterOf(next) === 1n);
}

/** `logs`: the oldest first. `holes`: the `first` of each change of the epoch before which transactions are missing. */
export function followChain(
  start: ChainStart,
  logs: readonly ScannedLog[],
  origin: DiskListing['origin'],
  holes: readonly bigint[],
): Chain {
  let chain: Chain = {
    ...start,
    last: null,
    parts: [],
    longestBytes: 0,
    epochChanges: [],
    flaw: null,
    resumesAt: null,
  };
  for (const log of logs)
    for (const piece of piecesOf(log, origin, log === logs.at(-1))) {
      chain =
        'words' in piece ? { ...chain, flaw: chain.flaw ?? piece } : withRun(chain, log.file, piece, holes);
      if (chain.resumesAt !== null) return chain;
    }
  return chain;
}

function withRun(chain: Chain, file: DiskFile, run: RecordRun, holes: readonly bigint[]): Chain {
  const { reached, parts, flaw } = chain;
  const [first, part] = [run.first.zxid, parts.at(-1)?.file === file ? parts.at(-1) : undefined];
  const longestBytes = Math.max(chain.longestBytes, run.longestBytes);
  // The snapshot has these transactions, or a server has logged them twice. So no flaw before them matters.
  if (run.last.zxid <= reached && parts.length === 0) {
    const isLast = run.last.zxid === reached;
    return { ...chain, flaw: null, ...(isLast && { last: run.last, digest: run.digestAfter }) };
  }
  if (run.last.zxid <= reached) return chain;
  const isNext = first <= reached + 1n;
  const digests = compareDigests(chain.digest, run.digestBefore);
  const beginsEpoch =
    counterOf(first) === 1n && (flaw === null || digests === 'equal') && !holes.includes(first);
  // A part is one range of bytes, which a server must be able to read.
  const joins = (isNext || beginsEpoch) && (part === undefined || flaw === null);
  if (!joins) return { ...chain, resumesAt: first };
  const isChange = !isNext && !(reached === 0n && first === firstOfAll);
  return {
    reached: run.last.zxid,
    digest: run.digestAfter,
    last: run.last,
    parts: [...parts.filter((other) => other !== part), { file, from: part?.from ?? run.from, to: run.to }],
    longestBytes,
    epochChanges: [...chain.epochChanges, ...(isChange ? [{ after: reached, first, digests } as const] : [])],
    flaw: null,
    resumesAt: null,
  };
}

function compareDigests(a: string | null, b: string | null): EpochChange['digests'] {
  if (a === null || b === null) return 'unknown';
  return a === b ? 'equal' : 'differ';
}

/** The runs of a log and the flaws between them, in their order. What a crash leaves at the end of a log is no flaw. */
export function piecesOf(
  { file, scan }: ScannedLog,
  origin: DiskListing['origin'],
  isNewest: boolean,
): readonly (RecordRun | LogFlaw)[] {
  const { name, size } = file;
  if (scan.kind === 'unreadable') {
    const before = scan.before === undefined ? [] : piecesOf({ file, scan: scan.before }, origin, isNewest);
    const valid = before.slice(0, before.findLastIndex((piece) => !('words' in piece)) + 1);
    return [...valid, { kind: 'unreadable', words: `${name} can't be read: ${scan.reason}` }];
  }
  invariant(scan.kind === 'log', `${name} was scanned as a log`);
  // A server has ended between the creation of the log and its first write.
  if (size === 0 && isNewest) return [];
  if (size < logHeader.length)
    return [{ kind: 'broken', words: `${name} has no header: it has only ${size} bytes` }];
  const broken = (place: number): LogFlaw => ({
    kind: 'broken',
    words: `${name} is broken at byte ${place}`,
  });
  const ofRuns = scan.runs.flatMap((run, index) => {
    const place = scan.runs[index - 1]?.to ?? logHeader.length;
    return run.from === place ? [run] : [broken(place), run];
  });
  const end = scan.runs.at(-1)?.to ?? logHeader.length;
  const ending = endingOf(scan, end, size);
  const cut = { kind: 'cut', words: `${name} is cut off in the record at byte ${end}` } as const;
  return [
    ...(scan.hasHeader ? [] : [broken(0)]),
    ...ofRuns,
    ...(ending === 'broken' ? [broken(end)] : []),
    // The backup of a running server ends where the server was writing.
    ...(ending === 'cut' && origin !== 'backup' ? [cut] : []),
  ];
}

/** A crash leaves the beginning of a record, and then the zeros with which the server has filled the log in advance. */
function endingOf(
  { contentEnd, claimedBytes }: LogScan,
  end: number,
  size: number,
): 'usual' | 'cut' | 'broken' {
  if (contentEnd <= end) return 'usual';
  if (contentEnd > end + recordPrefixBytes + claimedBytes) return 'broken';
  return end + recordFrameBytes + claimedBytes > size ? 'cut' : 'usual';
}

/** `the transactions 0x100000005 to 0x100000009 are missing`. `next`: the first transaction after them. */
export function formatMissingZxids(reached: bigint, next: bigint): string {
  if (next <= reached + 1n) return `the transactions after ${zxidText(reached)} can't be loaded`;
  if (reached >> 32n === next >> 32n)
    return `the transactions ${zxidText(reached + 1n)} to ${zxidText(next - 1n)} are missing`;
  return reached === 0n
    ? `the transactions before ${zxidText(next)} are missing`
    : `transactions between ${zxidText(reached)} and ${zxidText(next)} are missing`;
}
