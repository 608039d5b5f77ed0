// Whether the result of `npm run test:all` is that of a commit, and which commits have passed.

import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from './checkout.mjs';

/** @typedef {{ commit: string, uncommitted: readonly string[], lastWriteMs: number }} TreeState */

/** `lastWriteMs` also shows an edit that was taken back. @param {string} folder @returns {TreeState} */
export function treeState(folder = root) {
  /** @param {readonly string[]} args */
  const git = (...args) =>
    execFileSync('git', args, { cwd: folder, encoding: 'utf8', maxBuffer: Infinity })
      .split(/[\n\0]/)
      .filter((line) => line !== '');
  const writes = git('ls-files', '-z').map(
    (file) => lstatSync(join(folder, file), { throwIfNoEntry: false })?.mtimeMs ?? 0,
  );
  return {
    commit: git('rev-parse', 'HEAD').join(''),
    uncommitted: git('status', '--porcelain', '--untracked-files=normal').map((line) => line.slice(3)),
    lastWriteMs: Math.max(...writes),
  };
}

/** A sentence, or null if the files were those of one commit all the time. @param {TreeState} before @param {TreeState} after */
export function doubtAboutCommit(before, after) {
  const [file] = [...before.uncommitted, ...after.uncommitted];
  if (file !== undefined) return `This is no result of a commit: ${file} is not committed.`;
  return before.commit === after.commit && before.lastWriteMs === after.lastWriteMs
    ? null
    : 'This is no result of a commit: the files have changed during the tests.';
}

/**
 * Keeps the summary of a pass, for `npm run release`. A later failure on the same commit takes the pass back.
 *
 * @param {string} commit
 * @param {{ text: string, hasFailed: boolean }} summary
 * @param {string} folder
 */
export function recordResult(commit, { text, hasFailed }, folder = root) {
  const file = passFile(commit, folder);
  mkdirSync(dirname(file), { recursive: true });
  if (hasFailed) rmSync(file, { force: true });
  else writeFileSync(file, text);
}

/** @param {string} commit */
export function hasPassed(commit) {
  return existsSync(passFile(commit, root));
}

/** @param {string} commit @param {string} folder */
function passFile(commit, folder) {
  return join(folder, '.test-results', `passed-${commit}.txt`);
}
