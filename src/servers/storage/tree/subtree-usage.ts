// Sums up the subtrees below one znode, as `du` does. It keeps only the large ones, so its memory does not grow with the tree. Pure.

import { znodeHeapBytes } from './heap-use.js';
import { isInSubtree } from './read-znodes.js';

/** A znode with all below it. */
export interface Usage {
  readonly path: string;
  znodes: number;
  /** Those of the values. */
  bytes: number;
  ephemerals: number;
  /** About what a server needs for it. This orders the subtrees, so that many empty znodes count as a few large ones do. */
  heapBytes: number;
  children: number;
  /** The size of the answer to `getChildren`. */
  listBytes: number;
  /** The largest subtrees of its children, the largest first. */
  largest: Usage[];
}

export interface SizedPath {
  readonly path: string;
  readonly bytes: number;
}

export interface TreeUsage {
  readonly top: Usage;
  /** The largest first. */
  readonly largestValues: readonly SizedPath[];
  readonly longLists: readonly (SizedPath & Pick<Usage, 'children'>)[];
}

/** The default of `jute.maxbuffer`. From 3.6, Java's client refuses a longer answer too. */
export const defaultPacketBytes = 0xf_ffff;
/** `ReplyHeader`, the length of the list, and `Stat`. */
const emptyListBytes = 16 + 4 + 68;
const kept = { ofTop: 1000, ofOthers: 10, values: 20, lists: 1000 };
/** Below the children of the top, a subtree counts from this share of it. */
const leastShare = 1 / 200;

export class UsageCount {
  /** The present znode, and its ancestors up to the top. */
  readonly #open: Usage[] = [];
  readonly #values = new Largest<SizedPath>(kept.values);
  readonly #lists = new Largest<TreeUsage['longLists'][number]>(kept.lists);
  #heapBytes = 0;

  /** The top comes first, each znode before its children, and its whole subtree before its next sibling. */
  add(path: string, bytes: number, isEphemeral: boolean): void {
    const open = this.#open;
    while (open.length > 1 && !isInSubtree(path, open.at(-1)?.path ?? '')) this.#close();
    const parent = open.at(-1);
    const slash = path.lastIndexOf('/');
    // Damaged files can lack its parent.
    if (slash === parent?.path.length) {
      parent.children += 1;
      parent.listBytes += 4 + utf8BytesFrom(path, slash + 1);
    }
    const heapBytes = znodeHeapBytes(path, slash) + bytes;
    this.#heapBytes += heapBytes;
    const ephemerals = Number(isEphemeral);
    open.push({
      path,
      znodes: 1,
      bytes,
      ephemerals,
      heapBytes,
      children: 0,
      listBytes: emptyListBytes,
      largest: [],
    });
    if (bytes > this.#values.least) this.#values.add({ path, bytes });
  }

  /** Null: it has got no znode. */
  finish(): TreeUsage | null {
    const [top] = this.#open;
    if (top === undefined) return null;
    while (this.#open.length > 0) this.#close();
    for (const child of top.largest) prune(child, top.heapBytes * leastShare);
    return { top, largestValues: this.#values.sorted(), longLists: this.#lists.sorted() };
  }

  #close(): void {
    const done = this.#open.pop();
    if (done === undefined) return;
    const { path, children, listBytes } = done;
    if (2 * listBytes > defaultPacketBytes) this.#lists.add({ path, bytes: listBytes, children });
    const parent = this.#open.at(-1);
    if (children > 0) cut(done.largest, parent === undefined ? kept.ofTop : kept.ofOthers);
    if (parent === undefined) return;
    parent.znodes += done.znodes;
    parent.bytes += done.bytes;
    parent.ephemerals += done.ephemerals;
    parent.heapBytes += done.heapBytes;
    // The sum so far is at most the final one, so nothing is lost that counts at the end.
    const least = this.#heapBytes * leastShare;
    if (done.heapBytes < least && this.#open.length > 1) return;
    prune(done, least);
    if (parent.largest.push(done) > 2 * kept.ofTop) cut(parent.largest, kept.ofTop);
  }
}

function utf8BytesFrom(text: string, from: number): number {
  for (let at = from; at < text.length; at += 1)
    if ((text.codePointAt(at) ?? 0) > 127) return Buffer.byteLength(text.slice(from));
  return text.length - from;
}

const byName = (a: { readonly path: string }, b: { readonly path: string }): number =>
  a.path < b.path ? -1 : 1;

function cut(subtrees: Usage[], count: number): void {
  subtrees.sort((a, b) => b.heapBytes - a.heapBytes || byName(a, b)).splice(count);
}

function prune(top: Usage, leastBytes: number): void {
  const waiting = [top];
  for (const usage of waiting) {
    usage.largest = usage.largest.filter(({ heapBytes }) => heapBytes >= leastBytes);
    waiting.push(...usage.largest);
  }
}

/** The items with the most bytes. */
class Largest<Item extends SizedPath> {
  /** An item with so many bytes or fewer changes nothing. */
  least = 0;
  readonly #items: Item[] = [];
  readonly #count: number;

  constructor(count: number) {
    this.#count = count;
  }

  add(item: Item): void {
    if (this.#items.push(item) > 2 * this.#count) this.least = this.sorted().at(-1)?.bytes ?? 0;
  }

  sorted(): readonly Item[] {
    this.#items.sort((a, b) => b.bytes - a.bytes || byName(a, b)).splice(this.#count);
    return this.#items;
  }
}
