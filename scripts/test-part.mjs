// Which part of all checks and test files a call of `npm run test:all` takes.

/** @typedef {import('./test-record.mjs').Item} Item */
/** @typedef {{ index: number, count: number }} Shard `index` begins at 1 */

/**
 * The part follows from the commit and the options alone, so it is the same on each machine.
 *
 * Vitest's `--shard` does not fit. It divides the files that it is given, which in a continued run are only the open ones. It also
 * divides by a hash of the path, so one shard can get most of the few files that take minutes.
 *
 * @param {readonly Item[]} items in the order of their paths
 * @param {readonly string[]} paths if there are any, only the test files whose paths contain one of them
 * @param {Shard} shard
 */
export function partOf(items, paths, { index, count }) {
  const files = items.filter(
    ({ kind, name }) => kind === 'file' && (paths.length === 0 || paths.some((path) => name.includes(path))),
  );
  // The files of one folder and one tag take similar times, and the shards get them in turn.
  const inTurn = [...files.filter(({ tag }) => tag === 'long'), ...files.filter(({ tag }) => tag !== 'long')];
  // The checks stay together, because some need the output of the first one.
  const checks = paths.length === 0 && index === 1 ? items.filter(({ kind }) => kind === 'check') : [];
  return [...checks, ...inTurn.filter((_, position) => position % count === index - 1)];
}
