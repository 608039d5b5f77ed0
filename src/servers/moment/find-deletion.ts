// Finds where the last deletion of a subtree began.

import { compact } from '../../model/compact.js';
import { countWords } from '../../model/wording.js';
import { newestFirst, type DiskFile, type DiskFiles, zxidText } from '../disk/disk-files.js';
import { ByteWindow } from '../disk/formats/byte-window.js';
import {
  sessionIn,
  opensSession,
  forEachRecord,
  type TransactionMark,
  markIn,
} from '../disk/formats/log-format.js';
import { requestedChanges } from '../disk/formats/znode-versions.js';
import { firstLogged, markWords } from '../disk/log-records.js';
import { isFirstOfAll, canFollow } from '../disk/transaction-chain.js';
import type { CutPlace } from './cut-place.js';
import {
  maxDeletionPauseMs,
  largestDeletion,
  type Deletion,
  lastDeletion,
  type SubtreeStep,
  deletionUpTo,
} from './deletion-steps.js';

/** What some logs show of a subtree, the oldest first. */
interface SubtreeLog {
  readonly steps: readonly SubtreeStep[];
  /** The first transaction, and each one whose predecessor is not logged. */
  readonly starts: readonly TransactionMark[];
  readonly lastZxid: bigint;
}

/** The plan names a deletion up to so long before the cut: it can have been a first try. */
const nearMs = 3_600_000;
/** The search does not go on into older logs when it holds so many steps. */
const maxSteps = 1_000_000;

/** Throws as `open` does. */
export async function findDeletion(disk: DiskFiles, path: string): Promise<CutPlace> {
  const { steps, starts } = await readBack(disk, path);
  const deletion = lastDeletion(steps);
  if (deletion === undefined) {
    const since = starts[0] ? `since ${markWords(starts[0])}` : 'in its logs';
    const gaps = starts.length > 1 ? ', but its logs have gaps' : '';
    return {
      kind: 'miss',
      reason: `no transaction ${since} deletes ${path} or a znode below it${gaps}. Check the spelling. If the client has a chroot, put that before the path`,
    };
  }
  const { first, last } = deletion;
  const notes = deletionNotes(path, steps, deletion);
  const gap = starts.findLast(({ zxid, at }) => !isFirstOfAll(zxid) && at > first.at - maxDeletionPauseMs);
  const isSeen = gap === undefined || (await isBeginningLogged(disk, steps, gap, first));
  const doubt = isSeen
    ? null
    : `The logs lack transactions before ${markWords(gap)}, so ${gap.zxid > last.zxid ? 'they can lack a later deletion' : 'the deletion can have begun earlier'}.`;
  return { kind: 'found', zxid: first.zxid, notes, doubt };
}

/** Names the chosen deletion, the one just before it, and a larger one. */
function deletionNotes(path: string, steps: readonly SubtreeStep[], chosen: Deletion): readonly string[] {
  const { first, last } = chosen;
  const earlier = deletionUpTo(
    steps,
    steps.findLastIndex(
      ({ deleted, zxid, at }) => deleted > 0 && zxid < first.zxid && at > first.at - nearMs,
    ),
  );
  const largest = largestDeletion(steps.filter(({ zxid }) => zxid < first.zxid));
  const later = largestDeletion(steps.filter(({ zxid }) => zxid > last.zxid));
  return compact([
    `${last.deletesTop ? `The last deletion of ${path}` : `The logs do not delete ${path} itself. The last deletion below it`} ${deletionWords(chosen)}.`,
    largest !== undefined &&
      largest.znodes > chosen.znodes &&
      largest.first !== earlier?.first &&
      `A larger deletion there is not undone. It ${deletionWords(largest)}. If that is the mistake, use --before ${zxidText(largest.first.zxid)} instead.`,
    earlier !== undefined &&
      `The deletion before it is not undone. It ${deletionWords(earlier)}. If that belongs to the mistake, use --before ${zxidText(earlier.first.zxid)} instead.`,
    later !== undefined &&
      `${path} was created again, and the largest deletion since then ${deletionWords(later)}. To go back only that far, use --before ${zxidText(later.first.zxid)} instead.`,
  ]);
}

function deletionWords({ first, znodes }: Deletion): string {
  return `began with ${markWords(first)}, and removed ${countWords(znodes, 'znode')}`;
}

/** Whether the session of the first step has begun, or has written in the subtree, between the gap and that step. */
async function isBeginningLogged(
  disk: DiskFiles,
  steps: readonly SubtreeStep[],
  gap: TransactionMark,
  first: SubtreeStep,
): Promise<boolean> {
  if (
    steps.some(
      ({ writes, session, zxid }) =>
        writes && session === first.session && zxid >= gap.zxid && zxid < first.zxid,
    )
  )
    return true;
  const own = await firstLogged(
    disk,
    gap.zxid,
    ({ zxid, content }) => zxid >= first.zxid || sessionIn(content) === first.session,
  );
  return own !== undefined && own.zxid < first.zxid && opensSession(own.content);
}

/** Reads one log after the other, the newest first, until they reach well before a deletion of the top znode. */
async function readBack(disk: DiskFiles, path: string): Promise<Omit<SubtreeLog, 'lastZxid'>> {
  let steps: readonly SubtreeStep[] = [];
  let starts: readonly TransactionMark[] = [];
  for (const file of newestFirst(disk.listing.files, 'log')) {
    const older = await subtreeLog(disk, file, path);
    if (older.starts.length === 0) continue;
    const joins = starts[0] !== undefined && canFollow(older.lastZxid, starts[0].zxid);
    steps = [...older.steps, ...steps.filter(({ zxid }) => zxid > older.lastZxid)];
    starts = [...older.starts, ...starts.slice(joins ? 1 : 0)];
    const first = steps.some(({ deletesTop }) => deletesTop) ? lastDeletion(steps)?.first : undefined;
    if (steps.length > maxSteps || (starts[0]?.at ?? 0) < (first?.at ?? 0) - nearMs) break;
  }
  return { steps, starts };
}

async function subtreeLog({ open }: DiskFiles, file: DiskFile, top: string): Promise<SubtreeLog> {
  const [steps, starts]: [SubtreeStep[], TransactionMark[]] = [[], []];
  const below = top === '/' ? top : `${top}/`;
  let lastZxid = 0n;
  await forEachRecord(new ByteWindow(open(file, 'all')), (content) => {
    const mark = markIn(content);
    if (mark.zxid <= lastZxid) return;
    if (starts.length === 0 || !canFollow(lastZxid, mark.zxid)) starts.push(mark);
    lastZxid = mark.zxid;
    const changes = requestedChanges(content).filter(({ path }) => path === top || path.startsWith(below));
    const deletions = changes.filter(({ kind }) => kind === 'delete');
    if (changes.length > 0)
      steps.push({
        ...mark,
        session: sessionIn(content),
        deleted: deletions.length,
        deletesTop: deletions.some(({ path }) => path === top),
        writes: deletions.length < changes.length,
      });
  });
  return { steps, starts, lastZxid };
}
