// Whether the result of `npm run test:all` is that of a commit.

import { execFileSync } from 'node:child_process';
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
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
