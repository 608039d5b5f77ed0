// Groups the transactions in a subtree into deletions, and counts what each one has removed. Pure.
//
// ZooKeeper has no recursive delete. A client deletes the children one by one, and the top znode last, while other clients
// work on. So a deletion is a series of steps of one session. It ends with the top znode, or where that session writes in
// the subtree, pauses, or goes on to znodes that are younger than the series, as the consumer of a queue does.
// A loop in a shell has a new session for each command, and so has a `deleteall` that is repeated after it has met a new
// child. Such sessions count as one. Any other session that only deletes, such as a consumer, has a deletion of its own.

import type { TimedZxid } from '../formats/log-format.js';
import { hasSequentialName, parentPath } from '../formats/transaction-format.js';
import { isInSubtree } from './read-znodes.js';

/** A transaction in the subtree. Without a created or a deleted path, it sets a value or an access list. */
export interface SubtreeStep extends TimedZxid {
  readonly session: bigint;
  readonly created: readonly { readonly path: string; readonly isEphemeral: boolean }[];
  readonly deleted: readonly string[];
  /** `not-empty`: the servers have refused to delete a znode with children. No log has its path. `restore`: a write of ours. */
  readonly sign?: 'not-empty' | 'restore' | undefined;
}

export interface Deletion {
  readonly first: TimedZxid & { readonly session: bigint };
  readonly last: TimedZxid;
  /** The zxids of its transactions, the oldest first. */
  readonly steps: readonly bigint[];
  readonly sessions: number;
  /** The first znode that it has removed. */
  readonly path: string;
  /** All paths that it has removed, and those of them that do not exist at the end of the logs. */
  readonly znodes: number;
  readonly absent: number;
  /** Those that a cut before it brings back, without ephemerals. A path counts only for its last deletion. */
  readonly lost: number;
  /** Those of `lost` that nobody has created again. */
  readonly missing: number;
  /** Those that were created again, and deleted again. */
  readonly deletedAgain: number;
  readonly deletesTop: boolean;
  /** All of `lost` look like locks or the items of a queue. */
  readonly isRoutine: boolean;
  /** Its session also writes in the subtree, or deletes there again and again. */
  readonly isByApplication: boolean;
  /** `succession restore` has brought its znodes back. */
  readonly isUndone: boolean;
  /** The paths that `succession restore` has brought back, and that a later deletion has removed. */
  readonly usedUp: readonly string[];
}

export const maxDeletionPauseMs = 60_000;
export const typingMs = 3000;
export const shortLifeMs = 60_000;
/** The leader deletes empty containers and expired TTL znodes without a session. */
export const noSession = 0n;

/** One znode that a step has deleted. */
interface Removal {
  /** The same object for all removals of one path. */
  readonly name: { exists: boolean };
  /** 0: before the first step. */
  readonly createdBy: bigint;
  /** The last earlier step that has deleted this path, or 0. */
  readonly formerAt: bigint;
  readonly kind: 'lasting' | 'routine' | 'temporary';
  state: 'missing' | 'created-again' | 'deleted-again';
  isRestored: boolean;
}

interface DeletingStep {
  readonly step: SubtreeStep;
  readonly removals: readonly Removal[];
  /** The next deletion of its session was refused, because a client had created a child. */
  metChildren: boolean;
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
    ...joinLoops(joinRetries(ofSessions.filter(canBeInLoop), top), top).flatMap(splitAtYoungerZnodes),
  ]
    .toSorted(byBeginning)
    .map((series) => summary(series, top, worksThere(series, 2)));
}

export const onlyWrites = ({ deleted, sign }: SubtreeStep): boolean =>
  deleted.length === 0 && sign !== 'not-empty';
const sessionOf = ([{ step }]: Series): bigint => step.session;
const lastOf = (series: Series): SubtreeStep => (series.at(-1) ?? series[0]).step;
const byBeginning = ([one]: Series, [other]: Series): number => Number(one.step.zxid - other.step.zxid);

function continues(last: SubtreeStep, next: SubtreeStep, top: string): boolean {
  return next.at - last.at <= maxDeletionPauseMs && !last.deleted.includes(top);
}

/** Whether a person has typed a further command into the same shell, after a `deleteall` that was complete. */
function isNextCommand(series: Series, { at }: SubtreeStep): boolean {
  const hasPaused = at - lastOf(series).at >= typingMs;
  return hasPaused && !isSingle(series) && isOneCommand(series) && series.at(-1)?.metChildren !== true;
}

function seriesOfSessions(steps: readonly SubtreeStep[], top: string): readonly Series[] {
  const removalsOf = followZnodes(top);
  const all: Series[] = [];
  const open = new Map<bigint, [DeletingStep, ...DeletingStep[]]>();
  for (const step of steps) {
    const deleting = { step, removals: removalsOf(step), metChildren: false };
    const series = open.get(step.session);
    const previous = series?.at(-1);
    if (step.sign === 'not-empty') {
      if (previous !== undefined) previous.metChildren = true;
    } else if (onlyWrites(step)) open.delete(step.session);
    else if (series !== undefined && continues(lastOf(series), step, top) && !isNextCommand(series, step))
      series.push(deleting);
    else {
      const begun: [DeletingStep] = [deleting];
      open.set(step.session, begun);
      all.push(begun);
    }
  }
  return all;
}

