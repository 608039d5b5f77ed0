// What a transaction does to znodes (`zookeeper.jute`, the same from 3.4 to 3.10).

import { longIn } from './byte-window.js';
import { transactionHeaderBytes, transactionType } from './log-format.js';

/** From `ZooDefs.OpCode`. */
export const transactionTypes = {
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

/** `permissions`: the bits of `ZooDefs.Perms`. The id of the scheme `digest` is the hash of a password. */
export interface AclEntry {
  readonly permissions: number;
  readonly scheme: string;
  readonly id: string;
}

/** `ZooDefs.Ids.OPEN_ACL_UNSAFE`. */
export const openAcl: readonly AclEntry[] = [{ permissions: 31, scheme: 'world', id: 'anyone' }];

/** One write of a transaction. `data` and `acl` are parts of its bytes: see {@link aclIn}. `isNull`: as in `StoredZnode`. */
export type Operation = { readonly type: number; readonly path: string } & (
  | {
      readonly kind: 'create';
      readonly data: Buffer;
      readonly isNull: boolean;
      readonly acl: Buffer;
      /** A number is a time to live, in ms. */
      readonly life: 'persistent' | 'ephemeral' | 'container' | bigint;
      readonly parentCversion: number;
    }
  | { readonly kind: 'delete' }
  | { readonly kind: 'setData'; readonly data: Buffer; readonly isNull: boolean; readonly version: number }
  | { readonly kind: 'setAcl'; readonly acl: Buffer; readonly version: number }
);

/** Reads the fields of a record in their order. Throws a `RangeError` at its end. */
class Fields {
  at: number;
  readonly #bytes: Buffer;

  constructor(bytes: Buffer, at = 0) {
    this.#bytes = bytes;
    this.at = at;
  }

  flag(): boolean {
    return this.#bytes.readUInt8(this.at++) !== 0;
  }

  int(): number {
    return this.#bytes.readInt32BE((this.at += 4) - 4);
  }

  long(): bigint {
    return longIn(this.#bytes, (this.at += 8) - 8);
  }

  buffer(): Buffer {
    return this.#bytes.subarray(this.#skipField(), this.at);
  }

  /** Returns the place of its content. */
  #skipField(): number {
    const length = Math.max(0, this.int());
    return (this.at += length) - length;
  }

  isNullNext(): boolean {
    return this.#bytes.readInt32BE(this.at) < 0;
  }

  /** The root is the empty path, as in a snapshot. */
  path(): string {
    const path = this.#bytes.toString('utf8', this.#skipField(), this.at);
    return path === '/' ? '' : path;
  }

  acl(): Buffer {
    const from = this.at;
    for (let left = this.int(); left > 0; left -= 1) {
      this.int();
      this.#skipField();
      this.#skipField();
    }
    return this.#bytes.subarray(from, this.at);
  }
}

/** The entries of a stored access list. */
export function aclIn(bytes: Buffer): readonly AclEntry[] {
  const fields = new Fields(bytes);
  return Array.from({ length: Math.max(0, fields.int()) }, () => ({
    permissions: fields.int(),
    scheme: fields.buffer().toString(),
    id: fields.buffer().toString(),
  }));
}

/** Empty for a transaction of another type, for a refused `multi`, and for one of a version before 3.4. */
export function operationsIn(content: Buffer): readonly Operation[] {
  try {
    return operationsOf(transactionType(content), new Fields(content, transactionHeaderBytes));
  } catch (error) {
    if (error instanceof RangeError) return [];
    throw error;
  }
}

/** The ephemeral znodes that the end of a session removes. A leader logs them from 3.6 (`CloseSessionTxn`); otherwise this is empty. */
export function endedEphemeralsIn(content: Buffer): readonly string[] {
  const [body, paths]: [Fields, string[]] = [new Fields(content, transactionHeaderBytes), []];
  try {
    for (let left = body.int(); left > 0; left -= 1) paths.push(body.path());
  } catch (error) {
    if (error instanceof RangeError) return [];
    throw error;
  }
  // With `closeSessionTxn.enabled=false`, these bytes are the digest.
  return paths.every((path) => path.startsWith('/')) ? paths : [];
}

/** `KeeperException.Code`. */
const notEmpty = -111;

/** Whether the servers have refused to delete a znode, because it has children. */
export function isRefusedAsNotEmpty(content: Buffer): boolean {
  const type = transactionType(content);
  if (type !== transactionTypes.error && type !== transactionTypes.multi) return false;
  const body = new Fields(content, transactionHeaderBytes);
  try {
    const parts = type === transactionTypes.multi ? partsOf(body) : [[type, body] as const];
    return parts.some(([one, fields]) => one === transactionTypes.error && fields.int() === notEmpty);
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** The type and the fields of each part of a `multi`. */
function partsOf(body: Fields): readonly (readonly [number, Fields])[] {
  const parts: (readonly [number, Fields])[] = [];
  for (let left = body.int(); left > 0; left -= 1) parts.push([body.int(), new Fields(body.buffer())]);
  return parts;
}

function operationsOf(type: number, body: Fields): readonly Operation[] {
  switch (type) {
    case transactionTypes.create:
    case transactionTypes.create2: {
      const [path, isNull, data, acl] = [body.path(), body.isNullNext(), body.buffer(), body.acl()];
      const life = body.flag() ? 'ephemeral' : 'persistent';
      return [{ kind: 'create', type, path, data, isNull, acl, life, parentCversion: body.int() }];
    }
    case transactionTypes.createContainer:
    case transactionTypes.createTtl: {
      const [path, isNull, data, acl] = [body.path(), body.isNullNext(), body.buffer(), body.acl()];
      const parentCversion = body.int();
      const life = type === transactionTypes.createTtl ? body.long() : 'container';
      return [{ kind: 'create', type, path, data, isNull, acl, life, parentCversion }];
    }
    case transactionTypes.delete:
    case transactionTypes.deleteContainer:
      return [{ kind: 'delete', type, path: body.path() }];
    case transactionTypes.setData: {
      const [path, isNull, data] = [body.path(), body.isNullNext(), body.buffer()];
      return [{ kind: 'setData', type, path, data, isNull, version: body.int() }];
    }
    case transactionTypes.setAcl:
      return [{ kind: 'setAcl', type, path: body.path(), acl: body.acl(), version: body.int() }];
    case transactionTypes.multi: {
      const parts = partsOf(body);
      const isRefused = parts.some(([one]) => one === transactionTypes.error);
      return isRefused ? [] : parts.flatMap((part) => operationsOf(...part));
    }
    default:
      return [];
  }
}

/** The root is the empty path. */
export function parentPath(path: string): string {
  return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}

/** ZooKeeper appends ten digits to the name of a sequential znode. */
export function hasSequentialName(path: string): boolean {
  return /\d{10}$/.test(path);
}
