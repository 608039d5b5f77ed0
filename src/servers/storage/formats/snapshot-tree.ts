// The sessions, access lists and znodes of an uncompressed snapshot (`SerializeUtils.serializeSnapshot`, the same from 3.4 to 3.10).

import { type ByteWindow, FormatError } from './byte-window.js';

/** `StatPersisted`. `cversion` counts only the creations of children. */
export interface ZnodeStat {
  czxid: bigint;
  mzxid: bigint;
  pzxid: bigint;
  ctime: bigint;
  mtime: bigint;
  version: number;
  cversion: number;
  aversion: number;
  ephemeralOwner: bigint;
}

/** The root has the empty path. `aclKey`: that of its access list in the snapshot, or -1 for an open one. */
export interface StoredZnode {
  readonly path: string;
  readonly data: Buffer;
  /** Its client has written null, which other clients can tell from an empty value. */
  readonly isNull: boolean;
  readonly aclKey: bigint;
  readonly stat: ZnodeStat;
  /** The same without zxids and times, which take most of the time to read. */
  readonly shortStat: Pick<ZnodeStat, 'version' | 'cversion' | 'ephemeralOwner'>;
}

export interface SnapshotVisitor {
  readonly session?: (id: bigint) => void;
  /** `aclIn` reads these bytes. */
  readonly acl?: (key: bigint, bytes: Buffer) => void;
  /** A znode comes before its children, and its whole subtree before its next sibling. */
  readonly znode: (znode: StoredZnode) => void;
}

const headerBytes = 16;
const sessionBytes = 12;
/** The key of the access list, and `StatPersisted`. */
const statBytes = 68;
/** A damaged length must not make the reader hold more than this. */
const maxFieldBytes = 1024 ** 3;

/** Reads up to the first seal. Throws {@link FormatError} for other bytes. */
export async function visitSnapshot(window: ByteWindow, visitor: SnapshotVisitor): Promise<void> {
  const int = async (): Promise<number> => (await window.take(4)).readInt32BE();
  await window.skip(headerBytes);
  for (let left = await int(); left > 0; left -= 1) {
    const id = (await window.take(sessionBytes)).readBigInt64BE();
    visitor.session?.(id);
  }
  for (let left = await int(); left > 0; left -= 1) {
    let length = 12;
    await require(window, length);
    for (let entries = window.bytes.readInt32BE(window.at + 8); entries > 0; entries -= 1) {
      length += 4;
      for (let texts = 2; texts > 0; texts -= 1) {
        await require(window, length + 4);
        length = fieldEnd(window, length);
      }
    }
    const list = await window.take(length);
    visitor.acl?.(list.readBigInt64BE(), list.subarray(8));
  }
  for (let lacking = visitHeld(window, visitor); lacking > 0; lacking = visitHeld(window, visitor))
    await require(window, lacking);
}

async function require(window: ByteWindow, count: number): Promise<void> {
  if (!(await window.hold(count))) throw new FormatError('it ends too early');
}

/** The end of the field that begins with its length at `offset`. Both count from the first unread byte. */
function fieldEnd({ bytes, at }: ByteWindow, offset: number): number {
  const length = bytes.readInt32BE(at + offset);
  if (length > maxFieldBytes || length < -1) throw new FormatError(`it has a field of ${length} bytes`);
  return offset + 4 + Math.max(0, length);
}

/** Visits the znodes that the window holds. Returns how many bytes it must hold to go on, or 0 after the last znode. */
function visitHeld(window: ByteWindow, visitor: SnapshotVisitor): number {
  const view = new DataView(window.bytes.buffer, window.bytes.byteOffset, window.bytes.length);
  for (;;) {
    const { bytes, at, held } = window;
    if (held < 4) return 4;
    const pathEnd = fieldEnd(window, 0);
    // A seal follows the path that ends the tree.
    if (held < pathEnd + 4) return pathEnd + 4;
    const path = bytes.toString('utf8', at + 4, at + pathEnd);
    if (path === '/') {
      window.at += pathEnd;
      return 0;
    }
    const dataEnd = fieldEnd(window, pathEnd);
    if (held < dataEnd + statBytes) return dataEnd + statBytes;
    window.at += dataEnd + statBytes;
    visitor.znode(new HeldZnode(path, bytes, view, at + pathEnd, at + dataEnd));
  }
}

/** Most visitors want only some znodes, or some fields. So each field is read when it is asked for. */
class HeldZnode implements StoredZnode {
  readonly path: string;
  readonly #bytes: Buffer;
  readonly #view: DataView;
  /** The places of the length of its data, and of the key of its access list. */
  readonly #dataAt: number;
  readonly #keyAt: number;

  constructor(path: string, bytes: Buffer, view: DataView, dataAt: number, keyAt: number) {
    this.path = path;
    this.#bytes = bytes;
    this.#view = view;
    this.#dataAt = dataAt;
    this.#keyAt = keyAt;
  }

  get data(): Buffer {
    return this.#bytes.subarray(this.#dataAt + 4, this.#keyAt);
  }

  get isNull(): boolean {
    return this.#view.getInt32(this.#dataAt) < 0;
  }

  get aclKey(): bigint {
    return this.#view.getBigInt64(this.#keyAt);
  }

  get shortStat(): StoredZnode['shortStat'] {
    const view = this.#view;
    const at = this.#keyAt + 8;
    return {
      version: view.getInt32(at + 32),
      cversion: view.getInt32(at + 36),
      ephemeralOwner: view.getBigInt64(at + 44),
    };
  }

  get stat(): ZnodeStat {
    const view = this.#view;
    const at = this.#keyAt + 8;
    return {
      czxid: view.getBigInt64(at),
      mzxid: view.getBigInt64(at + 8),
      pzxid: view.getBigInt64(at + 52),
      ctime: view.getBigInt64(at + 16),
      mtime: view.getBigInt64(at + 24),
      version: view.getInt32(at + 32),
      cversion: view.getInt32(at + 36),
      aversion: view.getInt32(at + 40),
      ephemeralOwner: view.getBigInt64(at + 44),
    };
  }
}
