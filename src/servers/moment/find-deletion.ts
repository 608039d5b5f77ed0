// Finds where the last deletion of a subtree began.
//
// ZooKeeper has no recursive delete. A client deletes the children one by one, and the top znode last, while other clients
// work on. So the search goes back from that last step, through the deletions of the same session. It ends where that session
// has written in the subtree, or has paused. A loop in a shell has a new session for each step. So the deletions of other
// sessions count too, if these sessions have only deleted in the subtree, and nobody has written there in between.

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

/** A transaction in the subtree. `deleted`: the number of znodes. `writes`: it creates or changes one. */
interface Step extends TransactionMark {
  readonly session: bigint;
  readonly deleted: number;
  readonly deletesTop: boolean;
  readonly writes: boolean;
}

/** What some logs show of a subtree, the oldest first. */
interface SubtreeLog {
  readonly steps: readonly Step[];
  /** The first transaction, and each one whose predecessor is not logged. */
  readonly starts: readonly TransactionMark[];
  readonly lastZxid: bigint;
}

const maxPauseMs = 60_000;
/** The plan names a deletion up to so long before the cut: it can have been a first try. */
const nearMs = 3_600_000;
/** The search does not go on into older logs when it holds so many steps. */
const maxSteps = 1_000_000;

/** Throws as `open` does. */
export async function findDeletion(disk: DiskFiles, path: string): Promise<CutPlace> {
  const { steps, starts } = await readBack(disk, path);
  const series = lastDeletion(steps);
  const [first, last] = [series[0], series.at(-1)];
  if (first === undefined || last === undefined) {
    const since = starts[0] ? `since ${markWords(starts[0])}` : 'in its logs';
    const gaps = starts.length > 1 ? ', but its logs have gaps' : '';
    return {
      kind: 'miss',
      reason: `no transaction ${since} deletes ${path} or a znode below it${gaps}. If the client has a chroot, put that before the path`,
    };
  }
  const [earlier] = seriesUpTo(
    steps,
    steps.findLastIndex(
      ({ deleted, zxid, at }) => deleted > 0 && zxid < first.zxid && at > first.at - nearMs,
    ),
  );
  const [later] = seriesUpTo(
    steps,
    steps.findLastIndex(({ deleted, zxid }) => deleted > 0 && zxid > last.zxid),
  );
  const removed = countWords(
    series.reduce((sum, { deleted }) => sum + deleted, 0),
    'znode',
  );
  const notes = compact([
    `${last.deletesTop ? `The last deletion of ${path}` : `The logs do not delete ${path} itself. The last deletion below it`} began with ${markWords(first)}, ended with ${zxidText(last.zxid)}, and removed ${removed}.`,
    earlier !== undefined &&
      `An earlier deletion there began with ${markWords(earlier)}, and is not undone. If it belongs to the same mistake, use --before ${zxidText(earlier.zxid)} instead.`,
    later !== undefined &&
      `${path} was created again, and the last deletion below it began with ${markWords(later)}. To undo only that one, use --before ${zxidText(later.zxid)} instead.`,
  ]);
  const gap = starts.findLast(({ zxid, at }) => !isFirstOfAll(zxid) && at > first.at - maxPauseMs);
  const isSeen = gap === undefined || (await isBeginningLogged(disk, steps, gap, first));
  const doubt = isSeen
    ? null
    : `The logs lack transactions before ${markWords(gap)}, so ${gap.zxid > last.zxid ? 'they can lack a later deletion' : 'the deletion can have begun earlier'}.`;
  return { kind: 'found', zxid: first.zxid, notes, doubt };
}

/** Whether the session of the first step has begun, or has written in the subtree, between the gap and that step. */
async function isBeginningLogged(
  disk: DiskFiles,
  steps: readonly Step[],
  gap: TransactionMark,
  first: Step,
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
  let steps: readonly Step[] = [];
  let starts: readonly TransactionMark[] = [];
  for (const file of newestFirst(disk.listing.files, 'log')) {
    const older = await subtreeLog(disk, file, path);
    if (older.starts.length === 0) continue;
    const joins = starts[0] !== undefined && canFollow(older.lastZxid, starts[0].zxid);
    steps = [...older.steps, ...steps.filter(({ zxid }) => zxid > older.lastZxid)];
    starts = [...older.starts, ...starts.slice(joins ? 1 : 0)];
    const [first] = steps.some(({ deletesTop }) => deletesTop) ? lastDeletion(steps) : [];
    if (steps.length > maxSteps || (starts[0]?.at ?? 0) < (first?.at ?? 0) - nearMs) break;
  }
  return { steps, starts };
}

async function subtreeLog({ open }: DiskFiles, file: DiskFile, top: string): Promise<SubtreeLog> {
  const [steps, starts]: [Step[], TransactionMark[]] = [[], []];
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

/** If somebody has stopped the deletion, or has only emptied the top znode, the last step is one below it. */
function lastDeletion(steps: readonly Step[]): readonly Step[] {
  const top = steps.findLastIndex(({ deletesTop }) => deletesTop);
  return seriesUpTo(steps, top === -1 ? steps.findLastIndex(({ deleted }) => deleted > 0) : top);
}

/** The steps of the deletion that ends with `steps[end]`, in their order. */
function seriesUpTo(steps: readonly Step[], end: number): readonly Step[] {
  const last = steps[end];
  if (last === undefined) return [];
  const before = steps.slice(0, end).toReversed();
  const writers = new Set(before.flatMap(({ writes, session }) => (writes ? [session] : [])));
  // The leader deletes a container after its last child, without a session.
  const own = [last, ...before].find(({ deleted, session }) => deleted > 0 && session !== 0n)?.session;
  const series = [last];
  let isInterrupted = false;
  for (const step of before) {
    const { at, session } = series.at(-1) ?? last;
    if (
      at - step.at > (session === 0n ? 2 : 1) * maxPauseMs ||
      step.deletesTop ||
      (step.writes && step.session === own)
    )
      break;
    if (step.writes) isInterrupted = true;
    else if (step.session === own || !(isInterrupted || writers.has(step.session))) {
      series.push(step);
      isInterrupted = false;
    }
  }
  return series.toReversed();
}
