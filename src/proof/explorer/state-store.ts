// The set of visited states. It keeps the order of discovery, so it is also the queue of a breadth-first
// search.

import { faultBits } from './progress.js';

/** How many 32-bit words encode one state, whatever the model. */
export const stateWords = 4;

/** States have indexes from 0, in the order in which they were added. */
export interface StateStore {
  size(): number;
  /** Copies state `index` into `into`. */
  read(index: number, into: Int32Array): void;
  /**
   * Adds a state that the search has reached from the state with the index `parent`. Does nothing if the
   * store has the same state with as many faults or fewer: that state has at least as many faults left, so it
   * allows every event that the new state allows.
   */
  add(state: Int32Array, parent: number): void;
  /** The index of the state from which the search reached this one. -1 for the first state. */
  parentOf(index: number): number;
  /** Memory, in bytes. */
  bytes(): number;
}

/** The number of states that a new store has room for. It must be a power of two. */
const smallest = 1 << 7;

/** A slot of the hash table has the words of a state, and then its index plus 1. A free slot has 0 there. */
const slotWords = stateWords + 1;

/**
 * A hash table with open addressing in flat arrays, because an object for each state needs too much memory. A
 * slot contains the state itself and not a reference to it, so a look-up reads one cache line.
 */
export function stateStore(): StateStore {
  let words = new Int32Array(smallest * stateWords);
  let parents = new Int32Array(smallest);
  let table = new Int32Array(smallest * 2 * slotWords);
  let mask = smallest * 2 - 1;
  let size = 0;

  const grow = (): void => {
    words = doubled(words);
    parents = doubled(parents);
    table = new Int32Array(table.length * 2);
    mask = mask * 2 + 1;
    for (let index = 0; index < size; index += 1) {
      const at = index * stateWords;
      const [a, b, c, d] = [words[at] ?? 0, words[at + 1] ?? 0, words[at + 2] ?? 0, words[at + 3] ?? 0];
      let slot = hash(a & ~faultBits, b, c, d) & mask;
      // A state is added again only with fewer faults, so its later copy replaces the earlier one.
      while (table[slot * slotWords + stateWords] !== 0 && !isSame(table, slot * slotWords, a, b, c, d))
        slot = (slot + 1) & mask;
      fill(table, slot * slotWords, a, b, c, d);
      table[slot * slotWords + stateWords] = index + 1;
    }
  };

  return {
    size: () => size,
    read: (index, into) => {
      const at = index * stateWords;
      fill(into, 0, words[at] ?? 0, words[at + 1] ?? 0, words[at + 2] ?? 0, words[at + 3] ?? 0);
    },
    add: (state, parent) => {
      const a = state[0] ?? 0;
      const b = state[1] ?? 0;
      const c = state[2] ?? 0;
      const d = state[3] ?? 0;
      let slot = hash(a & ~faultBits, b, c, d) & mask;
      let at = slot * slotWords;
      for (let number = table[at + stateWords] ?? 0; number !== 0; number = table[at + stateWords] ?? 0) {
        if (isSame(table, at, a, b, c, d)) {
          if (((table[at] ?? 0) & faultBits) <= (a & faultBits)) return;
          break;
        }
        slot = (slot + 1) & mask;
        at = slot * slotWords;
      }
      fill(table, at, a, b, c, d);
      table[at + stateWords] = size + 1;
      fill(words, size * stateWords, a, b, c, d);
      parents[size] = parent;
      size += 1;
      if (size === parents.length) grow();
    },
    parentOf: (index) => parents[index] ?? -1,
    bytes: () => words.byteLength + parents.byteLength + table.byteLength,
  };
}

function fill(array: Int32Array, at: number, a: number, b: number, c: number, d: number): void {
  array[at] = a;
  array[at + 1] = b;
  array[at + 2] = c;
  array[at + 3] = d;
}

/** Whether the slot at `at` contains this state. The number of faults does not count. */
function isSame(table: Int32Array, at: number, a: number, b: number, c: number, d: number): boolean {
  return (
    (((table[at] ?? 0) ^ a) & ~faultBits) === 0 &&
    table[at + 1] === b &&
    table[at + 2] === c &&
    table[at + 3] === d
  );
}

function doubled(array: Int32Array<ArrayBuffer>): Int32Array<ArrayBuffer> {
  const wide = new Int32Array(array.length * 2);
  wide.set(array);
  return wide;
}

/**
 * Multiplies each word by a large odd constant, and mixes the result as the finaliser of MurmurHash3 does.
 */
function hash(a: number, b: number, c: number, d: number): number {
  let mixed =
    Math.imul(a, 0x9e3779b1) ^ Math.imul(b, 0x85ebca77) ^ Math.imul(c, 0xc2b2ae3d) ^ Math.imul(d, 0x27d4eb2f);
  mixed = Math.imul(mixed ^ (mixed >>> 15), 0x2c1b3c6d);
  mixed = Math.imul(mixed ^ (mixed >>> 12), 0x297a2d39);
  return (mixed ^ (mixed >>> 15)) >>> 0;
}
