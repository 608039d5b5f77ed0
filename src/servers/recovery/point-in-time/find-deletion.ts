// Finds where the deletion began that has removed the missing znodes of a subtree, and says so in words.

import { compact } from '../../../model/compact.js';
import { countWords } from '../../../model/wording.js';
import { type DiskFiles, zxidText } from '../../storage/disk/disk-files.js';
import { sessionIn, opensSession, type TimedZxid } from '../../storage/formats/log-format.js';
import { firstLogged, formatTimedZxid } from '../../storage/disk/log-records.js';
import { isFirstOfAll } from '../../storage/disk/transaction-chain.js';
import { chooseDeletion, type DeletionChoice, nearMs } from './choose-deletion.js';
import type { TruncationPoint } from './truncation-point.js';
import { maxDeletionPauseMs, type Deletion, type SubtreeStep } from '../../storage/tree/group-deletions.js';
import { readSubtreeLog, type SubtreeLog } from './subtree-log.js';

/** The operator must choose. `limits`: what the search has not seen, a clause each. */
export type OpenDeletion = Extract<DeletionChoice, { readonly candidates: unknown }> & {
  readonly limits: readonly string[];
};

/** Logs that are so much older than a deletion of the whole subtree are not read. */
const searchedBeforeMs = 24 * 3_600_000;

/** `disks`: they have one history. Read-only. */
export async function findDeletion(
  disks: readonly DiskFiles[],
  path: string,
): Promise<TruncationPoint | OpenDeletion> {
  const log = await readSubtreeLog(disks, path, (part) => reachesBeforeWholeDeletion(part, path));
  const { steps, ranges, unread } = log;
  const gaps = ranges.map(({ first }) => first).filter(({ zxid }) => !isFirstOfAll(zxid));
  const unreadWords = unread.map(({ name, reason }) => `the logs of ${name} can't be read: ${reason}`);
  const choice = chooseDeletion(steps, path, gaps.length === 0);
  if (choice.kind === 'none') {
    const since = ranges[0] ? `since ${formatTimedZxid(ranges[0].first)}` : 'in the logs';
    const none = `no transaction ${since} deletes ${path} or a znode below it${ranges.length > 1 ? ', but the logs have gaps' : ''}. Check the spelling. If the client has a chroot, put that before the path`;
    const hasReadNothing = ranges.length === 0 && unread.length > 0;
    return { kind: 'miss', reason: compact([...unreadWords, !hasReadNothing && none]).join('; ') };
  }
  if (choice.kind !== 'chosen') {
    const unseen = gaps
      .slice(-1)
      .map((gap) => `the search lacks transactions before ${formatTimedZxid(gap)}`);
    return { ...choice, limits: [...unseen, ...unreadWords] };
  }
  const { first, last } = choice.deletion;
  const gap = gaps.findLast(({ at }) => at > first.at - maxDeletionPauseMs);
  const isSeen =
    gap === undefined || (gap.zxid <= first.zxid && (await isBeginningLogged(disks, steps, gap, first)));
  const doubt = isSeen
    ? null
    : `The logs lack transactions before ${formatTimedZxid(gap)}, so ${gap.zxid > last.zxid ? 'they can lack a later deletion' : 'the deletion can have begun earlier'}.`;
  const notes = [
    ...deletionNotes(path, choice),
    ...unreadWords.map((words) => `The search can have missed a deletion, because ${words}.`),
  ];
  return { kind: 'found', zxid: first.zxid, notes, doubt };
}

function reachesBeforeWholeDeletion({ steps, ranges }: SubtreeLog, path: string): boolean {
  const horizon = (ranges[0]?.first.at ?? Infinity) + searchedBeforeMs;
  if (!steps.some(({ at, deleted }) => at > horizon && deleted.includes(path))) return false;
  const choice = chooseDeletion(steps, path, false);
  if (choice.kind !== 'chosen') return false;
  const { deletesTop, missing, first } = choice.deletion;
  // The deletion of an empty znode can have followed the mistake much later.
  return deletesTop && missing > 1 && first.at > horizon;
}

/** Names the chosen deletion, and its neighbours that are no routine. */
function deletionNotes(
  path: string,
  { deletion, others }: Extract<DeletionChoice, { readonly kind: 'chosen' }>,
): readonly string[] {
  const { zxid, at } = deletion.first;
  const notable = others.filter(({ isRoutine, missing }) => !isRoutine && missing > 0);
  const earlier = notable.findLast(({ first, last }) => first.zxid < zxid && last.at > at - nearMs);
  const items = others.findLast(
    ({ isRoutine, missing, first, last }) =>
      isRoutine && missing > 1 && first.zxid < zxid && last.at > at - maxDeletionPauseMs,
  );
  const later = notable.findLast(({ first }) => first.zxid > zxid);
  return compact([
    `The deletion ${deletion.deletesTop ? 'of' : 'below'} ${path} ${formatDeletion(deletion)}.`,
    earlier !== undefined &&
      `A smaller deletion before it is not undone. It ${formatDeletion(earlier)}. If that belongs to the mistake, use --before ${zxidText(earlier.first.zxid)} instead.`,
    items !== undefined &&
      `Just before it, another deletion ${formatDeletion(items)}. They look like consumed items of a queue, and do not come back. If that belongs to the mistake, use --before ${zxidText(items.first.zxid)} instead.`,
    later !== undefined &&
      `A smaller deletion after it ${formatDeletion(later)}. To go back only that far, use --before ${zxidText(later.first.zxid)} instead.`,
  ]);
}

/** `began with 0x108 from …, and removed 40 znodes (first /jobs/1), of which 38 are still missing`. */
export function formatDeletion(deletion: Deletion): string {
  const { first, znodes, missing } = deletion;
  const rest =
    missing === znodes || znodes === 1
      ? ''
      : `, of which ${missing} ${missing === 1 ? 'is' : 'are'} still missing`;
  return `began with ${formatTimedZxid(first)}, and removed ${formatRemovedZnodes(deletion)}${rest}`;
}

export function formatRemovedZnodes({ znodes, path }: Deletion): string {
  return `${countWords(znodes, 'znode')} (${znodes === 1 ? '' : 'first '}${path})`;
}

/** Whether the session of the first step has begun, or has written in the subtree, between the gap and that step. */
async function isBeginningLogged(
  disks: readonly DiskFiles[],
  steps: readonly SubtreeStep[],
  gap: TimedZxid,
  first: Deletion['first'],
): Promise<boolean> {
  if (
    steps.some(
      ({ deleted, session, zxid }) =>
        deleted.length === 0 && session === first.session && zxid >= gap.zxid && zxid < first.zxid,
    )
  )
    return true;
  for (const disk of disks) {
    // A disk that can't be read shows no beginning, so the doubt stays.
    const own = await firstLogged(
      disk,
      gap.zxid,
      ({ zxid, content }) => zxid >= first.zxid || sessionIn(content) === first.session,
    ).catch(() => undefined);
    if (own !== undefined && own.zxid < first.zxid && opensSession(own.content)) return true;
  }
  return false;
}
