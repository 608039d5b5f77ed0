// Does the served history contain the transactions of this disk? `status`, runs, `recover` and the pruning of backups all
// ask here. Read-only. docs/internals/decisions.md has the reasons.
//
// 1. A disk that is ahead of the leader has another history.
// 2. The last transaction of each segment of its logs must be in the logs of a serving member.
// 3. If the served history has skipped it, the skipped transactions decide: see skipped-writes.ts.
// 4. The segments must account for all other files: see snapshot-only-writes.ts.
// 5. What stays unknown can still look like another history: see suspected-history.ts.

import { countWords, formatList } from '../../../model/wording.js';
import { isEmptyTree } from '../disk/disk-content.js';
import { type DiskFiles, newestFirst, zxidText } from '../disk/disk-files.js';
import type { TimedZxid, RecordRun } from '../formats/log-format.js';
import { lastLogged } from '../disk/last-transaction.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import { counterOf } from '../disk/transaction-chain.js';
import { findTransaction, type Skipped, mayBePurgedBefore } from './find-transaction.js';
import type { EnsembleHistory } from './ensemble-history.js';
import { skippedWrites } from './skipped-writes.js';
import { type LogOutline, outlineOf, type LogSegment } from './log-segments.js';
import { visitRecords, formatTimedZxid } from '../disk/log-records.js';
import { type HistoryComparison, type NotContained, notContained } from './comparison-result.js';
import { checkFilesBesideLogs } from './snapshot-only-writes.js';
import { suspicionAbout } from './suspected-history.js';

export interface HistoryQuestion {
  readonly disk: DiskFiles;
  /** Called after the disk was read. A member that copies the leader's data is then never ahead. */
  readonly served: () => Promise<EnsembleHistory | DiskUnknown>;
  /** A member that serves logs each transaction before the leader reports it. And `recover` compares last zxids itself. */
  readonly mayBeAhead: boolean;
  /**
   * Only `all-logs` can answer `contained`. The others read all logs only after a sign of another history: `listing` in the
   * first bytes of the logs, and `last-transaction` also in that transaction.
   */
  readonly depth: 'listing' | 'last-transaction' | 'all-logs';
}

const contained: HistoryComparison = { kind: 'contained' };

/** Never throws because of a host or a file. */
export async function compareHistory(question: HistoryQuestion): Promise<HistoryComparison> {
  try {
    return (
      (question.depth === 'all-logs' ? null : await quickAnswer(question)) ?? (await fullAnswer(question))
    );
  } catch (error) {
    const unread = notContained('unread', `its files can't be read: ${unknownBecause(error).reason}`);
    const { disk } = question;
    const served = await question.served();
    const others = served.kind === 'served' ? served.disks : [];
    return { ...unread, suspicion: suspicionAbout(disk, disk.listing.logStarts, others) };
  }
}

/** Null: there is a sign of another history. */
async function quickAnswer(question: HistoryQuestion): Promise<NotContained | null> {
  const { disk, depth } = question;
  const last = depth === 'listing' ? null : await lastLogged(disk).catch(unknownBecause);
  if (last !== null && 'kind' in last) return null;
  const served = await historyToSearch(question, last);
  if (served.kind !== 'served') return served;
  if (disk.listing.logStarts.some((mark) => isSuspect(mark, served))) return null;
  const lookup = last === null ? null : await findTransaction(served, last, 'logged');
  if (lookup?.kind === 'differs' || lookup?.kind === 'skipped') return null;
  const answer =
    lookup?.kind === 'unread'
      ? notContained('unread', lookup.reason)
      : notContained('unknown', 'not all its logs were read');
  if (lookup?.kind === 'found') return answer;
  const unplaced = [...(last === null ? [] : [last]), ...disk.listing.logStarts];
  return { ...answer, suspicion: suspicionAbout(disk, unplaced, served.disks) };
}

