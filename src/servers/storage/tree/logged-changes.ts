// What the logs after a snapshot do to its znodes and sessions (`DataTree.processTxn`). It keeps no value. Pure.
//
// A transaction has the new state of a znode, and not a difference. So the last one counts, whether or not the snapshot
// has a part of it, and the logs can be read before the snapshot.

import { FormatError } from '../formats/byte-window.js';
import { timedZxidIn, sessionIn, transactionType } from '../formats/log-format.js';
import type { ZnodeStat } from '../formats/snapshot-tree.js';
import {
  type AclEntry,
  aclIn,
  type Operation,
  operationsIn,
  parentPath,
  transactionTypes,
} from '../formats/transaction-format.js';
import { addedUse, HeapCount, type HeapPeaks, largerUse } from './heap-use.js';
import { valueCrc } from './znode-digest.js';

/** A znode without its value. `crc`: see {@link valueCrc}; 0 if nobody has asked for the digest. */
export interface Znode extends ZnodeStat {
  crc: number;
  valueBytes: number;
}

/** `changed`: the logs change these fields of a znode of the snapshot. */
export type LoggedZnode =
  | (Znode & { readonly kind: 'created' })
  | (Partial<Znode> & { readonly kind: 'changed' })
  | { readonly kind: 'deleted' };

/** `EphemeralType`: the owner of a znode also tells these kinds. */
export const containerOwner: bigint = -(2n ** 63n);
export const ttlOwnerBits: bigint = -(2n ** 56n);

/** `ZKDatabase.commitLogCount`: a server keeps so many transactions. */
const keptTransactions = 500;
/** They take about 1 GB here. ZooKeeper's default is a snapshot after at most 100,000 transactions. */
const maxZnodes = 4_000_000;
const deleted = { kind: 'deleted' } as const;

export class LoggedChanges {
  readonly znodes: Map<string, LoggedZnode> = new Map();
  /** Of the paths in `aclPaths`. */
  readonly acls: Map<string, readonly AclEntry[]> = new Map();
  readonly opened: Set<bigint> = new Set();
  /** The zxid that has closed each session. */
  readonly closed: Map<bigint, bigint> = new Map();
  /** The types of the transactions, and those of the writes within a `multi`. */
  readonly types: Set<number> = new Set();
  readonly typesInMulti: Set<number> = new Set();
  /** The most that the created znodes, the new values and the kept transactions take at one time. */
  peaks: HeapPeaks = { withCopies: new HeapCount(), withoutCopies: new HeapCount() };

  readonly #heap = new HeapCount();
  readonly #kept: number[] = [];
  readonly #keptHeap = new HeapCount();
  /** The paths that each open session has created as ephemeral. */
  readonly #ephemerals = new Map<bigint, Set<string>>();
  readonly #wanted: { readonly digest: boolean; readonly aclPaths: ReadonlySet<string> };
  #zxid: bigint;

  /** `start`: the zxid in the name of the snapshot. */
  constructor(start: bigint, wanted: { readonly digest: boolean; readonly aclPaths: ReadonlySet<string> }) {
    this.#zxid = start;
    this.#wanted = wanted;
  }

  /** `content`: that of the next record. Throws {@link FormatError} if the logs change too many znodes. */
  add(content: Buffer): void {
    const { zxid } = timedZxidIn(content);
    if (zxid <= this.#zxid) return;
    this.#zxid = zxid;
    const [type, session] = [transactionType(content), sessionIn(content)];
    this.types.add(type);
    if (type === transactionTypes.createSession) this.opened.add(session);
    if (type === transactionTypes.closeSession) this.#close(session);
    const time = content.readBigInt64BE(20);
    for (const operation of operationsIn(content)) {
      if (type === transactionTypes.multi) this.typesInMulti.add(operation.type);
      this.#apply(operation, session, time);
    }
    if (this.znodes.size > maxZnodes) throw new FormatError(`its logs change more than ${maxZnodes} znodes`);
    this.#keep(content.length);
  }

  #keep(transactionBytes: number): void {
    const [tree, kept, { withCopies, withoutCopies }] = [this.#heap, this.#keptHeap, this.peaks];
    kept.addValue(transactionBytes);
    if (this.#kept.push(transactionBytes) > keptTransactions) kept.addValue(this.#kept.shift() ?? 0, -1);
    const { bytes, regionBytes } = largerUse(withoutCopies, largerUse(tree, kept));
    this.peaks = {
      withCopies: largerUse(withCopies, addedUse(tree, kept)),
      withoutCopies: { bytes, regionBytes },
    };
  }

  #apply(operation: Operation, session: bigint, time: bigint): void {
    const { path } = operation;
    if ('acl' in operation && this.#wanted.aclPaths.has(path)) this.acls.set(path, aclIn(operation.acl));
    switch (operation.kind) {
      case 'create':
        return this.#create(operation, session, time);
      case 'delete':
        return this.#delete(path);
      case 'setData': {
        const { data, version } = operation;
        const znode = this.znodes.get(path);
        if (znode?.kind === 'deleted') return;
        this.#heap.addValue(znode?.valueBytes ?? 0, -1);
        this.#heap.addValue(data.length);
        const value = { crc: this.#crcOf(path, data), valueBytes: data.length };
        return this.#change(path, { ...value, version, mzxid: this.#zxid, mtime: time });
      }
      case 'setAcl':
        return this.#change(path, { aversion: operation.version });
    }
  }

  #create(
    { path, data, life, parentCversion }: Extract<Operation, { readonly kind: 'create' }>,
    session: bigint,
    time: bigint,
  ): void {
    const zxid = this.#zxid;
    const owners = { persistent: 0n, ephemeral: session, container: containerOwner };
    this.znodes.set(path, {
      kind: 'created',
      czxid: zxid,
      mzxid: zxid,
      pzxid: zxid,
      ctime: time,
      mtime: time,
      version: 0,
      cversion: 0,
      aversion: 0,
      ephemeralOwner: typeof life === 'bigint' ? ttlOwnerBits | life : owners[life],
      crc: this.#crcOf(path, data),
      valueBytes: data.length,
    });
    this.#heap.addZnode(path, data.length);
    this.#change(parentPath(path), { cversion: parentCversion, pzxid: zxid });
    if (life === 'ephemeral')
      this.#ephemerals.set(session, (this.#ephemerals.get(session) ?? new Set<string>()).add(path));
  }

  #delete(path: string): void {
    const znode = this.znodes.get(path);
    if (znode?.kind === 'changed') this.#heap.addValue(znode.valueBytes ?? 0, -1);
    if (znode?.kind === 'created') {
      this.#heap.addZnode(path, znode.valueBytes, -1);
      this.#ephemerals.get(znode.ephemeralOwner)?.delete(path);
    }
    this.znodes.set(path, deleted);
    this.#change(parentPath(path), { pzxid: this.#zxid });
  }

  #close(session: bigint): void {
    for (const path of this.#ephemerals.get(session) ?? []) this.#delete(path);
    this.#ephemerals.delete(session);
    this.opened.delete(session);
    if (!this.closed.has(session)) this.closed.set(session, this.#zxid);
  }

  #change(path: string, fields: Partial<Znode>): void {
    const znode = this.znodes.get(path);
    if (znode === undefined) this.znodes.set(path, { kind: 'changed', ...fields });
    else if (znode.kind !== 'deleted') Object.assign(znode, fields);
  }

  #crcOf(path: string, data: Buffer): number {
    return this.#wanted.digest ? valueCrc(path, data) : 0;
  }
}
