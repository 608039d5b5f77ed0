// Which file `npm run test:withstand` takes next, so that repeated calls cover all files.

import { createHash } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** @typedef {ReadonlyMap<string, { hasEnded: boolean }>} Turns the last turn of each file, the oldest first */

/** @param {string} path @returns {Turns} */
export function readTurns(path) {
  const turns = new Map();
  for (const line of existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []) {
    const [, outcome, file] = /^(ended|too-long) (.+)$/.exec(line) ?? [];
    if (file === undefined) continue;
    turns.delete(file);
    turns.set(file, { hasEnded: outcome === 'ended' });
  }
  return turns;
}

/**
 * A file that was cut short keeps its place, and so begins the next call. If it has begun this call, another call would not end it
 * either, and no other file would ever run. So that counts as its turn.
 *
 * @param {string} path
 * @param {{ file: string, hasEnded: boolean, wasFirst: boolean }} run
 */
export function recordTurn(path, { file, hasEnded, wasFirst }) {
  if (hasEnded || wasFirst) appendFileSync(path, `${hasEnded ? 'ended' : 'too-long'} ${file}\n`);
}

/** @param {readonly string[]} files @param {Turns} turns */
export function longestWaiting(files, turns) {
  // In the order of their hashes, the files of slow and fast folders alternate.
  const neverRun = files
    .filter((file) => !turns.has(file))
    .sort((a, b) => hashOf(a).localeCompare(hashOf(b)));
  return neverRun[0] ?? [...turns.keys()].find((file) => files.includes(file)) ?? '';
}

/** @param {string} file */
function hashOf(file) {
  return createHash('sha256').update(file).digest('hex');
}
