// Whether the files of the checkout are those of one commit, and stay so.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './checkout.mjs';

/** A sentence, or null if the files are those of the present commit. @param {string} folder */
export function whyNoCommit(folder = root) {
  if (!existsSync(join(folder, '.git'))) return 'This folder is no git clone, so it has no commit.';
  const [line] = git(folder, 'status', '--porcelain', '-z', '--untracked-files=normal');
  return line === undefined ? null : `${line.slice(3)} is not committed.`;
}

/** The paths of the present commit, each with its mode and the hash of its content. @param {string} folder */
export function committedFiles(folder = root) {
  return new Map(
    git(folder, 'ls-tree', '-r', '-z', 'HEAD').map((line) => {
      const tab = line.indexOf('\t');
      return [line.slice(tab + 1), line.slice(0, tab)];
    }),
  );
}

/** Changes with each write to one of the files, also with an edit that is taken back. @param {readonly string[]} paths @param {string} folder */
export function writeStamp(paths, folder = root) {
  const times = paths.map((path) => lstatSync(join(folder, path), { throwIfNoEntry: false })?.mtimeMs);
  return createHash('sha256').update(times.join()).digest('hex');
}

/** @param {string} cwd @param {readonly string[]} args */
function git(cwd, ...args) {
  return execFileSync('git', args, { cwd, encoding: 'utf8', maxBuffer: Infinity })
    .split('\0')
    .filter((line) => line !== '');
}
