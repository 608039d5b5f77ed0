// The counters of znodes, as snapshots and transactions record them (`zookeeper.jute`, the same from 3.4 to 3.9).

import type { ByteWindow } from './byte-window.js';
import { transactionType } from './log-format.js';
import { visitSnapshot } from './snapshot-tree.js';
import { type Operation, operationsIn, parentPath, transactionTypes } from './transaction-format.js';

/** How often a child was created, the data were set, and the access list was set. Each such write adds 1. */
export type Counter = 'children' | 'data' | 'acl';

/** What a transaction does to one znode. */
export type ZnodeChange =
  | { readonly kind: 'create' | 'delete'; readonly path: string }
  | { readonly kind: 'count'; readonly path: string; readonly counter: Counter; readonly value: number };

/** ZooKeeper's name for the type of a transaction, such as `setData`. */
export function transactionKind(content: Buffer): string {
  const type = transactionType(content);
  if (type === transactionTypes.create2) return 'create';
  return Object.entries(transactionTypes).find(([, known]) => known === type)?.[0] ?? `type ${type}`;
}

/** The changes that a client has asked for, without those of their parents' counters. */
export function requestedChanges(content: Buffer): readonly ZnodeChange[] {
  return znodeChanges(content).filter((change) => change.kind !== 'count' || change.counter !== 'children');
}

/** Empty for a transaction of another type, and for one of a version before 3.4. */
export function znodeChanges(content: Buffer): readonly ZnodeChange[] {
  return operationsIn(content).flatMap(changesOf);
}

function changesOf(operation: Operation): readonly ZnodeChange[] {
  const { path } = operation;
  switch (operation.kind) {
    case 'create':
      return [
        { kind: 'count', path: parentPath(path), counter: 'children', value: operation.parentCversion },
        { kind: 'create', path },
      ];
    case 'delete':
      return [{ kind: 'delete', path }];
    case 'setData':
      return [{ kind: 'count', path, counter: 'data', value: operation.version }];
    case 'setAcl':
      return [{ kind: 'count', path, counter: 'acl', value: operation.version }];
  }
}

/** The transactions that have created a znode, and have last changed its data and its children. */
type ZnodeZxids = readonly [created: bigint, data: bigint, children: bigint];

/** Calls `visit` for each znode of an uncompressed snapshot. Throws a `FormatError` for other bytes. */
export function forEachZnode(
  window: ByteWindow,
  visit: (path: string, counters: Readonly<Record<Counter, number>>, zxids: ZnodeZxids) => void,
): Promise<void> {
  return visitSnapshot(window, {
    znode: ({ path, stat: { version, cversion, aversion, czxid, mzxid, pzxid } }) =>
      visit(path, { data: version, children: cversion, acl: aversion }, [czxid, mzxid, pzxid]),
  });
}
