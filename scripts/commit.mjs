// Finds the commit that a build is made from.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/**
 * The text that `commit` of src/cli/version.ts has in a build of the folder `root`.
 *
 * @param {string} root
 */
export function commitOf(root) {
  /** @param {readonly string[]} args */
  const git = (...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8', timeout: 10_000 });
  // Without this test, git would answer for another repository in a folder above.
  if (!existsSync(join(root, '.git'))) return 'unknown';
  const head = git('rev-parse', 'HEAD');
  if (head.status !== 0) return 'unknown';
  const id = head.stdout.slice(0, 12);
  return git('status', '--porcelain', '--untracked-files=no').stdout === ''
    ? id
    : `${id} with uncommitted changes`;
}
