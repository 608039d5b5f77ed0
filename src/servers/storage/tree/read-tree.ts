// Finds out which tree a server gets from a snapshot and its logs. Read-only.
//
// Each file is read once: first the logs, and then the snapshot. The memory grows with the znodes that the logs change,
// and not with the snapshot. It gives no value of a znode: read-znodes.ts does.

import type { DiskFile, DiskFiles } from '../disk/disk-files.js';
import { ByteWindow, FormatError } from '../formats/byte-window.js';
import { forEachRecord, recordFrameBytes } from '../formats/log-format.js';
import { type SnapshotParts, snapshotParts, uncompressed } from '../formats/snapshot-format.js';
import { type SnapshotVisitor, visitSnapshot } from '../formats/snapshot-tree.js';
import { type AclEntry, aclIn, openAcl } from '../formats/transaction-format.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import type { FilePart } from '../disk/transaction-chain.js';
import type { HeapPeaks } from './heap-use.js';
import { LoggedChanges } from './logged-changes.js';
import { type OwnerKind, TreeCount } from './tree-count.js';

/** What costs time or memory, and so is found only on request. */
export interface TreeQuestions {
  readonly digest?: boolean;
  /** The znodes whose access lists are wanted. The root is the empty path. */
  readonly aclPaths?: readonly string[];
  /** Gets the path of each znode of the tree. */
  readonly onPath?: (path: string) => void;
}

/** The tree after the last transaction. */
export interface Tree {
  readonly kind: 'tree';
  /** As `srvr` and `mntr` count them: with those below `/zookeeper`, and the root twice. */
  readonly znodes: number;
  /** How many znodes are not persistent. */
  readonly ofKind: ReadonlyMap<OwnerKind, number>;
  /** The open sessions, and all others that own a znode. Secret: the password of a session follows from its id. */
  readonly sessions: readonly bigint[];
  /** Those of `aclPaths` that exist. */
  readonly acls: ReadonlyMap<string, readonly AclEntry[]>;
  /**
   * See {@link TreeCount.finishDigest}. Null: it was not asked for. The digest in a log can differ on a healthy server: the
   * leader computes it in advance, and can be wrong until no request waits (test/support/zookeeper/mixed-tree.ts).
   */
  readonly digest: ((ends?: ReadonlyMap<bigint, bigint>) => string) | null;
  /** What a server must be able to read: the longest field of the snapshot, what follows its tree, and the types in the logs. */
  readonly longestBytes: number;
  readonly snapshotParts: SnapshotParts;
  readonly types: ReadonlySet<number>;
  readonly typesInMulti: ReadonlySet<number>;
  readonly heap: HeapPeaks;
}

/** How many znodes end with their sessions. */
export function ephemeralCount({ ofKind }: Tree): number {
  return (ofKind.get('session') ?? 0) + (ofKind.get('session-255') ?? 0);
}

/** For a caller that has the bytes anyway. Its methods throw {@link FormatError} for files that it does not understand. */
export class TreeReader {
  readonly #questions: TreeQuestions;
  readonly #aclPaths: ReadonlySet<string>;
  readonly #logged: LoggedChanges;

  /** `start`: the zxid in the name of the snapshot, or 0 without one. */
  constructor(start: bigint, questions: TreeQuestions = {}) {
    this.#questions = questions;
    this.#aclPaths = new Set(questions.aclPaths);
    this.#logged = new LoggedChanges(start, { digest: questions.digest ?? false, aclPaths: this.#aclPaths });
  }

  /** Takes the content of each record of the logs, the oldest first. */
  addRecord(content: Buffer): void {
    this.#logged.add(content);
  }

