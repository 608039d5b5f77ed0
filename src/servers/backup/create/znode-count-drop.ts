// Finds a large fall of the number of znodes in the logs of an archive, and the transaction at which it began. Pure.
//
// The logs show by how much each transaction changes that number. They can be read in any order, each one once.

import * as z from 'zod';
import { lastTransactionSchema, zxidSchema } from '../../../planner/recovery/recovery.js';
import { timeWords } from '../../../planner/recovery/recovery-wording.js';
import { type DiskFile, zxidText } from '../../storage/disk/disk-files.js';
import {
  digestIn,
  timedZxidIn,
  sessionIn,
  transactionHeaderBytes,
  type TimedZxid,
  transactionType,
} from '../../storage/formats/log-format.js';
import { snapshotEnd } from '../../storage/formats/snapshot-format.js';
import { operationsIn, transactionTypes } from '../../storage/formats/transaction-format.js';
import { maxDeletionPauseMs } from '../../storage/tree/group-deletions.js';
import { historyStart } from './restore-window.js';

export const znodeFallSchema = z.object({
  /** The number of znodes before the fall, and at the end of the archive. Before 3.6, `from` can lack ephemeral znodes. */
  from: z.int().min(0),
  to: z.int().min(0),
  /** The first deletion, as the value of `recover --before`, and its time in ms since 1970. */
  before: zxidSchema,
  at: lastTransactionSchema.shape.at,
});
export type ZnodeFall = Readonly<z.infer<typeof znodeFallSchema>>;

/** `the number of znodes fell from 606 to 5, by deletions from transaction 0x10000025d (2026-12-27 03:12:45 UTC) on`. */
export function formatZnodeDrop({ from, to, before, at }: ZnodeFall): string {
  return `the number of znodes fell from ${from} to ${to}, by deletions from transaction ${before} (${timeWords(at)}) on`;
}

/** A large fall takes more than so many znodes, and more than this share of all. */
const largeFall = { znodes: 100, share: 1 / 3 };
/** Smaller deletions before the first one with this share of the fall are the usual work of clients. */
const leadingShare = 1 / 10;
/** Other clients can create as many znodes as the first deletions take. So a session's deletions of this time before count too. */
const hiddenMs = 5000;

/** Deletions without a long pause. The levels are numbers of znodes, counted from any fixed one. */
interface Descent {
  readonly first: TimedZxid;
  readonly lastAt: number;
  readonly from: number;
  readonly low: number;
  /** Without the znodes that have ended with their sessions. No recovery brings those back. */
  readonly deleted: number;
}

/** The course of the number of znodes. It keeps only the descents that no later rise has made up for. */
class Course {
  level = 0;
  highest = 0;
  readonly descents: Descent[] = [];

  moveTo(level: number): void {
    this.level = level;
    this.highest = Math.max(this.highest, level);
    while ((this.descents.at(-1)?.from ?? Infinity) <= level) this.descents.pop();
  }

  descend(descent: Descent): void {
    this.moveTo(descent.from);
    let joined = descent;
    for (let last = this.descents.at(-1); last !== undefined; last = this.descents.at(-1)) {
      if (joined.low >= last.low || joined.first.at - last.lastAt > maxDeletionPauseMs) break;
      const deleted = last.deleted + Math.min(joined.deleted, last.low - joined.low);
      const first = joined.first.zxid < last.first.zxid ? joined.first : last.first;
      joined = { ...last, first, lastAt: joined.lastAt, low: joined.low, deleted };
      this.descents.pop();
    }
    this.descents.push(joined);
    this.level = joined.low;
  }

  append({ level, highest, descents }: Course): void {
    const base = this.level;
    this.moveTo(base + highest);
    for (const one of descents) this.descend({ ...one, from: base + one.from, low: base + one.low });
    this.moveTo(base + level);
  }
}

/** Transactions of one log, each with the next zxid. */
interface LogSegment {
  readonly first: bigint;
  last: bigint;
  readonly course: Course;
}

/** A snapshot, with its last bytes as `scanSnapshot` gives them. */
export interface HistorySnapshot {
  readonly file: DiskFile;
  readonly tail: Buffer;
}

/** The first transaction before which a snapshot is finished. The server can have been within the one after its end. */
function firstCutAfter({ file, tail }: HistorySnapshot): bigint {
  const end = snapshotEnd(tail)?.zxid ?? 0n;
  return (end > file.zxid ? end : file.zxid) + 2n;
}

export class ZnodeHistory {
  readonly #segments: LogSegment[] = [];
  readonly #cuts: ReadonlyMap<DiskFile, bigint>;

  constructor(snapshots: readonly HistorySnapshot[]) {
    this.#cuts = new Map(snapshots.map((snapshot) => [snapshot.file, firstCutAfter(snapshot)]));
  }

