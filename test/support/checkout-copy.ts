// A git repository with the present files of the product, for tests that install it or change it.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { buildPackages } from '../../scripts/npm-packages.mjs';

const root = join(import.meta.dirname, '../..');
const folders = ['bin', 'dashboard', 'docs', 'examples', 'schemas', 'scripts', 'src'];

/** Runs git in the folder, whatever the settings of the user are. Returns its output. */
export function git(folder: string, ...args: readonly string[]): string {
  const author = ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid'];
  const env = { PATH: process.env['PATH'], GIT_CONFIG_NOSYSTEM: '1' };
  return execFileSync('git', [...author, ...args], {
    cwd: folder,
    env,
    encoding: 'utf8',
    stdio: 'pipe',
  }).trim();
}

/** Commits all files, and returns the commit as Succession prints it. */
export function commitAll(folder: string): string {
  git(folder, 'add', '--all');
  git(folder, 'commit', '--allow-empty', '--message', 'Change');
  return git(folder, 'rev-parse', 'HEAD').slice(0, 12);
}

/** Makes the repository in a new folder, and returns its only commit. */
export function copyCheckout(folder: string): string {
  const files = readdirSync(root, { withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== '.git' && !entry.name.endsWith('.tgz'))
    .map(({ name }) => name);
  for (const name of [...folders, ...files])
    cpSync(join(root, name), join(folder, name), {
      recursive: true,
      filter: (path) => !path.endsWith('.test.ts'),
    });
  git(folder, 'init');
  return commitAll(folder);
}

/** Gives the copy those npm packages that `npm start` would install, and no others. */
export function linkBuildPackages(folder: string): void {
  for (const path of ['node_modules/.package-lock.json', ...buildPackages]) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    symlinkSync(join(root, path), join(folder, path));
  }
}
