// Makes the content of the package: the build, the types and the manual pages. npm runs this script before it packs a
// folder, which it also does to install from a git URL.

import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, realpathSync, rmSync } from 'node:fs';
import { basename, isAbsolute, join } from 'node:path';
import process from 'node:process';
import { build } from './build.mjs';
import { root } from './checkout.mjs';
import { doJobs, run, stop } from './jobs.mjs';
import { npmJobs } from './npm-packages.mjs';

// npm also runs this script after `npm ci` and `npm install` in a checkout, where nothing is to be done: bin/succession
// builds when it must. Only when npm packs does it name the folder by its absolute path.
if (isAbsolute(process.env['npm_package_resolved'] ?? '')) {
  // npm 11 passes the README's --allow-scripts on to us, and refuses it in an install that is not global.
  delete process.env['npm_config_allow_scripts'];
  const [failure] = await doJobs(npmJobs('all'));
  if (failure !== undefined) stop(`npm could not install the packages that the build needs:\n${failure}`);
  await build();
  // tsc does not delete the types of sources that are gone.
  rmSync(join(root, 'dist', 'types'), { recursive: true, force: true });
  runTool('tsc', '-b', 'src', '--noCheck');
  keepPublicTypes();
  runTool('tsx', 'scripts/man.mjs');
  replaceGlobalLink();
}

/** Deletes all that tsc has written, except the declarations that those of the library import, directly or not. */
function keepPublicTypes() {
  const folder = join(root, 'dist', 'types');
  const reached = new Set([join(folder, 'index.d.ts')]);
  for (const path of reached)
    for (const [, target] of readFileSync(path, 'utf8').matchAll(/['"](\.[./\w-]+)\.js['"]/g))
      reached.add(join(path, '..', `${target}.d.ts`));
  for (const name of readdirSync(folder, { recursive: true, encoding: 'utf8' })) {
    const path = join(folder, name);
    if (!reached.has(path) && lstatSync(path).isFile()) rmSync(path);
  }
}

/** @param {string} name @param {readonly string[]} args */
function runTool(name, ...args) {
  if (run(join(root, 'node_modules', '.bin', name), args) !== 0) stop(`${name} failed: see above.`);
}

/**
 * Repairs `npm install --global git+…` (npm 11.19, without --install-links).
 *
 * npm clones into a temporary folder and runs a second `npm install` there, to get the packages for our build. That
 * command inherits --global, so it replaces the empty folder of the installation with a link to the clone. npm would now
 * unpack the package through that link, delete the clone, and report success. We put the empty folder back.
 */
function replaceGlobalLink() {
  const prefix = process.env['npm_config_global_prefix'];
  const clone = realpathSync(root);
  if (prefix === undefined || !basename(clone).startsWith('git-clone')) return;
  const installed = join(prefix, 'lib', 'node_modules', 'succession');
  if (lstatSync(installed, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return;
  if (basename(readlinkSync(installed)) !== basename(clone)) return;
  rmSync(installed);
  mkdirSync(installed);
}
