// What a build of this checkout is made from: its source files and its commit.

import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';

/** The checkout. */
export const root = fileURLToPath(new URL('..', import.meta.url));

const sourceFolders = ['src', 'dashboard'];
const sourceFiles = [
  'package.json',
  'package-lock.json',
  'tsconfig.base.json',
  'scripts/build.mjs',
  'scripts/bundle.mjs',
  'scripts/inline-shell.mjs',
];

/**
 * @typedef {object} Sources
 * @property {string} digest of the names and contents of the source files
 * @property {string} commit see src/operations/version.ts
 * @property {readonly string[]} paths the files whose change can change the digest or the commit
 * @property {readonly number[]} changeTimes of these paths, before they were read
 */

/**
 * A new source file matters only when another one imports it, which changes that other file.
 *
 * @returns {Sources}
 */
export function readSources() {
  const files = [...sourceFiles, ...sourceFolders.flatMap(filesIn)].sort();
  const paths = [...files, ...filesOfHead()];
  const changeTimes = changeTimesOf(paths);
  const hash = createHash('sha256');
  for (const file of files.filter((name) => existsSync(join(root, name))))
    hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return { digest: hash.digest('hex'), commit: readCommit(), paths, changeTimes };
}

/**
 * The kernel sets this time at every write. The time of modification would not do: `tar` and `rsync` set it to the past.
 * A file that does not exist has the time 0. bin/succession reads the times in the same way.
 *
 * @param {readonly string[]} paths
 */
export function changeTimesOf(paths) {
  return paths.map((path) => statSync(root + path, { throwIfNoEntry: false })?.ctimeMs ?? 0);
}

/** Without tests, and without the hidden files of editors. @param {string} folder @returns {string[]} */
function filesIn(folder) {
  if (!existsSync(join(root, folder))) return [];
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && !name.includes('.test.'))
    .flatMap((entry) =>
      entry.isDirectory() ? filesIn(`${folder}/${entry.name}`) : `${folder}/${entry.name}`,
    );
}

function readCommit() {
  const head = git('rev-parse', 'HEAD');
  if (head === null) {
    // npm downloads an archive from GitHub and GitLab instead of a clone. `git archive` writes the commit into this file.
    const archived = readFileSync(join(root, 'scripts', 'archived-commit.txt'), 'utf8');
    return /^[0-9a-f]{12}/.exec(archived)?.[0] ?? 'unknown';
  }
  const changes = git('status', '--porcelain', '--', ...sourceFolders, ...sourceFiles, ':(exclude)*.test.*');
  return `${head.slice(0, 12)}${changes === '' ? '' : ' with uncommitted changes'}`;
}

/** The files of git that change when HEAD becomes another commit. */
function filesOfHead() {
  const branch = git('symbolic-ref', '--quiet', 'HEAD') ?? 'HEAD';
  const names = ['HEAD', branch, 'packed-refs', 'reftable/tables.list'];
  const paths = git('rev-parse', ...names.flatMap((name) => ['--git-path', name]))?.split('\n') ?? [];
  return paths.map((path) => relative(root, resolve(root, path)));
}

/** The output of git, or null if it fails. @param {readonly string[]} args */
function git(...args) {
  // Without this test, git would answer for another repository in a folder above.
  if (!existsSync(join(root, '.git'))) return null;
  // In a hook of another repository, these variables name that repository.
  const elsewhere = { GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };
  // Without optional locks, `git status` does not disturb a git command that runs at the same time.
  const env = { ...process.env, ...elsewhere, GIT_OPTIONAL_LOCKS: '0' };
  const options = /** @type {const} */ ({ cwd: root, env, encoding: 'utf8', timeout: 30_000 });
  const { status, stdout } = spawnSync('git', args, options);
  return status === 0 ? stdout.trim() : null;
}
