// Groups the transactions in a subtree into deletions, and counts what each one has removed. Pure.
//
// ZooKeeper has no recursive delete. A client deletes the children one by one, and the top znode last, while other clients
// work on. So a deletion is a series of steps of one session. It ends with the top znode, or where that session writes in
// the subtree, pauses, or goes on to znodes that are younger than the series, as the consumer of a queue does.
// A loop in a shell has a new session for each step, so sessions that follow each other and do nothing else count as one,
// unless they only take items from a queue before a recursive deletion begins.

import type { TimedZxid } from '../formats/log-format.js';
import { hasSequentialName } from '../formats/transaction-format.js';

/** A transaction in the subtree. Without a created or a deleted path, it sets a value or an access list. */
export interface SubtreeStep extends TimedZxid {
  readonly session: bigint;
  readonly created: readonly { readonly path: string; readonly isEphemeral: boolean }[];
  readonly deleted: readonly string[];
}

export interface Deletion {
  readonly first: TimedZxid & { readonly session: bigint };
  readonly last: TimedZxid;
  /** The first znode that it has removed. */
  readonly path: string;
  /** All znodes that it has removed. */
  readonly znodes: number;
  /** Those that a cut before it brings back, without ephemerals. A path counts only for its last deletion. */
  readonly lost: number;
  /** Those of `lost` that nobody has created again. */
  readonly missing: number;
  readonly deletesTop: boolean;
  /** All of `lost` look like locks or the items of a queue. */
  readonly isRoutine: boolean;
  /** Its session also writes in the subtree, or deletes there again and again. */
  readonly isByApplication: boolean;
}

export const maxDeletionPauseMs = 60_000;
const shortLifeMs = 60_000;
/** The leader deletes empty containers and expired TTL znodes without a session. */
const noSession = 0n;

/** One znode that a step has deleted. */
interface Removal {
  readonly path: string;
  /** 0: before the first step. */
  readonly createdBy: bigint;
  readonly kind: 'lasting' | 'routine' | 'temporary';
  state: 'missing' | 'created-again' | 'deleted-again';
}

interface DeletingStep {
  readonly step: SubtreeStep;
  readonly removals: readonly Removal[];
}

type Series = readonly [DeletingStep, ...DeletingStep[]];

/** `steps`: the oldest first. So is the result. */
export function deletionsIn(steps: readonly SubtreeStep[], top: string): readonly Deletion[] {
  const writers = new Set(steps.flatMap((step) => (onlyWrites(step) ? [step.session] : [])));
  const ofSessions = seriesOfSessions(steps, top).flatMap(splitAtYoungerZnodes).toSorted(byBeginning);
  const counts = new Map<bigint, number>();
  for (const series of ofSessions) counts.set(sessionOf(series), (counts.get(sessionOf(series)) ?? 0) + 1);
  const worksThere = (series: Series, mostSeries: number): boolean =>
    writers.has(sessionOf(series)) || (counts.get(sessionOf(series)) ?? 0) > mostSeries;
  const canBeInLoop = (series: Series): boolean => sessionOf(series) !== noSession && !worksThere(series, 1);
  return [
    ...ofSessions.filter((series) => !canBeInLoop(series)),
    ...joinLoops(ofSessions.filter(canBeInLoop), top).flatMap(splitAtYoungerZnodes),
  ]
    .toSorted(byBeginning)
    .map((series) => summary(series, top, worksThere(series, 2)));
}

const onlyWrites = ({ deleted }: SubtreeStep): boolean => deleted.length === 0;
const sessionOf = ([{ step }]: Series): bigint => step.session;
const lastOf = (series: Series): SubtreeStep => (series.at(-1) ?? series[0]).step;
const byBeginning = ([one]: Series, [other]: Series): number => Number(one.step.zxid - other.step.zxid);
const parentOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));

function continues(last: SubtreeStep, next: SubtreeStep, top: string): boolean {
  return next.at - last.at <= maxDeletionPauseMs && !last.deleted.includes(top);
}

function seriesOfSessions(steps: readonly SubtreeStep[], top: string): readonly Series[] {
  const removalsOf = followZnodes(top);
  const all: Series[] = [];
  const open = new Map<bigint, [DeletingStep, ...DeletingStep[]]>();
  for (const step of steps) {
    const deleting = { step, removals: removalsOf(step) };
    const series = open.get(step.session);
    if (onlyWrites(step)) open.delete(step.session);
    else if (series !== undefined && continues(lastOf(series), step, top)) series.push(deleting);
    else {
      const begun: [DeletingStep] = [deleting];
      open.set(step.session, begun);
      all.push(begun);
    }
  }
  return all;
}

