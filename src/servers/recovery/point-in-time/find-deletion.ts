// Finds the deletion that has removed the missing znodes of a subtree, or those among which the operator must choose.

import { compact } from '../../../model/compact.js';
import type { PastMoment } from '../../../planner/recovery/recovery.js';
import type { DiskFiles } from '../../storage/disk/disk-files.js';
import { firstLogged, formatTimedZxid } from '../../storage/disk/log-records.js';
import { isFirstOfAll } from '../../storage/disk/transaction-chain.js';
import { sessionIn, opensSession, type TimedZxid } from '../../storage/formats/log-format.js';
import {
  type Deletion,
  deletionsIn,
  maxDeletionPauseMs,
  onlyWrites,
  type SubtreeStep,
} from '../../storage/tree/group-deletions.js';
import { chooseDeletion, type DeletionChoice } from './choose-deletion.js';
import { readSubtreeLog, type SubtreeLog } from './subtree-log.js';
import type { TargetNotFound } from './truncation-point.js';

type WantedDeletion = Extract<PastMoment, { readonly kind: 'deletion' }>;

/** `searched`: what the search has seen, and what not, a clause each. `doubt`: why the logs can lack a part of the mistake. */
export type SearchedDeletion = { readonly searched: readonly string[]; readonly isWholeHistory: boolean } & (
  | (Extract<DeletionChoice, { readonly kind: 'chosen' }> & { readonly doubt: string | null })
  | Extract<DeletionChoice, { readonly candidates: unknown }>
);

/** Logs that are so much older than a deletion of the whole subtree are not read. */
const searchedBeforeMs = 24 * 3_600_000;
/** With so many steps in its memory, the search goes on only to the beginning of a deletion. */
const maxSteps = 300_000;

/** `disks`: they have one history. `ownNode`: the znode of Succession. Read-only. */
export async function findDeletion(
  disks: readonly DiskFiles[],
  wanted: WantedDeletion,
  ownNode: string,
): Promise<SearchedDeletion | TargetNotFound> {
  const { path } = wanted;
  const { steps, ranges, unread } = await readSubtreeLog(disks, { top: path, ownNode }, (part) =>
    isEnough(part, wanted),
  );
  const gaps = ranges.map(({ first }) => first).filter(({ zxid }) => !isFirstOfAll(zxid));
  const unreadWords = unread.map(({ name, reason }) => `the logs of ${name} can't be read: ${reason}`);
  const isWholeHistory = gaps.length === 0;
  const choice = choiceAmong(deletionsIn(steps, path), wanted, isWholeHistory);
  const [start, resumed] = [ranges[0]?.first, ranges.slice(1).at(-1)?.first];
  if (choice.kind === 'none' || start === undefined) {
    const since = start ? `since ${formatTimedZxid(start)}` : 'in the logs';
    const none =
      wanted.zxid === undefined
        ? `no transaction ${since} deletes ${path} or a znode below it${resumed ? ', but the logs have gaps' : ''}. Check the spelling. If the client has a chroot, put that before the path`
        : `no deletion in ${path} ${since} has the transaction ${wanted.zxid}`;
    const hasReadNothing = ranges.length === 0 && unread.length > 0;
    return { kind: 'miss', reason: compact([...unreadWords, !hasReadNothing && none]).join('; ') };
  }
  const ofTop = steps.find(
    ({ created, deleted }) => deleted.includes(path) || created.some((one) => one.path === path),
  );
  const birth = ofTop?.deleted.includes(path) === false ? ofTop : undefined;
  const searched = compact([
    `the history was searched back to transaction ${formatTimedZxid(start)}${isFirstOfAll(start.zxid) ? ', its beginning' : ''}`,
    resumed !== undefined && `the logs have a gap before ${formatTimedZxid(resumed)}`,
    !isFirstOfAll(start.zxid) &&
      birth !== undefined &&
      `${path} was created only with ${formatTimedZxid(birth)}, so a former ${path} can have been deleted before the logs begin`,
    ...unreadWords,
  ]);
  if (choice.kind !== 'chosen') return { ...choice, searched, isWholeHistory };
  return { ...choice, searched, isWholeHistory, doubt: await doubtOf(disks, steps, gaps, choice.deletion) };
}

function choiceAmong(all: readonly Deletion[], { zxid }: WantedDeletion, isWhole: boolean): DeletionChoice {
  if (zxid === undefined) return chooseDeletion(all, isWhole);
  const named = BigInt(zxid);
  const deletion = all.find(({ steps }) => steps.includes(named));
  return deletion === undefined
    ? { kind: 'none' }
    : { kind: 'chosen', deletion, others: all.filter((other) => other !== deletion) };
}

function isEnough({ steps, ranges }: SubtreeLog, wanted: WantedDeletion): boolean {
  const { path, zxid } = wanted;
  const start = ranges[0]?.first;
  if (start === undefined || (zxid !== undefined && start.zxid > BigInt(zxid))) return false;
  const horizon = start.at + searchedBeforeMs;
  const isFull = steps.length > maxSteps;
  if (!isFull && !steps.some(({ at, deleted }) => at > horizon && deleted.includes(path))) return false;
  const choice = choiceAmong(deletionsIn(steps, path), wanted, false);
  if (choice.kind !== 'chosen') return isFull;
  const { deletesTop, missing, first } = choice.deletion;
  if (isFull) return first.at - start.at > maxDeletionPauseMs;
  // The deletion of an empty znode can have followed the mistake much later.
  return deletesTop && missing > 1 && first.at > horizon;
}

async function doubtOf(
  disks: readonly DiskFiles[],
  steps: readonly SubtreeStep[],
  gaps: readonly TimedZxid[],
  { first, last, sessions }: Deletion,
): Promise<string | null> {
  const gap = gaps.findLast(({ at }) => at > first.at - maxDeletionPauseMs);
  if (gap === undefined) return null;
  // Earlier sessions of a loop leave no trace.
  if (gap.zxid <= first.zxid && sessions === 1 && (await isBeginningLogged(disks, steps, gap, first)))
    return null;
  const lack = gap.zxid > last.zxid ? 'a later deletion' : 'a part of this deletion';
  return `the logs lack transactions before ${formatTimedZxid(gap)}, so they can lack ${lack}`;
}

/** Whether the session of the first step has begun, or has written in the subtree, between the gap and that step. */
async function isBeginningLogged(
  disks: readonly DiskFiles[],
  steps: readonly SubtreeStep[],
  gap: TimedZxid,
  first: Deletion['first'],
): Promise<boolean> {
  const isBetween = ({ session, zxid }: SubtreeStep): boolean =>
    session === first.session && zxid >= gap.zxid && zxid < first.zxid;
  if (steps.some((step) => onlyWrites(step) && isBetween(step))) return true;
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
