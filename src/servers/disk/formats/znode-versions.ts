// The counters of znodes, as snapshots and transactions record them (`zookeeper.jute`, the same from 3.4 to 3.9).

import { type ByteWindow, FormatError } from './byte-window.js';
import { transactionHeaderBytes, transactionType } from './log-format.js';

/** How often a child was created, the data were set, and the access list was set. Each such write adds 1. */
export type Counter = 'children' | 'data' | 'acl';

/** What a transaction does to one znode. */
export type ZnodeChange =
  | { readonly kind: 'create' | 'delete'; readonly path: string }
  | { readonly kind: 'count'; readonly path: string; readonly counter: Counter; readonly value: number };

/** From `ZooDefs.OpCode`. */
const types = {
  closeSession: -11,
  createSession: -10,
  error: -1,
  create: 1,
  delete: 2,
  setData: 5,
  setAcl: 7,
  multi: 14,
  create2: 15,
  reconfig: 16,
  createContainer: 19,
  deleteContainer: 20,
  createTtl: 21,
} as const;

/** ZooKeeper's name for the type of a transaction, such as `setData`. */
export function transactionKind(content: Buffer): string {
  const type = transactionType(content);
  if (type === types.create2) return 'create';
  return Object.entries(types).find(([, known]) => known === type)?.[0] ?? `type ${type}`;
}

/** The changes that a client has asked for, without those of their parents' counters. */
export function requestedChanges(content: Buffer): readonly ZnodeChange[] {
  return znodeChanges(content).filter((change) => change.kind !== 'count' || change.counter !== 'children');
}

/** Empty for a transaction of another type, and for one of a version before 3.4. */
export function znodeChanges(content: Buffer): readonly ZnodeChange[] {
  try {
    return changesOf(transactionType(content), content.subarray(transactionHeaderBytes));
  } catch (error) {
    if (error instanceof RangeError) return [];
    throw error;
  }
}

function changesOf(type: number, body: Buffer): readonly ZnodeChange[] {
  let at = 0;
  const int = (): number => body.readInt32BE((at += 4) - 4);
  const bytes = (): Buffer => {
    const length = Math.max(0, int());
    return body.subarray(at, (at += length));
  };
  const skipAcl = (): void => {
    for (let left = int(); left > 0; left -= 1) void [int(), bytes(), bytes()];
  };
  switch (type) {
    case types.create:
    case types.create2:
    case types.createContainer:
    case types.createTtl: {
      const path = bytes().toString();
      bytes();
      skipAcl();
      // The flag `ephemeral`.
      if (type === types.create || type === types.create2) at += 1;
      const parent = path.slice(0, path.lastIndexOf('/'));
      return [
        { kind: 'count', path: parent, counter: 'children', value: int() },
        { kind: 'create', path },
      ];
    }
    case types.delete:
    case types.deleteContainer:
      return [{ kind: 'delete', path: bytes().toString() }];
    case types.setData:
    case types.setAcl: {
      // A snapshot has the root under the empty path.
      const path = bytes().toString().replace(/^\/$/, '');
      if (type === types.setData) bytes();
      else skipAcl();
      return [{ kind: 'count', path, counter: type === types.setData ? 'data' : 'acl', value: int() }];
    }
    case types.multi: {
      const parts: (readonly [number, Buffer])[] = [];
      for (let left = int(); left > 0; left -= 1) parts.push([int(), bytes()]);
      return parts.some(([one]) => one === types.error) ? [] : parts.flatMap((part) => changesOf(...part));
    }
    default:
      return [];
  }
}

/** The transactions that have created a znode, and have last changed its data and its children. */
type ZnodeZxids = readonly [created: bigint, data: bigint, children: bigint];

const maxPathBytes = 16 * 1024 ** 2;

/** Calls `visit` for each znode of an uncompressed snapshot. Throws {@link FormatError} for other bytes. */
export async function forEachZnode(
  window: ByteWindow,
  visit: (path: string, counters: Readonly<Record<Counter, number>>, zxids: ZnodeZxids) => void,
): Promise<void> {
  const int = async (): Promise<number> => (await window.take(4)).readInt32BE();
  const skipBytes = async (): Promise<void> => window.skip(await int());
  // The header, and the sessions.
  await window.skip(16);
  await window.skip(12 * (await int()));
  for (let lists = await int(); lists > 0; lists -= 1) {
    await window.skip(8);
    for (let entries = await int(); entries > 0; entries -= 1) {
      await window.skip(4);
      await skipBytes();
      await skipBytes();
    }
  }
  for (;;) {
    const length = await int();
    if (length > maxPathBytes) throw new FormatError(`it has a path of ${length} bytes`);
    const path = (await window.take(length)).toString();
    if (path === '/') return;
    await skipBytes();
    // The number of its access list, and `StatPersisted`.
    const stat = await window.take(68);
    visit(path, { data: stat.readInt32BE(40), children: stat.readInt32BE(44), acl: stat.readInt32BE(48) }, [
      stat.readBigInt64BE(8),
      stat.readBigInt64BE(16),
      stat.readBigInt64BE(60),
    ]);
  }
}
