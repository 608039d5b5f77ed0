// Groups the changes of each session into deletions and lines of writes, in a fixed amount of memory. Pure.
//
// Each change is in exactly one line. A deletion ends wherever ../tree/group-deletions.ts can end it, which has the whole
// subtree in its memory. So `restore TOP --deletion ZXID` undoes all of its line.

import type { TimedZxid } from '../formats/log-format.js';
import { hasSequentialName, parentPath } from '../formats/transaction-format.js';
import { maxDeletionPauseMs, shortLifeMs, typingMs } from '../tree/group-deletions.js';
import { isInSubtree } from '../tree/read-znodes.js';
import { byFirstZxid, type LoggedSpan, Ranking } from './ranking.js';
import { RecentMap } from './recent-map.js';

/** `endSession`: the end of a session has removed its ephemeral znode. */
export const changeKinds = ['create', 'delete', 'setData', 'setAcl', 'endSession'] as const;
export type ChangeKind = (typeof changeKinds)[number];

/** `top`: the deepest path that has all its znodes. The root is the empty path. */
export interface SessionLine extends LoggedSpan {
  readonly session: bigint;
  top: string;
  count: number;
}

export interface WritesLine extends SessionLine {
  readonly counts: Record<ChangeKind, number>;
}

export interface DeletionLine extends SessionLine {
  deletesTop: boolean;
}

interface OpenDeletion extends DeletionLine {
  /** Its znodes that were not ephemeral, and those of them that look like no lock and no item of a queue. */
  restorable: number;
  lasting: number;
  readonly firstPath: string;
  /** Its transactions that have removed a znode from before it, and the last of them. */
  older: number;
  lastOlder: TimedZxid | null;
  /** Set while it goes on with younger znodes, as the consumer of a queue does. `head`: itself before the first one. */
  younger: { readonly head: OpenDeletion; readonly first: TimedZxid; steps: number } | null;
  deletesParent: boolean;
  /** What its session has written outside of `top` meanwhile. */
  readonly written: string[];
}

interface Session {
  readonly id: bigint;
  lastAt: number;
  changes: number;
  deleted: number;
  writes: WritesLine[];
  open: OpenDeletion | null;
  /** Ended ones. They wait until it is known whether the session deletes all the time. */
  deletions: OpenDeletion[];
  routines: number;
  /** The size of the largest deletion that has counted as the work of an application. */
  usualSize: number;
}

interface Birth {
  readonly session: bigint;
  readonly mark: TimedZxid;
  readonly isEphemeral: boolean;
}

const maxSessions = 10_000;
/** Of one session. */
const [maxSubtrees, maxDeletions, maxRoutines, maxWritten] = [5, 12, 2, 20];
/** After so long, further writes in the same subtree begin a new line. */
const idleMs = 600_000;
const factorOverUsual = 4;

