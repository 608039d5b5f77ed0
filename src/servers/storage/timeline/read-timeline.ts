// Reads the logs of one disk once, from one moment to another. Read-only.

import { buffer } from 'node:stream/consumers';
import type { PastMoment } from '../../../planner/recovery/recovery.js';
import {
  type DiskFile,
  type DiskFiles,
  logStartBytes,
  logStartIn,
  newestFirst,
  sizeOf,
  UnreadableFileError,
} from '../disk/disk-files.js';
import { isEmptyTree } from '../disk/disk-content.js';
import { counterOf, isFirstOfAll, canFollow, piecesOf } from '../disk/transaction-chain.js';
import { countingOpen, type ReadingOptions, readingProgress } from '../disk/read-disk.js';
import { scanLog, type TimedZxid, timedZxidIn } from '../formats/log-format.js';
import type { LoggedSpan } from './ranking.js';
import { Timeline, type TimelineLines, type TimelineQuestion } from './timeline.js';

export type LoggedMoment = Exclude<PastMoment, { readonly kind: 'deletion' }>;

/** From the first transaction at or after `since`, to the last one before `until`. */
export interface TimelineSpan {
  readonly since: LoggedMoment | undefined;
  readonly until: LoggedMoment | undefined;
}

export interface ReadTimeline extends TimelineLines {
  /** The first transaction in the logs, and the last one that was read. */
  readonly oldest: TimedZxid | null;
  readonly newest: TimedZxid | null;
  /** Whether the logs begin at or before `since`, or with the first transaction of the ensemble. */
  readonly reachesBack: boolean;
  /** The transactions between the two moments. */
  readonly span: (LoggedSpan & { transactions: number }) | null;
  /** The logs lack transactions between `first` and `last`. */
  readonly gaps: readonly LoggedSpan[];
  /** A clause for each damaged place. */
  readonly flaws: readonly string[];
}

/** Only files that are no logs of one server have more gaps or flaws. */
const maxFaults = 100;

/** Throws `DiskUnknownError` if the host does not answer. */
export async function readTimeline(
  disk: DiskFiles,
  question: TimelineQuestion & TimelineSpan,
  say?: ReadingOptions['say'],
): Promise<ReadTimeline> {
  const [isSince, isUntil] = [isFrom(question.since, true), isFrom(question.until, false)];
  const all = newestFirst(disk.listing.files, 'log');
  const logs = (await logsSince(disk, all, question.since)).toReversed();
  const open = countingOpen(disk, readingProgress(`${disk.name}: read`, sizeOf(logs), say));
  const snapshots = newestFirst(disk.listing.files, 'snapshot').filter(({ zxid }) => counterOf(zxid) > 0n);
  const timeline = new Timeline(question);
  const [gaps, flaws]: [LoggedSpan[], string[]] = [[], []];
  const read: { -readonly [Key in 'oldest' | 'newest' | 'span']: ReadTimeline[Key] } & { isOver: boolean } = {
    oldest: await startOf(disk, all.at(-1)),
    newest: null,
    span: null,
    isOver: false,
  };
  const visit = (content: Buffer): void => {
    const [previous, mark] = [read.newest, timedZxidIn(content)];
    // A server can log a transaction twice.
    if (read.isOver || (previous !== null && mark.zxid <= previous.zxid)) return;
    read.oldest ??= mark;
    read.newest = mark;
    const isInSpan = read.span !== null || isSince(mark);
    if (previous !== null) {
      const isNext = mark.zxid === previous.zxid + 1n;
      // A member does not log what it gets in the leader's snapshot.
      const isWhole =
        isNext ||
        (canFollow(previous.zxid, mark.zxid) &&
          !snapshots.some(({ zxid }) => previous.zxid < zxid && zxid < mark.zxid));
      if (isWhole && isInSpan) timeline.events.follow(previous, mark, !isNext);
      if (!isWhole && gaps.length < maxFaults) gaps.push({ first: previous, last: mark });
    }
    read.isOver = isUntil(mark);
    if (read.isOver || !isInSpan) return;
    read.span ??= { first: mark, last: mark, transactions: 0 };
    read.span.last = mark;
    read.span.transactions += 1;
    timeline.add(content, mark);
  };
  for (const file of logs) {
    const failures: string[] = [];
    const chunks = async function* (): AsyncGenerator<Buffer> {
      try {
        for await (const chunk of open(file, 'all')) {
          yield chunk;
          if (read.isOver) return;
        }
      } catch (error) {
        if (!(error instanceof UnreadableFileError)) throw error;
        failures.push(error.message);
      }
    };
    const before = await scanLog(chunks(), 0, visit);
    const [reason] = failures;
    const scan = reason === undefined ? before : ({ kind: 'unreadable', reason, before } as const);
    const pieces = piecesOf({ file, scan }, disk.listing.origin, file === all[0]);
    // A reading that has stopped ends within a record.
    const known = read.isOver
      ? pieces.slice(0, pieces.findLastIndex((one) => !('words' in one)) + 1)
      : pieces;
    flaws.push(...known.flatMap((piece) => ('words' in piece ? [piece.words] : [])).slice(0, maxFaults));
    if (read.isOver) break;
  }
  const { oldest, newest, span, isOver } = read;
  const [later] = snapshots;
  if (!isOver && later !== undefined && later.zxid > (newest?.zxid ?? 0n))
    flaws.push(`${later.name} has later transactions than the logs`);
  flaws.push(...disk.listing.absentLogs.map((path) => `${path} does not exist`));
  const reachesBack = oldest !== null && (beginsHistory(disk, oldest) || !isSince(oldest));
  return { ...timeline.finish(), oldest, newest, reachesBack, span, gaps, flaws };
}