  /** The function takes the content of each record of one log, in their order. */
  nextLog(): (content: Buffer) => void {
    const cuts = new Set(this.#cuts.values());
    const ephemerals = new Ephemerals();
    /** For each session, the first of its deletions in a row. */
    const deleting = new Map<bigint, TimedZxid>();
    let segment: LogSegment | undefined;
    return (content) => {
      const mark = timedZxidIn(content);
      const { zxid } = mark;
      // A server can log transactions twice.
      if (segment !== undefined && zxid <= segment.last) return;
      if (segment?.last !== zxid - 1n || cuts.has(zxid)) {
        segment = { first: zxid, last: zxid, course: new Course() };
        this.#segments.push(segment);
        deleting.clear();
      }
      segment.last = zxid;
      const { course } = segment;
      const [from, level] = [course.level, course.level + ephemerals.changeBy(content)];
      const [session, isEnd] = [
        sessionIn(content),
        transactionType(content) === transactionTypes.closeSession,
      ];
      if (level >= from || isEnd) {
        if (level > from || isEnd) deleting.delete(session);
        return course.moveTo(level);
      }
      const open = deleting.get(session);
      const first = open !== undefined && mark.at - open.at <= hiddenMs ? open : mark;
      deleting.set(session, first);
      course.descend({ first, lastAt: mark.at, from, low: level, deleted: from - level });
    };
  }

  /** `znodes`: their number after the last record. Only the time to which `recover --before` can go back counts. */
  fallTo(znodes: number, isInArchive: (snapshot: DiskFile) => boolean = () => true): ZnodeFall | null {
    const segments = this.#segments.toSorted((a, b) => Number(a.first - b.first));
    const start = historyStart(segments, [...this.#cuts.keys()].filter(isInArchive));
    if (start === null) return null;
    const since = start === 'empty-tree' ? 0n : (this.#cuts.get(start) ?? 0n);
    const whole = new Course();
    for (const { first, course } of segments) if (first >= since) whole.append(course);
    const { descents, level } = whole;
    const lasting = descents.map(({ from, deleted }, index) =>
      Math.min(deleted, from - (descents[index + 1]?.from ?? level)),
    );
    const total = lasting.reduce((sum, one) => sum + one, 0);
    const leading =
      descents[
        Math.max(
          0,
          lasting.findIndex((one) => one >= total * leadingShare),
        )
      ];
    if (leading === undefined || total <= largeFall.znodes) return null;
    const from = znodes + leading.from - level;
    if (total <= from * largeFall.share) return null;
    return { from, to: znodes, before: zxidText(leading.first.zxid), at: leading.first.at };
  }
}

/** A run writes below `OWN_NODE/writes/RUN`, and deletes all that at its end. An archive does not tell its `OWN_NODE`. */
const ofWriteProbe = /\/writes\/\d{8}-\d{6}-[\da-f]{4}(?:\/|$)/;

/** Before 3.6, the end of a session does not list its znodes. So this follows the ephemeral znodes that one log creates. */
class Ephemerals {
  readonly #owners = new Map<string, bigint>();
  readonly #paths = new Map<bigint, Set<string>>();

  /** By how much this transaction changes the number of znodes. */
  changeBy(content: Buffer): number {
    const session = sessionIn(content);
    if (transactionType(content) === transactionTypes.closeSession) {
      const paths = this.#paths.get(session) ?? new Set();
      for (const path of paths) this.#owners.delete(path);
      this.#paths.delete(session);
      return -(listedCount(content) ?? paths.size);
    }
    let change = 0;
    for (const operation of operationsIn(content)) {
      const { kind, path } = operation;
      if (ofWriteProbe.test(path)) continue;
      change += Number(kind === 'create') - Number(kind === 'delete');
      const owner = kind === 'delete' ? this.#owners.get(path) : undefined;
      if (owner !== undefined) {
        this.#owners.delete(path);
        this.#paths.get(owner)?.delete(path);
      }
      if (kind === 'create' && operation.life === 'ephemeral') {
        this.#owners.set(path, session);
        this.#paths.set(session, (this.#paths.get(session) ?? new Set<string>()).add(path));
      }
    }
    return change;
  }
}

/** The length of the list in a `CloseSessionTxn`. Null: the transaction has none, and at most a digest of 12 bytes. */
function listedCount(content: Buffer): number | null {
  const bytes = content.length - transactionHeaderBytes;
  if (bytes < 4 || (bytes === 12 && digestIn(content) !== null)) return null;
  const count = content.readInt32BE(transactionHeaderBytes);
  return count >= 0 && 4 * count < bytes ? count : null;
}
