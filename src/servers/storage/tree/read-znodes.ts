// Reads the znodes that a server gets from a snapshot and its logs, with their values and access lists. Read-only.
//
// As in read-tree.ts, the logs come first, and then the snapshot passes by once. The memory grows with the wanted znodes
// that the logs change, and not with the tree.

import type { DiskFiles } from '../disk/disk-files.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import type { FilePart } from '../disk/transaction-chain.js';
import { FormatError } from '../formats/byte-window.js';
import { sessionIn, timedZxidIn, transactionType } from '../formats/log-format.js';
import type { SnapshotVisitor, StoredZnode } from '../formats/snapshot-tree.js';
import {
  type AclEntry,
  aclIn,
  openAcl,
  type Operation,
  operationsIn,
  parentPath,
  transactionTypes,
} from '../formats/transaction-format.js';
import { forEachRecordIn, visitEmptyTree, visitSnapshotFile } from './read-tree.js';
import { ownerKind } from './tree-count.js';

export type ZnodeLife =
  { readonly kind: 'persistent' | 'container' | 'ephemeral' } | { readonly kind: 'ttl'; readonly ms: number };

/** A znode after the last transaction. The root has the empty path. */
export interface FullZnode<Value = Buffer | null> {
  readonly path: string;
  readonly value: Value;
  /** Znodes with equal access lists usually share this array. */
  readonly acl: readonly AclEntry[];
  readonly life: ZnodeLife;
  /** How often its value was set. */
  readonly version: number;
  /** How many children were created. That is the number in the name of the next sequential child. */
  readonly counter: number;
}

export interface ZnodeQuery<Value> {
  readonly wants: (path: string) => boolean;
  /** What to keep of a value, such as a copy or a checksum. `data` is a part of a large buffer. */
  readonly keep: (data: Buffer | null) => Value;
  /**
   * Gets each wanted znode once. After an unknown result, it has not got all. `session`: the owner, if it is ephemeral.
   * If its ancestors are wanted too, a znode comes before its children, and its whole subtree before its next sibling.
   */
  readonly visit: (znode: FullZnode<Value>, session: bigint) => void;
  readonly observer?: ReplayObserver;
}

/** For what a {@link FullZnode} lacks. */
export interface ReplayObserver {
  /** Gets each transaction after the snapshot, before any znode. */
  record(content: Buffer, operations: readonly Operation[]): void;
  /** Gets each wanted znode of the snapshot. */
  stored(znode: StoredZnode): void;
  /** The transaction `zxid` has closed the session of this wanted ephemeral znode. */
  ended(path: string, zxid: bigint): void;
}

/** The records of a part that {@link concernsSubtree}, in their order. Null: the part must be read. */
export type KeptRecords = (part: FilePart) => readonly Buffer[] | null;

/** `needed`: as in `DiskContent`. Never throws because of a host or a file. */
export async function readZnodes<Value>(
  open: DiskFiles['open'],
  needed: readonly FilePart[],
  query: ZnodeQuery<Value>,
  kept: KeptRecords = () => null,
): Promise<{ readonly kind: 'read' } | DiskUnknown> {
  const snapshot = needed.find(({ file }) => file.kind === 'snapshot')?.file;
  const replay = new ZnodeReplay(snapshot?.zxid ?? 0n, query);
  try {
    for (const part of needed.filter(({ file }) => file.kind === 'log')) {
      const records = kept(part);
      if (records === null) await forEachRecordIn(open, part, (content) => replay.add(content));
      else for (const content of records) replay.add(content);
    }
    const visitor = replay.snapshotVisitor();
    await (snapshot === undefined
      ? visitEmptyTree(visitor)
      : visitSnapshotFile({ ...snapshot, chunks: open(snapshot, 'all') }, visitor));
    replay.visitCreated();
    return { kind: 'read' };
  } catch (error) {
    if (!(error instanceof FormatError)) return unknownBecause(error);
    return { kind: 'unknown', reason: `its znodes are not understood: ${error.message}` };
  }
}

/** Whether `path` is `top`, or below it. The root is the empty path. */
export function isInSubtree(path: string, top: string): boolean {
  // For a text that is no literal, `startsWith` takes several times as long.
  return path.length === top.length
    ? path === top
    : path[top.length] === '/' && path.slice(0, top.length) === top;
}

/** Whether `path` is in the subtree `top`, or an ancestor of it. */
export function isInOrAbove(path: string, top: string): boolean {
  return isInSubtree(path, top) || isInSubtree(top, path);
}

