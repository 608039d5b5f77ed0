// Follows the value and the stat of one znode while read-znodes.ts replays a snapshot and its logs. Pure.

import { timedZxidIn, transactionType } from '../formats/log-format.js';
import type { StoredZnode } from '../formats/snapshot-tree.js';
import {
  endedEphemeralsIn,
  type Operation,
  parentPath,
  transactionTypes,
} from '../formats/transaction-format.js';
import { copyOfValue, type ReplayObserver } from './read-znodes.js';

/** What a `FullZnode` lacks of a stat, and the value. The times are in ms since 1970. */
export interface ZnodeDetails {
  readonly czxid: bigint;
  readonly ctime: number;
  readonly mzxid: bigint;
  readonly mtime: number;
  readonly pzxid: bigint;
  readonly aversion: number;
  readonly value: Buffer | null;
}

export class OneZnode implements ReplayObserver {
  readonly #path: string;
  #stored: ZnodeDetails = { czxid: 0n, ctime: 0, mzxid: 0n, mtime: 0, pzxid: 0n, aversion: 0, value: null };
  #logged: Partial<ZnodeDetails> = {};
  #pzxid = 0n;

  constructor(path: string) {
    this.#path = path;
  }

  /** They have a meaning only if the replay has visited the znode. */
  get details(): ZnodeDetails {
    return { ...this.#stored, ...this.#logged, pzxid: this.#pzxid };
  }

  record(content: Buffer, operations: readonly Operation[]): void {
    const { zxid, at } = timedZxidIn(content);
    if (transactionType(content) === transactionTypes.closeSession)
      for (const path of endedEphemeralsIn(content)) this.ended(path, zxid);
    for (const operation of operations) {
      const { kind, path } = operation;
      if (path === this.#path) this.#apply(operation, zxid, at);
      else if (kind === 'create' || kind === 'delete') this.ended(path, zxid);
    }
  }

  stored(znode: StoredZnode): void {
    if (znode.path !== this.#path) return;
    const { czxid, ctime, mzxid, mtime, pzxid, aversion } = znode.stat;
    const value = copyOfValue(znode.isNull ? null : znode.data);
    this.#stored = { czxid, ctime: Number(ctime), mzxid, mtime: Number(mtime), pzxid, aversion, value };
    if (pzxid > this.#pzxid) this.#pzxid = pzxid;
  }

  ended(path: string, zxid: bigint): void {
    if (zxid > this.#pzxid && parentPath(path) === this.#path) this.#pzxid = zxid;
  }

  #apply(operation: Operation, zxid: bigint, at: number): void {
    if (operation.kind === 'delete') return;
    if (operation.kind === 'setAcl') {
      this.#logged = { ...this.#logged, aversion: operation.version };
      return;
    }
    const value = copyOfValue(operation.isNull ? null : operation.data);
    const created = operation.kind === 'create' && { czxid: zxid, ctime: at, aversion: 0 };
    this.#logged = { ...this.#logged, ...created, mzxid: zxid, mtime: at, value };
    if (created) this.#pzxid = zxid;
  }
}