export class SessionLines {
  readonly #sessions = new Map<bigint, Session>();
  readonly #births = new RecentMap<string, Birth>(10_000);
  readonly #deletions: Ranking<DeletionLine>;
  readonly #busiest: Ranking<WritesLine>;
  readonly #rarest: Ranking<WritesLine>;
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
    this.#deletions = new Ranking(limit);
    this.#busiest = new Ranking(limit);
    this.#rarest = new Ranking(limit);
  }

  /** A change that no restore undoes as a deletion. */
  write(id: bigint, mark: TimedZxid, kind: ChangeKind, path: string, isEphemeral = false): void {
    const session = this.#changing(id, mark);
    if (kind === 'create') this.#births.set(path, { session: id, mark, isEphemeral });
    const { open } = session;
    if (open !== null && (isInSubtree(path, open.top) || open.written.length >= maxWritten))
      this.#endDeletion(session);
    else if (open !== null && !open.written.includes(path)) open.written.push(path);
    this.#count(session, path, kind, 1, mark, mark);
  }

  delete(id: bigint, mark: TimedZxid, path: string): void {
    const session = this.#changing(id, mark);
    const birth = this.#births.take(path);
    const isOwn = birth?.session === id;
    const isEphemeral = birth?.isEphemeral === true;
    if (isOwn && isEphemeral && !(session.open !== null && isInSubtree(path, session.open.top)))
      return this.#count(session, path, 'delete', 1, mark, mark);
    session.deleted += 1;
    if (session.open !== null && !goesOn(session.open, mark, path, birth)) this.#endDeletion(session);
    const open = (session.open ??= emptyDeletion(id, mark, path));
    followAge(open, mark, path, isYounger(open, birth));
    if (!isInSubtree(path, open.top)) [open.top, open.deletesTop] = [commonTop(open.top, path), false];
    if (path === open.top) [open.deletesTop, open.deletesParent] = [true, open.count > 0];
    open.last = mark;
    open.count += 1;
    if (isEphemeral) return;
    open.restorable += 1;
    if (!(isOwn && mark.at - birth.mark.at < shortLifeMs) && !hasSequentialName(path)) open.lasting += 1;
  }

  end(id: bigint): void {
    const session = this.#sessions.get(id);
    if (session === undefined) return;
    this.#endDeletion(session);
    for (const deletion of session.deletions) {
      const isUsual = isRoutine(deletion)
        ? session.routines > maxRoutines
        : deletion.count < factorOverUsual * session.usualSize;
      if (isUsual) this.#countAsWrites(session, deletion);
      else this.#keepDeletion(session, deletion);
    }
    for (const line of session.writes) this.#keepWrites(line);
    this.#sessions.delete(id);
  }

  /** `deletions`: the most unusual first. `writes`: the busiest and the rarest ones, the oldest first. */
  finish(): {
    readonly deletions: { readonly shown: readonly DeletionLine[]; readonly count: number };
    readonly writes: { readonly shown: readonly WritesLine[]; readonly count: number };
  } {
    for (const id of this.#sessions.keys()) this.end(id);
    const busiest = this.#busiest.best().slice(0, Math.ceil(this.#limit / 2));
    const writes = [...new Set([...busiest, ...this.#rarest.best()])].slice(0, this.#limit);
    return {
      deletions: { shown: this.#deletions.best(), count: this.#deletions.count },
      writes: { shown: writes.sort(byFirstZxid), count: this.#busiest.count },
    };
  }

  #changing(id: bigint, { at }: TimedZxid): Session {
    let session = this.#sessions.get(id);
    if (session === undefined) {
      if (this.#sessions.size >= maxSessions) this.#endIdleSessions();
      session = {
        id,
        lastAt: at,
        changes: 0,
        deleted: 0,
        writes: [],
        open: null,
        deletions: [],
        routines: 0,
        usualSize: 0,
      };
      this.#sessions.set(id, session);
    }
    session.lastAt = at;
    session.changes += 1;
    return session;
  }

  #endIdleSessions(): void {
    const idle = [...this.#sessions.values()].sort((one, other) => one.lastAt - other.lastAt);
    for (const { id } of idle.slice(0, maxSessions / 4)) this.end(id);
  }

  #endDeletion(session: Session): void {
    const { open: whole, deletions } = session;
    if (whole === null) return;
    session.open = null;
    const open = whole.younger?.head ?? whole;
    if (whole.younger !== null)
      this.#count(session, whole.top, 'delete', whole.count - open.count, whole.younger.first, whole.last);
    if (
      open.restorable === 0 ||
      isConsumer(whole) ||
      (isRoutine(open) && (session.routines += 1) > maxRoutines)
    )
      return this.#countAsWrites(session, open);
    if (deletions.push(open) <= maxDeletions) return;
    const smallest = deletions.reduce((least, one) => (one.count < least.count ? one : least));
    deletions.splice(deletions.indexOf(smallest), 1);
    // A script of an operator can delete as often as an application, but writes little else.
    if (session.deleted > 0.9 * session.changes) return this.#keepDeletion(session, smallest);
    session.usualSize = Math.max(session.usualSize, smallest.count);
    this.#countAsWrites(session, smallest);
  }

  /** A deletion stands out by its size, and by its share of all that its session does. */
  #keepDeletion({ changes }: Session, deletion: OpenDeletion): void {
    const { count } = deletion;
    const weight = isRoutine(deletion) ? Math.min(count / 1000, 0.5) : count;
    this.#deletions.add(deletion, (weight * count) / changes);
  }

  #keepWrites(line: WritesLine): void {
    const { count, counts } = line;
    this.#busiest.add(line, count);
    this.#rarest.add(line, (counts.setData + counts.setAcl > 0 ? 0.5 : 0) - count);
  }

  #countAsWrites(session: Session, { top, count, first, last }: OpenDeletion): void {
    this.#count(session, top, 'delete', count, first, last);
  }

  #count(
    session: Session,
    path: string,
    kind: ChangeKind,
    count: number,
    first: TimedZxid,
    last: TimedZxid,
  ): void {
    const isInRoot = path === '' || (kind !== 'setData' && path.lastIndexOf('/') === 0);
    let line = session.writes.find(({ top }) => (top === '' ? isInRoot : isInSubtree(path, top)));
    if (line !== undefined && first.at - line.last.at > idleMs) {
      this.#keepWrites(line);
      session.writes.splice(session.writes.indexOf(line), 1);
      line = undefined;
    }
    if (line === undefined) {
      const counts = { create: 0, delete: 0, setData: 0, setAcl: 0, endSession: 0, [kind]: count };
      const added = { session: session.id, top: path, first, last, count, counts };
      session.writes = this.#joined(session.writes, added);
      return;
    }
    line.counts[kind] += count;
    addSpan(line, count, first, last);
  }

  /** Joins the lines of a parent and its children. If they are still too many, it joins the nearest ones. */
  #joined(lines: readonly WritesLine[], added: WritesLine): WritesLine[] {
    const all: WritesLine[] = [];
    for (const line of [...lines, added])
      if (added.first.at - line.last.at > idleMs) this.#keepWrites(line);
      else all.push(line);
    const parent = parentPath(added.top);
    const hasSibling = parent !== '' && all.some((one) => one !== added && parentPath(one.top) === parent);
    const within = joinedIn(all, hasSibling ? parent : added.top);
    if (within.length <= maxSubtrees) return within;
    const tops = within.flatMap((one, index) =>
      within.slice(0, index).map((other) => commonTop(one.top, other.top)),
    );
    const nearest = tops.reduce((deepest, top) => (depth(top) > depth(deepest) ? top : deepest));
    return nearest === '' ? withIdlestInRoot(within, added) : joinedIn(within, nearest);
  }
}