/** Whether this transaction can change what {@link readSubtree} gives. */
export function concernsSubtree(content: Buffer, operations: readonly Operation[], top: string): boolean {
  return (
    transactionType(content) === transactionTypes.closeSession ||
    operations.some(({ kind, path }) => isInOrAbove(kind === 'create' ? parentPath(path) : path, top))
  );
}

/** The znode `top`, all below it, and its ancestors, each with a copy of its value. Never throws because of a host or a file. */
export async function readSubtree(
  open: DiskFiles['open'],
  needed: readonly FilePart[],
  top: string,
  kept?: KeptRecords,
): Promise<{ readonly kind: 'read'; readonly znodes: readonly FullZnode[] } | DiskUnknown> {
  const znodes: FullZnode[] = [];
  const query: ZnodeQuery<Buffer | null> = {
    wants: (path) => isInOrAbove(path, top),
    keep: copyOfValue,
    visit: (znode) => znodes.push(znode),
  };
  const end = await readZnodes(open, needed, query, kept);
  return end.kind === 'read' ? { ...end, znodes } : end;
}

type Fields<Value> = { -readonly [Key in keyof FullZnode]: FullZnode<Value>[Key] };

type Write<Value, Creation = unknown> =
  | ({ readonly kind: 'created'; readonly fields: Fields<Value> } & Creation)
  | { readonly kind: 'changed'; readonly fields: Partial<Fields<Value>> }
  | { readonly kind: 'deleted' };

/** `changed`: the logs change these fields of a znode of the snapshot. `session`: the owner of an ephemeral znode. */
type Logged<Value> = Write<Value, { readonly session: bigint }>;

type Created<Value> = Extract<Logged<Value>, { readonly kind: 'created' }>;

const deleted = { kind: 'deleted' } as const;
const lives = {
  persistent: { kind: 'persistent' },
  container: { kind: 'container' },
  ephemeral: { kind: 'ephemeral' },
} as const;

/** A transaction has the new state of a znode. So the last one counts, whether or not the snapshot has a part of it. */
class ZnodeReplay<Value> {
  readonly #query: ZnodeQuery<Value>;
  readonly #logged = new Map<string, Logged<Value>>();
  /** The zxid that has closed each session. */
  readonly #closed = new Map<bigint, bigint>();
  /** By the path of their parent: the created znodes that are not visited yet. */
  readonly #created = new Map<string, Created<Value>[]>();
  readonly #aclOf = sharedAcls();
  #zxid: bigint;

  /** `start`: the zxid in the name of the snapshot. */
  constructor(start: bigint, query: ZnodeQuery<Value>) {
    this.#zxid = start;
    this.#query = query;
  }

