// What the transactions of a span of time have done to a subtree. It keeps no value and no access list. Pure.

import { sessionIn, type TimedZxid, transactionType } from '../formats/log-format.js';
import {
  endedEphemeralsIn,
  type Operation,
  operationsIn,
  transactionTypes,
} from '../formats/transaction-format.js';
import { noSession } from '../tree/group-deletions.js';
import { isInSubtree } from '../tree/read-znodes.js';
import { EnsembleEvents } from './ensemble-events.js';
import { type ChangeKind, SessionLines } from './session-lines.js';

export interface TimelineQuestion {
  /** The root is the empty path. */
  readonly top: string;
  /** Whether the single changes are wanted, also if they concern several znodes. */
  readonly details: boolean;
  /** The most lines in each list. */
  readonly limit: number;
  /** The subtrees that a restore does not write. */
  readonly reserved: readonly string[];
}

/** `valueBytes`: null if the change sets no value. */
export interface SingleChange {
  readonly mark: TimedZxid;
  readonly session: bigint;
  readonly kind: ChangeKind;
  readonly path: string;
  readonly isEphemeral: boolean;
  readonly valueBytes: number | null;
}

export type TimelineLines = ReturnType<SessionLines['finish']> & {
  readonly events: ReturnType<EnsembleEvents['finish']>;
  /** The newest ones, the oldest first. Null: they were not wanted. */
  readonly changes: readonly SingleChange[] | null;
  readonly changeCount: number;
};

const maxEphemerals = 20_000;

export class Timeline {
  readonly events: EnsembleEvents;
  readonly #lines: SessionLines;
  readonly #question: TimelineQuestion;
  #changes: SingleChange[] | null = [];
  #changeCount = 0;
  /** Before 3.6, the end of a session does not name its znodes. Both maps have the same ones. */
  readonly #owners = new Map<string, bigint>();
  readonly #ephemerals = new Map<bigint, Set<string>>();

  constructor(question: TimelineQuestion) {
    this.#question = question;
    this.#lines = new SessionLines(question.limit);
    this.events = new EnsembleEvents(question.limit);
  }

  /** `content`: that of the next record. */
  add(content: Buffer, mark: TimedZxid): void {
    const [operations, session] = [operationsIn(content), sessionIn(content)];
    if (operations.length === 0) return this.#addOther(content, mark, session);
    const created = operations.length === 1 ? null : createdPaths(operations);
    for (const operation of operations) {
      const { kind, path } = operation;
      if (!isInSubtree(path, this.#question.top)) continue;
      const isEphemeral = operation.kind === 'create' && operation.life === 'ephemeral';
      this.#note(mark, session, kind, path, isEphemeral, 'data' in operation ? operation.data.length : null);
      if (kind === 'delete') this.#disown(path);
      else if (isEphemeral) this.#own(path, session);
      // A znode that one `multi` deletes and creates is not missing afterwards, or was not there before.
      if (kind === 'delete' && created?.has(path) !== true && this.#canBeRestored(session, path))
        this.#lines.delete(session, mark, path);
      else this.#lines.write(session, mark, kind, path, isEphemeral);
    }
  }

  finish(): TimelineLines {
    const changes = this.#changes?.slice(-this.#question.limit) ?? null;
    return { ...this.#lines.finish(), events: this.events.finish(), changes, changeCount: this.#changeCount };
  }

  #canBeRestored(session: bigint, path: string): boolean {
    return session !== noSession && !this.#question.reserved.some((top) => isInSubtree(path, top));
  }

  #addOther(content: Buffer, mark: TimedZxid, session: bigint): void {
    const type = transactionType(content);
    // A client numbers its requests from 1.
    const isByServer = content.readInt32BE(8) === 0;
    this.events.add(mark, type, session, isByServer);
    if (type !== transactionTypes.closeSession) return;
    const named = endedEphemeralsIn(content);
    for (const path of named.length > 0 ? named : [...(this.#ephemerals.get(session) ?? [])]) {
      if (!isInSubtree(path, this.#question.top)) continue;
      this.#disown(path);
      this.#note(mark, session, 'endSession', path, true, null);
      this.#lines.write(session, mark, 'endSession', path);
    }
    this.#lines.end(session);
  }

  #own(path: string, session: bigint): void {
    if (this.#owners.size >= maxEphemerals) return;
    this.#owners.set(path, session);
    this.#ephemerals.set(session, (this.#ephemerals.get(session) ?? new Set<string>()).add(path));
  }

  #disown(path: string): void {
    const owner = this.#owners.get(path);
    if (owner === undefined) return;
    this.#owners.delete(path);
    const paths = this.#ephemerals.get(owner);
    paths?.delete(path);
    if (paths?.size === 0) this.#ephemerals.delete(owner);
  }

  #note(
    mark: TimedZxid,
    session: bigint,
    kind: ChangeKind,
    path: string,
    isEphemeral: boolean,
    valueBytes: number | null,
  ): void {
    const { top, details, limit } = this.#question;
    this.#changeCount += 1;
    if (!details && path !== top) this.#changes = null;
    const changes = this.#changes;
    if (changes !== null && changes.push({ mark, session, kind, path, isEphemeral, valueBytes }) > 2 * limit)
      this.#changes = changes.slice(-limit);
  }
}

function createdPaths(operations: readonly Operation[]): ReadonlySet<string> {
  return new Set(operations.filter(({ kind }) => kind === 'create').map(({ path }) => path));
}