/** What the steps so far have done to one path. `birth`: null before its first creation, and after a deletion. */
interface Name {
  exists: boolean;
  birth: SubtreeStep | null;
  isEphemeral: boolean;
  isNextItem: boolean;
  deletedAt: bigint;
  /** The last one that was not temporary. */
  removal: Removal | null;
}

/** The result takes each step in its order. A later step updates earlier removals. */
function followZnodes(top: string): (step: SubtreeStep) => readonly Removal[] {
  const names = new Map<string, Name>();
  const parentsWithRemovals = new Set<string>();
  const nameOf = (path: string): Name => {
    const name = names.get(path) ?? {
      exists: true,
      birth: null,
      isEphemeral: false,
      isNextItem: false,
      deletedAt: 0n,
      removal: null,
    };
    names.set(path, name);
    return name;
  };
  const kindOf = (path: string, name: Name, { session, at }: SubtreeStep): Removal['kind'] => {
    const { birth, isEphemeral, isNextItem } = name;
    if (session === noSession || (birth !== null && isEphemeral)) return 'temporary';
    const isShortLived =
      birth !== null && at - birth.at < shortLifeMs && (birth.session === session || isNextItem);
    return path !== top && (isShortLived || hasSequentialName(path)) ? 'routine' : 'lasting';
  };
  return (step) => {
    const removals = step.deleted.map((path) => {
      const name = nameOf(path);
      const removal: Removal = {
        name,
        createdBy: name.birth?.zxid ?? 0n,
        formerAt: name.deletedAt,
        kind: kindOf(path, name, step),
        state: 'missing',
        isRestored: false,
      };
      const isTemporary = removal.kind === 'temporary';
      if (name.removal !== null) name.removal.state = isTemporary ? 'missing' : 'deleted-again';
      if (!isTemporary) {
        name.removal = removal;
        parentsWithRemovals.add(parentPath(path));
      }
      [name.exists, name.birth, name.deletedAt] = [false, null, step.zxid];
      return removal;
    });
    for (const { path, isEphemeral } of step.created) {
      const name = nameOf(path);
      if (name.removal !== null) {
        name.removal.state = 'created-again';
        name.removal.isRestored ||= step.sign === 'restore';
      }
      [name.exists, name.birth, name.isEphemeral] = [true, step, isEphemeral];
      name.isNextItem = name.removal === null && parentsWithRemovals.has(parentPath(path));
    }
    return removals;
  };
}

const removalsIn = (series: Series): readonly Removal[] => series.flatMap(({ removals }) => removals);
const hasLasting = (series: Series): boolean =>
  series.some(({ removals }) => removals.some(({ kind }) => kind === 'lasting'));
const hasMetChildren = (series: Series): boolean => series.some(({ metChildren }) => metChildren);
const isSingle = (series: Series): boolean => series.length === 1 && series[0].removals.length === 1;

/**
 * A recursive deletion also meets znodes that were created while it ran. A few do not end its series, and neither do
 * many if it goes on to delete a parent of its first znode, or tries that.
 */
function splitAtYoungerZnodes(series: Series): readonly Series[] {
  const parts: Series[] = [];
  const lastTry = series.findLastIndex(({ metChildren }) => metChildren);
  let lastSteps: ReadonlyMap<string, number> | undefined;
  for (let from = 0, first = series.at(0); first !== undefined; first = series.at(from)) {
    const { zxid, deleted } = first.step;
    let end = from + 1;
    for (let index = end, older = 1; index < series.length && index - end <= older; index += 1)
      if (series[index]?.removals.some(({ createdBy }) => createdBy < zxid) === true)
        [end, older] = [index + 1, older + 1];
    const begun: Series = [first, ...series.slice(from + 1, end)];
    if (end < series.length && (hasLasting(begun) || hasMetChildren(begun))) {
      end = Math.max(end, lastTry + 1);
      lastSteps ??= new Map(series.flatMap(({ step }, index) => step.deleted.map((path) => [path, index])));
      for (let above = parentPath(deleted[0] ?? ''); above !== ''; above = parentPath(above))
        end = Math.max(end, (lastSteps.get(above) ?? 0) + 1);
    }
    parts.push(end === from + begun.length ? begun : [first, ...series.slice(from + 1, end)]);
    from = end;
  }
  return parts;
}

interface FailedTry {
  readonly index: number;
  readonly series: Series;
}

/** A `deleteall` fails if a client creates a child meanwhile. The next session that fails too, or deletes a parent, repeats it. */
function joinRetries(ofSessions: readonly Series[], top: string): readonly Series[] {
  const all: Series[] = [];
  let failed: FailedTry | null = null;
  for (const next of ofSessions) {
    const before: FailedTry | null = failed !== null && repeats(failed.series, next, top) ? failed : null;
    const series: Series = before === null ? next : [...before.series, ...next];
    const index: number = before?.index ?? all.length;
    all[index] = series;
    const hasFailed = next.at(-1)?.metChildren === true || (hasMetChildren(next) && !isOneCommand(series));
    if (hasFailed || before !== null) failed = hasFailed ? { index, series } : null;
  }
  return all;
}