  add(content: Buffer): void {
    const { zxid } = timedZxidIn(content);
    if (zxid <= this.#zxid) return;
    this.#zxid = zxid;
    if (transactionType(content) === transactionTypes.closeSession && !this.#closed.has(sessionIn(content)))
      this.#closed.set(sessionIn(content), zxid);
    const operations = operationsIn(content);
    this.#query.observer?.record(content, operations);
    for (const operation of operations) {
      if (operation.kind === 'create' && this.#query.wants(parentPath(operation.path)))
        this.#change(parentPath(operation.path), { counter: operation.parentCversion });
      if (this.#query.wants(operation.path)) this.#apply(operation, sessionIn(content));
    }
  }

  /** Call it after the last transaction. */
  snapshotVisitor(): SnapshotVisitor {
    const { wants, keep, visit, observer } = this.#query;
    for (const [path, logged] of this.#logged) {
      if (logged.kind !== 'created' || this.#hasEnded(path, logged.fields.life, logged.session)) continue;
      const siblings = this.#created.get(parentPath(path));
      if (siblings === undefined) this.#created.set(parentPath(path), [logged]);
      else siblings.push(logged);
    }
    const acls = new Map<bigint, readonly AclEntry[]>([[-1n, openAcl]]);
    // Most znodes have the list of the one before, and a map is slow with such keys.
    let last: { readonly key: bigint; readonly acl: readonly AclEntry[] | undefined } = {
      key: -1n,
      acl: openAcl,
    };
    return {
      acl: (key, bytes) => acls.set(key, this.#aclOf(bytes)),
      znode: (stored) => {
        const { path } = stored;
        if (!wants(path)) return;
        const logged = this.#logged.get(path);
        if (logged !== undefined && logged.kind !== 'changed') return;
        const { version, cversion: counter, ephemeralOwner } = stored.shortStat;
        const life = lifeOf(ephemeralOwner);
        if (this.#hasEnded(path, life, ephemeralOwner)) return;
        observer?.stored(stored);
        const key = stored.aclKey;
        if (key !== last.key) last = { key, acl: acls.get(key) };
        const acl = logged?.fields.acl ?? last.acl;
        if (acl === undefined) throw new FormatError(`the snapshot lacks the access list of ${path}`);
        const znode = { path, value: keep(stored.isNull ? null : stored.data), acl, life, version, counter };
        visit(logged === undefined ? znode : { ...znode, ...logged.fields }, ephemeralOwner);
        // The creation of a child has changed its counter.
        if (logged !== undefined) this.#visitCreatedBelow(path);
      },
    };
  }

  /** Visits those whose parents were not visited. */
  visitCreated(): void {
    for (const parent of this.#created.keys()) this.#visitCreatedBelow(parent);
    this.#logged.clear();
  }

  #visitCreatedBelow(top: string): void {
    const waiting: Created<Value>[] = [];
    for (let parent = top; ;) {
      for (const child of this.#created.get(parent)?.reverse() ?? []) waiting.push(child);
      this.#created.delete(parent);
      const next = waiting.pop();
      if (next === undefined) return;
      this.#query.visit(next.fields, next.session);
      parent = next.fields.path;
    }
  }

  #hasEnded(path: string, { kind }: ZnodeLife, session: bigint): boolean {
    const zxid = kind === 'ephemeral' ? this.#closed.get(session) : undefined;
    if (zxid !== undefined) this.#query.observer?.ended(path, zxid);
    return zxid !== undefined;
  }

  #apply(operation: Operation, session: bigint): void {
    const write = writeOf(operation, this.#query.keep, this.#aclOf);
    if (write.kind === 'changed') this.#change(operation.path, write.fields);
    else if (write.kind === 'deleted') this.#logged.set(operation.path, write);
    else {
      const { kind, fields } = write;
      this.#logged.set(operation.path, {
        kind,
        fields,
        session: fields.life.kind === 'ephemeral' ? session : 0n,
      });
    }
  }

  #change(path: string, fields: Partial<Fields<Value>>): void {
    const logged = this.#logged.get(path);
    if (logged === undefined) this.#logged.set(path, { kind: 'changed', fields });
    else if (logged.kind !== 'deleted') Object.assign(logged.fields, fields);
  }
}

/** What one operation does to its znode. */
export function writeOf<Value>(
  operation: Operation,
  keep: ZnodeQuery<Value>['keep'],
  aclOf: (bytes: Buffer) => readonly AclEntry[],
): Write<Value> {
  switch (operation.kind) {
    case 'create': {
      const { path, isNull, data, acl } = operation;
      const life: ZnodeLife =
        typeof operation.life === 'bigint'
          ? { kind: 'ttl', ms: Number(operation.life) }
          : lives[operation.life];
      const value = keep(isNull ? null : data);
      return { kind: 'created', fields: { path, value, acl: aclOf(acl), life, version: 0, counter: 0 } };
    }
    case 'delete':
      return deleted;
    case 'setData': {
      const { isNull, data, version } = operation;
      return { kind: 'changed', fields: { value: keep(isNull ? null : data), version } };
    }
    case 'setAcl':
      return { kind: 'changed', fields: { acl: aclOf(operation.acl) } };
  }
}

/** Gives equal stored access lists the same array. */
export function sharedAcls(): (bytes: Buffer) => readonly AclEntry[] {
  const known = new Map<string, readonly AclEntry[]>();
  return (bytes) => {
    const key = bytes.toString('latin1');
    const acl = known.get(key) ?? aclIn(bytes);
    known.set(key, acl);
    return acl;
  };
}

export const copyOfValue = (data: Buffer | null): Buffer | null => data && Buffer.from(data);

function lifeOf(owner: bigint): ZnodeLife {
  if (owner === 0n) return lives.persistent;
  switch (ownerKind(owner)) {
    case 'container':
      return lives.container;
    case 'ttl':
    case 'ttl-3.5.3':
      return { kind: 'ttl', ms: Number(BigInt.asUintN(40, owner)) };
    case 'session':
    case 'session-255':
      return lives.ephemeral;
  }
}