async function fullAnswer(question: HistoryQuestion): Promise<HistoryComparison> {
  const { disk } = question;
  const outline = await outlineOf(disk, newestFirst(disk.listing.files, 'log').toReversed());
  const served = await historyToSearch(question, outline.segments.at(-1)?.last ?? null);
  if (served.kind !== 'served') return served;
  const doubts: NotContained[] = [];
  const unplaced: TimedZxid[] = [];
  for (const segment of outline.segments.toReversed()) {
    const answer = await compareSegment({ disk, served, outline }, segment);
    if (answer.kind !== 'contained') doubts.push(answer);
    if (answer.kind === 'other-history') break;
    if (isUndecided(answer)) unplaced.push(...endsOf(segment.runs));
  }
  if (doubts.at(-1)?.kind !== 'other-history')
    doubts.push(
      ...outline.flaws.map((flaw) => notContained('unread', flaw)),
      ...(await checkFilesBesideLogs(disk, outline.segments, served)),
      ...served.unlisted.map((host) =>
        notContained('unknown', `it was not compared with ${host}, whose disk can't be listed`),
      ),
    );
  const [worst] = (['other-history', 'unconfirmed', 'unread', 'unknown'] as const).flatMap((kind) =>
    doubts.filter((doubt) => doubt.kind === kind),
  );
  if (worst === undefined) return contained;
  const before = zxidBehind(worst.last, disk, outline);
  if (worst.kind === 'other-history') return { ...worst, before };
  const suspicion =
    doubts.find((doubt) => doubt.suspicion !== null)?.suspicion ??
    (doubts.some(isUndecided) ? suspicionAbout(disk, unplaced, served.disks) : null);
  return { ...worst, before, suspicion };
}

function endsOf(runs: readonly RecordRun[]): readonly TimedZxid[] {
  return runs.flatMap(({ first, last }) => [first, last]);
}

function isUndecided({ kind }: HistoryComparison): boolean {
  return kind === 'unknown' || kind === 'unread';
}

/** The served history, unless the answer is clear without a search in it. `last`: the newest transaction in the disk's logs. */
async function historyToSearch(
  question: HistoryQuestion,
  last: TimedZxid | null,
): Promise<EnsembleHistory | NotContained> {
  const served = await question.served();
  if (served.kind === 'unknown')
    return notContained('unread', `it was not compared, because ${served.reason}`);
  const ahead = question.mayBeAhead ? null : aheadWords(question.disk, last, served);
  if (ahead !== null) return notContained('other-history', ahead, last);
  return served.disks.length > 0
    ? served
    : notContained('unread', 'it was not compared, because the disk of no serving member can be read');
}

/** A higher `acceptedEpoch` alone does not count: such a member has no data that the others lack. */
function aheadWords({ listing }: DiskFiles, last: TimedZxid | null, served: EnsembleHistory): string | null {
  const newest = listing.files.reduce((most, { zxid }) => (zxid > most ? zxid : most), last?.zxid ?? 0n);
  const epoch = Math.max(listing.currentEpoch, Number(newest >> 32n));
  if (newest === 0n || (newest <= served.zxid && epoch <= (served.epoch ?? epoch))) return null;
  const own = last?.zxid === newest ? formatTimedZxid(last) : zxidText(newest);
  return `it has epoch ${epoch} and the transaction ${own}, but ${served.name} has only ${served.epoch === null ? '' : `epoch ${served.epoch} and `}zxid ${zxidText(served.zxid)}`;
}

/** Whether a serving member seems to have begun anew after this transaction. A clock that was set back looks the same. */
function isSuspect(mark: TimedZxid, { disks }: EnsembleHistory): boolean {
  return disks.some(({ listing: { files, logStarts } }) => {
    if (logStarts.some(({ zxid, at }) => zxid <= mark.zxid && at > mark.at)) return true;
    const oldestLog = newestFirst(files, 'log').at(-1)?.zxid;
    if (oldestLog === undefined) return files.every(isEmptyTree);
    if (oldestLog <= mark.zxid || counterOf(oldestLog) !== 1n || mayBePurgedBefore(files, oldestLog))
      return false;
    return files.every((file) => file.zxid >= oldestLog || isEmptyTree(file));
  });
}

interface Comparison {
  readonly disk: DiskFiles;
  readonly served: EnsembleHistory;
  readonly outline: LogOutline;
}

/** Each costs a command on each serving member. */
const maxSuspectRuns = 20;

/**
 * A segment can end in the served history, and begin in another one. Example: zk1 has 0x100000064 and joins members that
 * began anew. Their leader takes that zxid for its own, and sends only the transactions after it.
 */