function repeats(failed: Series, next: Series, top: string): boolean {
  const [last, { step }] = [lastOf(failed), next[0]];
  if (step.zxid < last.zxid || !continues(last, step, top)) return false;
  const [path = ''] = failed[0].step.deleted;
  return (
    hasMetChildren(next) || lastOf(next).deleted.some((root) => root !== path && isInSubtree(path, root))
  );
}

function joinLoops(ofSessions: readonly Series[], top: string): readonly Series[] {
  return oneAfterAnother(ofSessions, top)
    .flatMap(apartFromConsumers)
    .flatMap((chain) => splitWhere(chain, (last, next) => !goesOn(last, next, top)))
    .flatMap((chain): readonly Series[] => {
      const [first, ...others] = chain.flat();
      const isLoop =
        chain.length > 2 ||
        chain.every(isSingle) ||
        chain.some((series) => lastOf(series).deleted.includes(top));
      return isLoop && first !== undefined ? [[first, ...others]] : chain;
    });
}

/** Sessions that work at the same time come into different chains. */
function oneAfterAnother(ofSessions: readonly Series[], top: string): readonly (readonly Series[])[] {
  const chains: Series[][] = [];
  let open: { readonly chain: Series[]; readonly last: SubtreeStep }[] = [];
  for (const series of ofSessions) {
    const { step } = series[0];
    open = open.filter(({ last }) => continues(last, step, top));
    const before = open
      .filter(({ last }) => last.zxid < step.zxid)
      .toSorted((one, other) => Number(other.last.zxid - one.last.zxid))[0];
    const chain = before?.chain ?? [];
    if (before === undefined) chains.push(chain);
    chain.push(series);
    open = [...open.filter((one) => one !== before), { chain, last: lastOf(series) }];
  }
  return chains;
}

/** The consumers of a queue only delete too. Their items must not come back with a recursive deletion. */
function apartFromConsumers(chain: readonly Series[]): readonly (readonly Series[])[] {
  if (!chain.some((series) => hasLasting(series) && !isSingle(series))) return [chain];
  return [chain.filter(hasLasting), chain.filter((series) => !hasLasting(series))];
}

/** Whether the next session deletes the emptied top, or is the next turn of a loop. */
function goesOn(last: Series, next: Series, top: string): boolean {
  if (lastOf(next).deleted.includes(top)) return isSingle(next);
  return isOneCommand(last) && isOneCommand(next);
}

/** Whether it removes one znode, or one whole subtree. */
function isOneCommand(series: Series): boolean {
  const root = lastOf(series).deleted.at(-1) ?? '';
  return series.every(({ step }) => step.deleted.every((path) => isInSubtree(path, root)));
}

function splitWhere<Item>(
  items: readonly Item[],
  isBreak: (last: Item, next: Item) => boolean,
): readonly (readonly Item[])[] {
  const parts: Item[][] = [];
  for (const item of items) {
    const last = parts.at(-1)?.at(-1);
    if (last === undefined || isBreak(last, item)) parts.push([item]);
    else parts.at(-1)?.push(item);
  }
  return parts;
}

function summary(series: Series, top: string, isByApplication: boolean): Deletion {
  const [{ step: first }] = series;
  const removals = removalsIn(series);
  const count = (fits: (removal: Removal) => boolean): number =>
    removals.reduce((sum, removal) => sum + Number(fits(removal)), 0);
  const isLost = ({ kind, createdBy, state }: Removal): boolean =>
    kind !== 'temporary' && createdBy < first.zxid && state !== 'deleted-again';
  const missing = count((removal) => isLost(removal) && removal.state === 'missing');
  const last = lastOf(series);
  const isRepeated = ({ formerAt }: Removal): boolean => formerAt >= first.zxid;
  return {
    first,
    last,
    steps: series.map(({ step }) => step.zxid),
    sessions: new Set(series.map(({ step }) => step.session)).size,
    path: first.deleted[0] ?? top,
    znodes: count((removal) => !isRepeated(removal)),
    absent: count((removal) => !isRepeated(removal) && !removal.name.exists),
    lost: count(isLost),
    missing,
    deletedAgain: count(({ kind, state }) => kind === 'lasting' && state === 'deleted-again'),
    deletesTop: last.deleted.includes(top),
    isRoutine: count((removal) => isLost(removal) && removal.kind !== 'routine') === 0,
    isByApplication,
    usedUp: series.flatMap(({ step, removals: own }) =>
      step.deleted.filter(
        (_, index) => own[index]?.isRestored === true && own[index].state === 'deleted-again',
      ),
    ),
    isUndone: missing === 0 && removals.some(({ isRestored }) => isRestored),
  };
}
