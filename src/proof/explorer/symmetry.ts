// Merges states that differ only in interchangeable servers.
//
// Example: a segment restarts zk1, and treats zk2 and zk3 alike. Then "zk2 has crashed, zk3 leads" and "zk3
// has crashed, zk2 leads" have the same future, apart from the names. The explorer visits only one of the two
// states, their canonical form.
//
// The signature of a server is all that a state says about it, as one number. In the canonical form, the
// signatures of interchangeable servers descend.

import { decodeServer } from './progress.js';
import { has, type ServerSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';

/**
 * The classes of interchangeable servers. Each class has two or more servers, as ascending indexes. For
 * example, `[[1, 2]]` means that the second and the third server can be exchanged.
 */
export type Symmetry = readonly (readonly number[])[];

/**
 * The part of a script from one gate to the next. All its points share one object, and the explorer relies on
 * that.
 */
export interface Segment {
  readonly symmetry: Symmetry;
}

/**
 * One field of a state that has `width` bits for each server. It starts at bit `shift` of the word `word`.
 */
export interface ServerBits {
  readonly word: number;
  readonly shift: number;
  readonly width: number;
}

/**
 * The segment of each point. Two servers are interchangeable in a segment if `alikeAt` accepts them at all
 * its points. It does not matter that a later step treats them differently, because the explorer tells the
 * servers apart again after each gate.
 */
export function segmentsOf<Point extends { readonly phase: string; readonly step: number }>(
  points: readonly Point[],
  servers: number,
  alikeAt: (point: Point) => (a: number, b: number) => boolean,
): readonly Segment[] {
  const numbers = points.map(({ phase, step }) => (phase === 'gate' ? step : step + 1));
  const segments = [...new Set(numbers)].map((number): Segment => {
    const tests = points.filter((_, index) => numbers[index] === number).map(alikeAt);
    return { symmetry: classesOf(servers, (a, b) => tests.every((isAlike) => isAlike(a, b))) };
  });
  return numbers.map((number) => at(segments, number));
}

/** Groups the servers from 0 to `servers` - 1 into classes. Leaves out servers that are like no other one. */
export function classesOf(servers: number, isAlike: (a: number, b: number) => boolean): Symmetry {
  const classes: number[][] = [];
  for (let server = 0; server < servers; server += 1) {
    const same = classes.find(([first = 0]) => isAlike(first, server));
    if (same === undefined) classes.push([server]);
    else same.push(server);
  }
  return classes.filter((members) => members.length > 1);
}

/**
 * All bits that a state has for one server. The highest bit says whether `decodeServer` names that server.
 */
function signatureOf(words: Int32Array, layout: readonly ServerBits[], server: number): number {
  let signature = decodeServer(words[0] ?? 0) === server ? 1 : 0;
  for (let index = 0; index < layout.length; index += 1) {
    const { word, shift, width } = at(layout, index);
    signature =
      (signature << width) | (((words[word] ?? 0) >>> (shift + width * server)) & ((1 << width) - 1));
  }
  return signature;
}

function setSignature(
  words: Int32Array,
  layout: readonly ServerBits[],
  server: number,
  signature: number,
): void {
  let rest = signature;
  for (let index = layout.length - 1; index >= 0; index -= 1) {
    const { word, shift, width } = at(layout, index);
    const place = shift + width * server;
    const mask = (1 << width) - 1;
    words[word] = ((words[word] ?? 0) & ~(mask << place)) | ((rest & mask) << place);
    rest >>>= width;
  }
  if (rest !== 0) words[0] = ((words[0] ?? 0) & ~(15 << 12)) | (server << 12);
}

/** Working memory of `canonicalise`, which runs for every successor and so must not allocate. */
const signatures = new Int32Array(32);

/** Overwrites a state with its canonical form, by an insertion sort of the signatures in each class. */
export function canonicalise(words: Int32Array, layout: readonly ServerBits[], symmetry: Symmetry): void {
  for (const members of symmetry) {
    let isSorted = true;
    for (let place = 0; place < members.length; place += 1) {
      const signature = signatureOf(words, layout, members[place] ?? 0);
      let slot = place;
      for (; slot > 0 && (signatures[slot - 1] ?? 0) < signature; slot -= 1) {
        signatures[slot] = signatures[slot - 1] ?? 0;
        isSorted = false;
      }
      signatures[slot] = signature;
    }
    if (isSorted) continue;
    for (let place = 0; place < members.length; place += 1)
      setSignature(words, layout, members[place] ?? 0, signatures[place] ?? 0);
  }
}

/** Maps each server of the canonical form of `words` to the real server that it stands for. */
export function placesIn(
  words: Int32Array,
  layout: readonly ServerBits[],
  symmetry: Symmetry,
): ReadonlyMap<number, number> {
  return new Map(
    symmetry.flatMap((members) => {
      const sorted = [...members].sort(
        (a, b) => signatureOf(words, layout, b) - signatureOf(words, layout, a),
      );
      return members.map((server, place) => [server, sorted[place] ?? server] as const);
    }),
  );
}

/**
 * Whether `set` takes the first servers of each class, among those in `servers`. If a state does not tell
 * these servers apart, a model needs to try only such sets. For example, if zk2, zk3 and zk4 are
 * interchangeable followers, the loss of zk2 and zk3 stands for the loss of any two.
 */
export function hasFirstOf(set: ServerSet, servers: ServerSet, symmetry: Symmetry): boolean {
  for (const members of symmetry) {
    let isMissing = false;
    for (const server of members) {
      if (!has(servers, server)) continue;
      if (!has(set, server)) isMissing = true;
      else if (isMissing) return false;
    }
  }
  return true;
}

/** Splits each class into the servers that have the same signature in this state. */
export function refined(words: Int32Array, layout: readonly ServerBits[], symmetry: Symmetry): Symmetry {
  return symmetry.flatMap((members) => {
    const found = members.map((server) => signatureOf(words, layout, server));
    return [...new Set(found)]
      .map((signature) => members.filter((_, place) => found[place] === signature))
      .filter((same) => same.length > 1);
  });
}

/**
 * A copy of the state in which each key of `names` has handed its signature to the server that it maps to.
 */
export function renamed(
  words: Int32Array,
  layout: readonly ServerBits[],
  names: ReadonlyMap<number, number>,
): Int32Array {
  const after = words.slice();
  for (const [server, name] of names) setSignature(after, layout, name, signatureOf(words, layout, server));
  return after;
}

/** All states that differ from this one only in interchangeable servers, including the state itself. */
export function imagesOf(
  words: Int32Array,
  layout: readonly ServerBits[],
  symmetry: Symmetry,
): readonly Int32Array[] {
  return symmetry.reduce<readonly Int32Array[]>(
    (images, members) => {
      const orders = arrangements(members.map((server) => signatureOf(words, layout, server)));
      return images.flatMap((image) =>
        orders.map((order) => {
          const next = image.slice();
          members.forEach((server, place) => setSignature(next, layout, server, order[place] ?? 0));
          return next;
        }),
      );
    },
    [words.slice()],
  );
}

/** All different orders of these numbers. */
function arrangements(numbers: readonly number[]): readonly (readonly number[])[] {
  if (numbers.length === 0) return [[]];
  return [...new Set(numbers)].flatMap((first) =>
    arrangements(numbers.toSpliced(numbers.indexOf(first), 1)).map((rest) => [first, ...rest]),
  );
}