/** An ensemble can have had several elections before its first transaction. */
function beginsHistory({ listing }: DiskFiles, { zxid }: TimedZxid): boolean {
  const earlier = listing.files.filter((file) => file.zxid < zxid);
  return isFirstOfAll(zxid) || (counterOf(zxid) === 1n && earlier.length > 0 && earlier.every(isEmptyTree));
}

function isFrom(moment: LoggedMoment | undefined, otherwise: boolean): (mark: TimedZxid) => boolean {
  if (moment === undefined) return () => otherwise;
  if (moment.kind === 'time') return ({ at }) => at >= moment.at;
  const first = BigInt(moment.zxid);
  return ({ zxid }) => zxid >= first;
}

/** Both lists have the newest first. The result ends with the log that begins before that moment. */
async function logsSince(
  disk: DiskFiles,
  logs: readonly DiskFile[],
  since: LoggedMoment | undefined,
): Promise<readonly DiskFile[]> {
  if (since === undefined) return logs;
  for (const [index, file] of logs.entries()) {
    const start = await startOf(disk, file);
    if (start !== null && !isFrom(since, true)(start)) return logs.slice(0, index + 1);
  }
  return logs;
}

async function startOf({ listing, open }: DiskFiles, file: DiskFile | undefined): Promise<TimedZxid | null> {
  if (file === undefined) return null;
  const listed = listing.logStarts.find(({ zxid }) => zxid === file.zxid);
  if (listed !== undefined) return listed;
  try {
    return logStartIn(file.name, await buffer(open(file, { from: 0, to: logStartBytes })))[0] ?? null;
  } catch (error) {
    if (error instanceof UnreadableFileError) return null;
    throw error;
  }
}

/** Whether the disk has a state from before these transactions, and no known gap from there to their end. */
export function hasStateBefore(
  { listing }: DiskFiles,
  { oldest, gaps }: ReadTimeline,
  { first, last }: LoggedSpan,
): boolean {
  if (oldest === null) return false;
  const snapshot = newestFirst(listing.files, 'snapshot').find(({ zxid }) => zxid < first.zxid);
  const start = snapshot?.zxid ?? 0n;
  const isLogged =
    snapshot === undefined
      ? isFirstOfAll(oldest.zxid)
      : oldest.zxid <= start || canFollow(start, oldest.zxid);
  return isLogged && !gaps.some((gap) => gap.last.zxid > start + 1n && gap.first.zxid < last.zxid);
}