function emptyDeletion(session: bigint, mark: TimedZxid, top: string): OpenDeletion {
  return {
    session,
    top,
    first: mark,
    last: mark,
    count: 0,
    deletesTop: false,
    restorable: 0,
    lasting: 0,
    firstPath: top,
    older: 0,
    lastOlder: null,
    younger: null,
    deletesParent: false,
    written: [],
  };
}

const isRoutine = ({ lasting, deletesParent }: OpenDeletion): boolean => lasting === 0 && !deletesParent;

const isConsumer = ({ younger, older }: OpenDeletion): boolean =>
  younger !== null && younger.steps > older && isRoutine(younger.head);

const isYounger = ({ first }: OpenDeletion, birth: Birth | undefined): boolean =>
  birth !== undefined && birth.mark.zxid >= first.zxid;

/** A recursive deletion meets younger znodes too. They belong to it if they are few, or if it goes on to a parent. */
function followAge(open: OpenDeletion, mark: TimedZxid, path: string, isYoung: boolean): void {
  if (isYoung && mark !== open.lastOlder) {
    open.younger ??= { head: { ...open }, first: mark, steps: 0 };
    if (mark !== open.last) open.younger.steps += 1;
  } else if ((open.younger?.steps ?? 0) <= open.older || isInSubtree(open.firstPath, path)) {
    if (mark !== open.lastOlder) open.older += 1;
    [open.younger, open.lastOlder] = [null, mark];
  }
}

function goesOn(open: OpenDeletion, { at }: TimedZxid, path: string, birth: Birth | undefined): boolean {
  const { top, last, deletesTop, count, written } = open;
  if (isConsumer(open) && !isYounger(open, birth)) return false;
  if (at - last.at > maxDeletionPauseMs) return false;
  if (isInSubtree(path, top)) return !deletesTop;
  if (deletesTop && count > 1 && at - last.at >= typingMs) return false;
  const wider = commonTop(top, path);
  return wider !== '' && !written.some((one) => isInSubtree(one, wider));
}

const depth = (path: string): number => path.split('/').length;

function commonTop(one: string, other: string): string {
  let top = one;
  while (top !== '' && !isInSubtree(other, top)) top = parentPath(top);
  return top;
}

function addSpan(line: WritesLine, count: number, first: TimedZxid, last: TimedZxid): void {
  line.count += count;
  if (first.zxid < line.first.zxid) line.first = first;
  if (last.zxid > line.last.zxid) line.last = last;
}

/** Makes one line of all that are in the subtree `top`. */
function joinedIn(lines: WritesLine[], top: string): WritesLine[] {
  return top === ''
    ? lines
    : joined(
        lines,
        top,
        lines.filter((one) => isInSubtree(one.top, top)),
      );
}

const lastUse = ({ top, last }: WritesLine): bigint => (top === '' ? 0n : last.zxid);

/** The line of the root has only the rest, so that it does not hide where a client writes all the time. */
function withIdlestInRoot(lines: WritesLine[], added: WritesLine): WritesLine[] {
  const idlest = lines
    .filter((one) => one !== added)
    .sort((one, other) => Number(lastUse(one) - lastUse(other)));
  return joined(lines, '', idlest.slice(0, 2));
}

function joined(lines: WritesLine[], top: string, [line, ...others]: readonly WritesLine[]): WritesLine[] {
  if (line === undefined || others.length === 0) return lines;
  line.top = top;
  for (const { counts, count, first, last } of others) {
    addSpan(line, count, first, last);
    for (const kind of changeKinds) line.counts[kind] += counts[kind];
  }
  return lines.filter((one) => !others.includes(one));
}