  /** Reads the snapshot to its end, and checks no sum. Null: the logs begin with an empty tree. */
  async finish(
    snapshot: { readonly name: string; readonly chunks: AsyncIterable<Buffer> } | null,
  ): Promise<Tree> {
    const { digest = false, onPath } = this.#questions;
    const logged = this.#logged;
    const count = new TreeCount(logged, digest);
    const sessions = new Set(logged.opened);
    const lists = new Map<bigint, Buffer>();
    const acls = new Map([...logged.acls].filter(([path]) => logged.znodes.get(path)?.kind === 'created'));
    let longestAclBytes = 0;
    const visitor: SnapshotVisitor = {
      session: (id) => {
        if (!logged.closed.has(id)) sessions.add(id);
      },
      acl: (key, bytes) => {
        longestAclBytes = aclIn(bytes).reduce((most, { id }) => Math.max(most, id.length), longestAclBytes);
        if (this.#aclPaths.size > 0) lists.set(key, Buffer.from(bytes));
      },
      znode: (znode) => {
        if (!count.add(znode)) return;
        const { path, aclKey } = znode;
        onPath?.(path);
        if (!this.#aclPaths.has(path)) return;
        const list = lists.get(aclKey);
        acls.set(path, logged.acls.get(path) ?? (list === undefined ? openAcl : aclIn(list)));
      },
    };
    const parts = await (snapshot === null ? visitEmptyTree(visitor) : visitSnapshotFile(snapshot, visitor));
    if (onPath) for (const [path, { kind }] of logged.znodes) if (kind === 'created') onPath(path);
    return {
      kind: 'tree',
      znodes: count.znodes + 1,
      ofKind: count.ofKind,
      sessions: [...new Set([...sessions, ...count.owners])],
      acls,
      digest: digest ? count.finishDigest() : null,
      longestBytes: Math.max(count.longestBytes, longestAclBytes),
      snapshotParts: parts,
      types: logged.types,
      typesInMulti: logged.typesInMulti,
      heap: count.heap,
    };
  }
}

/** `needed`: as in `DiskContent`. Never throws because of a host or a file. */
export async function readTree(
  open: DiskFiles['open'],
  needed: readonly FilePart[],
  questions: TreeQuestions = {},
): Promise<Tree | DiskUnknown> {
  const snapshot: DiskFile | undefined = needed.find(({ file }) => file.kind === 'snapshot')?.file;
  const reader = new TreeReader(snapshot?.zxid ?? 0n, questions);
  try {
    for (const part of needed.filter(({ file }) => file.kind === 'log'))
      await forEachRecordIn(open, part, (content) => reader.addRecord(content));
    return await reader.finish(
      snapshot === undefined ? null : { ...snapshot, chunks: open(snapshot, 'all') },
    );
  } catch (error) {
    if (!(error instanceof FormatError)) return unknownBecause(error);
    return { kind: 'unknown', reason: `its znodes are not understood: ${error.message}` };
  }
}

/** A part had only valid records when it was scanned. A skipped one would give a tree that never existed. */
export async function forEachRecordIn(
  open: DiskFiles['open'],
  { file, from, to }: FilePart,
  visit: (content: Buffer) => void,
): Promise<void> {
  const window = new ByteWindow(open(file, { from, to }));
  let bytes = 0;
  try {
    await forEachRecord(window, (content) => {
      bytes += recordFrameBytes + content.length;
      visit(content);
    });
  } finally {
    await window.close();
  }
  if (bytes !== to - from) throw new FormatError(`${file.name} has changed since it was checked`);
}

export async function visitSnapshotFile(
  { name, chunks }: { readonly name: string; readonly chunks: AsyncIterable<Buffer> },
  visitor: SnapshotVisitor,
): Promise<SnapshotParts> {
  const window = new ByteWindow(uncompressed(name, chunks));
  try {
    await visitSnapshot(window, visitor);
    return await snapshotParts(window);
  } finally {
    await window.close();
  }
}

/** The znodes of a new `DataTree` of 3.4. Later versions begin with a snapshot. */
export function visitEmptyTree({ znode }: SnapshotVisitor): Promise<SnapshotParts> {
  const zxids = { czxid: 0n, mzxid: 0n, pzxid: 0n, ctime: 0n, mtime: 0n };
  const stat = { ...zxids, version: 0, cversion: 0, aversion: 0, ephemeralOwner: 0n };
  for (const path of ['', '/zookeeper', '/zookeeper/quota'])
    znode({ path, data: Buffer.alloc(0), isNull: false, aclKey: -1n, stat, shortStat: stat });
  return Promise.resolve({ hasDigest: false, hasLastZxid: false });
}
