// Sums up the znodes of a snapshot, each as the later logs have left it. Pure.

import type { StoredZnode } from '../formats/snapshot-tree.js';
import { parentPath } from '../formats/transaction-format.js';
import { addedUse, HeapCount, type HeapPeaks, largerUse } from './heap-use.js';
import { containerOwner, type LoggedChanges, ttlOwnerBits, type Znode } from './logged-changes.js';
import { valueCrc, znodeDigest } from './znode-digest.js';

/** `ttl-3.5.3`: that release has other bits for a time to live. `session-255`: a session of the server with the id 255. */
export type OwnerKind = 'container' | 'ttl' | 'ttl-3.5.3' | 'session' | 'session-255';

/** `EphemeralType.get`. The id of a session has its server's id in the first byte, and then a time. */
export function ownerKind(owner: bigint): OwnerKind {
  if (owner === containerOwner) return 'container';
  if (owner >> 40n === ttlOwnerBits >> 40n) return 'ttl';
  if (owner >> 40n === containerOwner >> 40n) return 'ttl-3.5.3';
  return owner >> 56n === -1n ? 'session-255' : 'session';
}

/** A parent of ephemeral znodes, and the sessions that own them. */
interface Parent {
  readonly path: string;
  readonly znode: Znode;
  readonly owners: ReadonlySet<bigint>;
}

export class TreeCount {
  znodes = 0;
  readonly ofKind: Map<OwnerKind, number> = new Map();
  /** The sessions that own a znode. */
  readonly owners: Set<bigint> = new Set();
  /** The longest path or value in the snapshot, also of a znode that the logs delete. */
  longestBytes = 0;

  readonly #logged: LoggedChanges;
  readonly #hasDigest: boolean;
  /** The whole snapshot, and what the logs leave of it. */
  readonly #heap = { loaded: new HeapCount(), lasting: new HeapCount() };
  #previousPath: string | null = null;

  /** By the path of a parent: the owners of its ephemeral children, and the last end of a session that has deleted one. */
  readonly #ephemeralParents = new Map<string, { readonly owners: Set<bigint>; pzxid: bigint }>();
  /** The ancestors of the present znode. Their children can still change their `pzxid`. */
  readonly #ancestors: (readonly [string, Znode])[] = [];
  readonly #parents: Parent[] = [];
  /** The digest of all but the ephemeral znodes and their parents, and that of the ephemeral ones. */
  readonly #digests = { lasting: 0n, ephemeral: 0n };

  constructor(logged: LoggedChanges, hasDigest: boolean) {
    this.#logged = logged;
    this.#hasDigest = hasDigest;
    for (const [path, znode] of logged.znodes) if (znode.kind === 'created') this.#count(path, znode);
  }

  /** Takes the next znode of the snapshot. False: the logs delete it, or create it anew. */
  add({ path, data, stat }: StoredZnode): boolean {
    const { loaded, lasting } = this.#heap;
    const isFirstChild = path !== '' && parentPath(path) === this.#previousPath;
    this.#previousPath = path;
    this.longestBytes = Math.max(this.longestBytes, data.length, path.length);
    loaded.addZnode(path, data.length);
    if (isFirstChild) loaded.addParent();

    const change = this.#logged.znodes.get(path);
    if (change !== undefined && change.kind !== 'changed') return false;
    const closedAt = stat.ephemeralOwner === 0n ? undefined : this.#logged.closed.get(stat.ephemeralOwner);
    if (closedAt !== undefined) {
      const parent = this.#ephemeralParent(path);
      if (closedAt > parent.pzxid) parent.pzxid = closedAt;
      return false;
    }
    lasting.addZnode(path, change?.valueBytes === undefined ? data.length : 0);
    if (isFirstChild) lasting.addParent();
    this.#count(path, stat);
    if (!this.#hasDigest) return true;
    this.#leaveAllBut(path);
    this.#ancestors.push([path, { ...stat, crc: valueCrc(path, data), valueBytes: data.length, ...change }]);
    return true;
  }

  /** The most that a server holds while it loads the snapshot and the logs. */
  get heap(): HeapPeaks {
    const [{ loaded, lasting }, { peaks }] = [this.#heap, this.#logged];
    return {
      withCopies: largerUse(loaded, addedUse(lasting, peaks.withCopies)),
      withoutCopies: largerUse(loaded, addedUse(lasting, peaks.withoutCopies)),
    };
  }

  /** Call it once, after the last znode. The function gives the digest after each session has ended with its zxid, or without `ends` the present one. */
  finishDigest(): (ends?: ReadonlyMap<bigint, bigint>) => string {
    this.#leaveAllBut('');
    for (const [path, znode] of this.#logged.znodes) if (znode.kind === 'created') this.#digest(path, znode);
    const [parents, { lasting, ephemeral }] = [this.#parents, this.#digests];
    return (ends) => {
      const ofParents = parents.map(({ path, znode, owners }) => {
        const pzxid = [...owners].reduce((last, owner) => later(last, ends?.get(owner) ?? 0n), znode.pzxid);
        return znodeDigest(path, znode.crc, { ...znode, pzxid });
      });
      return String(ofParents.reduce((sum, one) => sum + one, ends ? lasting : lasting + ephemeral));
    };
  }

  #count(path: string, { ephemeralOwner: owner }: Pick<Znode, 'ephemeralOwner'>): void {
    this.znodes += 1;
    if (owner === 0n) return;
    const kind = ownerKind(owner);
    this.ofKind.set(kind, (this.ofKind.get(kind) ?? 0) + 1);
    if (kind !== 'session' && kind !== 'session-255') return;
    this.owners.add(owner);
    this.#ephemeralParent(path).owners.add(owner);
  }

  #ephemeralParent(child: string): { readonly owners: Set<bigint>; pzxid: bigint } {
    const path = parentPath(child);
    const parent = this.#ephemeralParents.get(path) ?? { owners: new Set<bigint>(), pzxid: 0n };
    this.#ephemeralParents.set(path, parent);
    return parent;
  }

  /** Adds the znodes that are no ancestors of `path` to the digest. */
  #leaveAllBut(path: string): void {
    for (let last = this.#ancestors.at(-1); last !== undefined; last = this.#ancestors.at(-1)) {
      if (path.startsWith(last[0]) && path[last[0].length] === '/') return;
      this.#ancestors.pop();
      this.#digest(...last);
    }
  }

  #digest(path: string, logged: Znode): void {
    const parent = this.#ephemeralParents.get(path);
    const znode = parent === undefined ? logged : { ...logged, pzxid: later(logged.pzxid, parent.pzxid) };
    if (parent !== undefined) this.#parents.push({ path, znode, owners: parent.owners });
    else
      this.#digests[this.owners.has(znode.ephemeralOwner) ? 'ephemeral' : 'lasting'] += znodeDigest(
        path,
        znode.crc,
        znode,
      );
  }
}

function later(a: bigint, b: bigint): bigint {
  return a > b ? a : b;
}