/** The result takes each step in its order. A later step updates the `state` of earlier removals. */
function followZnodes(top: string): (step: SubtreeStep) => readonly Removal[] {
  const births = new Map<string, { step: SubtreeStep; isEphemeral: boolean; isNextItem: boolean }>();
  const lastRemovals = new Map<string, Removal>();
  const parentsWithRemovals = new Set<string>();
  const kindOf = (path: string, { session, at }: SubtreeStep): Removal['kind'] => {
    const birth = births.get(path);
    if (session === noSession || birth?.isEphemeral === true) return 'temporary';
    const isShortLived =
      birth !== undefined &&
      at - birth.step.at < shortLifeMs &&
      (birth.step.session === session || birth.isNextItem);
    return path !== top && (isShortLived || hasSequentialName(path)) ? 'routine' : 'lasting';
  };
  return (step) => {
    const removals = step.deleted.map((path) => {
      const createdBy = births.get(path)?.step.zxid ?? 0n;
      const removal: Removal = { path, createdBy, kind: kindOf(path, step), state: 'missing' };
      const earlier = lastRemovals.get(path);
      if (removal.kind !== 'temporary') {
        if (earlier !== undefined) earlier.state = 'deleted-again';
        lastRemovals.set(path, removal);
        parentsWithRemovals.add(parentOf(path));
      } else if (earlier !== undefined) earlier.state = 'missing';
      births.delete(path);
      return removal;
    });
    for (const { path, isEphemeral } of step.created) {
      const earlier = lastRemovals.get(path);
      if (earlier !== undefined) earlier.state = 'created-again';
      const isNextItem = earlier === undefined && parentsWithRemovals.has(parentOf(path));
      births.set(path, { step, isEphemeral, isNextItem });
    }
    return removals;
  };
}

/** A recursive deletion also meets a few znodes that were created while it ran. They do not end its series. */
function splitAtYoungerZnodes(series: Series): readonly Series[] {
  const parts: Series[] = [];
  for (let from = 0, first = series.at(0); first !== undefined; first = series.at(from)) {
    const { zxid } = first.step;
    let end = from + 1;
    for (let index = end, older = 1; index < series.length && index - end <= older; index += 1)
      if (series[index]?.removals.some(({ createdBy }) => createdBy < zxid) === true)
        [end, older] = [index + 1, older + 1];
    parts.push([first, ...series.slice(from + 1, end)]);
    from = end;
  }
  return parts;
}

/** Two sessions with several steps each are two deletions, unless the second one completes the first with the top znode. */
function joinLoops(ofSessions: readonly Series[], top: string): readonly Series[] {
  const chains: Series[][] = [];
  for (const series of ofSessions) {
    const chain = chains.at(-1);
    const previous = chain?.at(-1);
    if (previous !== undefined && continues(lastOf(previous), series[0].step, top)) chain?.push(series);
    else chains.push([series]);
  }
  return chains.flatMap(splitAfterConsumers).flatMap((chain): readonly Series[] => {
    const [first, ...others] = chain.flat().toSorted((one, other) => byBeginning([one], [other]));
    const isLoop =
      chain.length > 2 ||
      chain.every((series) => series.length === 1 && series[0].removals.length === 1) ||
      chain.some((series) => lastOf(series).deleted.includes(top));
    return isLoop && first !== undefined ? [[first, ...others]] : chain;
  });
}

/** The consumers of a queue only delete too. If a recursive deletion follows them, their items must not come back with it. */
function splitAfterConsumers(chain: readonly Series[]): readonly (readonly Series[])[] {
  const kindsIn = (series: Series) => series.flatMap(({ removals }) => removals.map(({ kind }) => kind));
  const start = chain.findIndex((series) => kindsIn(series).includes('lasting'));
  const series = chain[start];
  if (start <= 0 || series === undefined || kindsIn(series).length < 2) return [chain];
  return [chain.slice(0, start), chain.slice(start)];
}

function summary(series: Series, top: string, isByApplication: boolean): Deletion {
  const [{ step: first }] = series;
  const removals = series.flatMap((deleting) => deleting.removals);
  const lost = removals.filter(
    ({ kind, createdBy, state }) =>
      kind !== 'temporary' && createdBy < first.zxid && state !== 'deleted-again',
  );
  return {
    first,
    last: lastOf(series),
    path: first.deleted[0] ?? top,
    znodes: removals.length,
    lost: lost.length,
    missing: lost.filter(({ state }) => state === 'missing').length,
    deletesTop: lastOf(series).deleted.includes(top),
    isRoutine: lost.every(({ kind }) => kind === 'routine'),
    isByApplication,
  };
}