async function compareSegment(
  comparison: Comparison,
  { last, runs }: LogSegment,
): Promise<HistoryComparison> {
  const ofEnd = await transactionAnswer(comparison, last);
  if (ofEnd.kind === 'other-history') return ofEnd;
  const suspects = runs.filter(({ first }) => isSuspect(first, comparison.served));
  for (const run of suspects.toReversed().slice(0, maxSuspectRuns)) {
    const answer = await transactionAnswer(comparison, run.first);
    if (answer.kind === 'unread') return { ...answer, last: run.last };
    if (answer.kind === 'other-history') return { ...answer, last: await lastOfOwnHistory(comparison, run) };
  }
  return ofEnd;
}

/** A server that has joined without a restart goes on in the same log. Its own history ends where the time of the other one begins. */
async function lastOfOwnHistory(
  { disk, served }: Comparison,
  { first, last }: RecordRun,
): Promise<TimedZxid> {
  const ofFirst = await findTransaction(served, first, 'logged');
  if (ofFirst.kind !== 'differs' || (await findTransaction(served, last, 'logged')).kind !== 'found')
    return last;
  let own = first;
  await visitRecords(disk, first.zxid, ({ zxid, at }) => {
    if (zxid > first.zxid && at >= ofFirst.other.at) return 'stop';
    own = { zxid, at };
    return 'next';
  });
  return own;
}

async function transactionAnswer(comparison: Comparison, mark: TimedZxid): Promise<HistoryComparison> {
  const lookup = await findTransaction(comparison.served, mark, 'served');
  switch (lookup.kind) {
    case 'found':
      return contained;
    case 'differs':
      return notContained(
        'other-history',
        `it has the transaction ${formatTimedZxid(mark)}, but ${lookup.host} has another one with that zxid: ${formatTimedZxid(lookup.other)}`,
        mark,
      );
    case 'skipped':
      return skippedAnswer(comparison, mark, lookup);
    case 'no-log':
      return notContained(
        'unknown',
        `the logs of ${formatList(comparison.served.disks.map(({ name }) => name))} do not show whether their history has its transaction ${formatTimedZxid(mark)}`,
        mark,
      );
    case 'unread':
      return notContained('unread', lookup.reason, mark);
  }
}

async function skippedAnswer(
  comparison: Comparison,
  mark: TimedZxid,
  skipped: Skipped,
): Promise<HistoryComparison> {
  const { disk, served, outline } = comparison;
  const { shared, writes, areAcknowledged } = await skippedWrites(disk, skipped, served.ownNode);
  const lacking = `it has ${countWords(skippedCount(outline, skipped), 'transaction')} up to ${formatTimedZxid(mark)} that ${skipped.host} lacks`;
  if (areAcknowledged) {
    const anew = counterOf(skipped.after) === 0n && shared === null ? `: ${skipped.host} has begun anew` : '';
    return notContained('other-history', `${lacking}${anew}`, mark);
  }
  const ofShared =
    shared === null ? notContained('unknown', lacking) : await transactionAnswer(comparison, shared);
  if (writes > 0 && ofShared.kind !== 'other-history') {
    const reason = `${lacking}. A crash of the leader leaves such transactions, for which no client got an answer`;
    // The times of the skipped transactions say nothing: a leader that was frozen logs them after the next one was elected.
    const earlier = endsOf(outline.segments.flatMap(({ runs }) => runs)).filter(
      ({ zxid }) => zxid <= skipped.after,
    );
    const suspicion =
      ofShared.kind === 'contained' ? null : suspicionAbout(disk, [shared ?? mark, ...earlier], served.disks);
    return { ...notContained('unconfirmed', reason, mark), suspicion };
  }
  return ofShared.kind === 'contained' ? contained : { ...ofShared, last: mark };
}

function skippedCount({ segments }: LogOutline, { after, next }: Skipped): number {
  return segments
    .flatMap(({ runs }) => runs)
    .filter(({ first, last }) => last.zxid > after && first.zxid < next)
    .reduce(
      (sum, { first, last }) => sum + Number(last.zxid - (first.zxid > after ? first.zxid - 1n : after)),
      0,
    );
}

/** The zxid after `last`, if the disk has anything later. */
function zxidBehind(last: TimedZxid | null, { listing }: DiskFiles, { segments }: LogOutline): string | null {
  const later = [...listing.files, ...segments.map((segment) => segment.last)];
  return last !== null && later.some(({ zxid }) => zxid > last.zxid) ? zxidText(last.zxid + 1n) : null;
}
