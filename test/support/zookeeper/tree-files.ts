// Transactions and snapshots with znodes, for tests without a server.

import { recordOf, sealed } from './data-files.js';

const int = (value: number): Buffer => Buffer.from(new Int32Array([value]).buffer).reverse();
const long = (value: number): Buffer => Buffer.concat([int(Math.floor(value / 2 ** 32)), int(value)]);
const string = (text: string): Buffer => Buffer.concat([int(Buffer.byteLength(text)), Buffer.from(text)]);

export const secretValue = 'a secret value';

/** `what`: `open`, `close`, `create PATH`, `ephemeral PATH`, `set PATH`, `acl PATH` or `delete PATH`. By default, a zxid is also the time in seconds. */
export function change(id: number, what: string, session = 1, at = id * 1000): Buffer {
  const [kind = '', path = ''] = what.split(' ');
  const body = {
    open: [int(-10), int(0)],
    create: [int(1), string(path), string(secretValue), int(0), Buffer.alloc(1), int(1)],
    close: [int(-11)],
    ephemeral: [int(1), string(path), string(secretValue), int(0), Buffer.of(1), int(1)],
    delete: [int(2), string(path)],
    set: [int(5), string(path), string(secretValue), int(1)],
    acl: [int(7), string(path), int(0), int(1)],
  }[kind];
  return recordOf(Buffer.concat([long(session), int(0), long(id), long(at), ...(body ?? [])]));
}

/** One `multi`. `parts`: as `what` of {@link change}. */
export function multi(id: number, parts: readonly string[], session = 1): Buffer {
  const header = change(id, '', session).subarray(12, -1);
  const bodies = parts.flatMap((what) => {
    const typed = change(id, what).subarray(12 + header.length, -1);
    return [typed.subarray(0, 4), int(typed.length - 4), typed.subarray(4)];
  });
  return recordOf(Buffer.concat([header, int(14), int(parts.length), ...bodies]));
}

/** The same record as a leader logs it from 3.6. */
export function withDigest(record: Buffer, digest: number): Buffer {
  return recordOf(Buffer.concat([record.subarray(12, -1), int(2), long(digest)]));
}

/** `end`: the zxid that a snapshot records from 3.6. */
export function snapshotWith(
  znodes: Record<string, { changed?: number; acl?: number }>,
  end?: number,
): Buffer {
  const nodes = Object.entries(znodes).flatMap(([path, { changed = 1, acl = 0 }]) => [
    string(path),
    string(secretValue),
    long(-1),
    ...[1, changed, 0, 0].map(long),
    ...[0, 0, acl].map(int),
    ...[0, 1].map(long),
  ]);
  const tree = sealed(Buffer.from('ZKSN'), int(2), long(-1), int(0), int(0), ...nodes, string('/'));
  return end === undefined ? tree : sealed(tree, long(end), int(2), long(7));
}
