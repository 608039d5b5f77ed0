// Installs the npm packages that a checkout lacks.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './checkout.mjs';
import { execute } from './jobs.mjs';

/** @typedef {'build' | 'all'} Choice the packages that a build needs, or all of package-lock.json */

/** The bundler, and the packages in its bundles. `npm start` installs no others: it is the first that a user sees. */
export const buildPackages = [
  '@hono/node-server',
  'agent-base',
  'b4a',
  'commander',
  'debug',
  'entities',
  'esbuild',
  'events-universal',
  'fast-fifo',
  'get-east-asian-width',
  'hono',
  'http-proxy-agent',
  'https-proxy-agent',
  'linkify-it',
  'markdown-it',
  'mdurl',
  'ms',
  'preact',
  'punycode.js',
  'snappyjs',
  'streamx',
  'tar-stream',
  'text-decoder',
  'uc.micro',
  'yaml',
  'zod',
].map((name) => `node_modules/${name}`);

const options = [
  // Not in .npmrc: there it would also turn off our own `prepare`. esbuild works without its script.
  '--ignore-scripts',
  // When npm starts us, we inherit its settings, such as those of `npm install --global` or `npm pack --dry-run`.
  '--no-global',
  '--location=project',
  '--no-dry-run',
  '--no-package-lock-only',
  '--package-lock',
  '--include=optional',
];

/** The folders that are not in node_modules, or have another version than in package-lock.json. @param {Choice} choice */
export function missingNpmPackages(choice) {
  const present = installedPackages();
  return Object.entries(lockedPackages())
    .filter(([path]) => (choice === 'build' ? buildPackages.includes(path) : path !== ''))
    .filter(([path, { version, optional }]) =>
      path in present ? present[path].version !== version : optional !== true,
    )
    .map(([path]) => path);
}

/** One job, or none if nothing is missing. @param {Choice} choice @returns {import('./jobs.mjs').Job[]} */
export function npmJobs(choice) {
  const missing = missingNpmPackages(choice);
  if (missing.length === 0) return [];
  const locked = lockedPackages();
  const versions = buildPackages.map(
    (path) => `${path.slice('node_modules/'.length)}@${locked[path].version}`,
  );
  const command =
    choice === 'build' && Object.keys(installedPackages()).length === 0
      ? // Where more packages are installed, this command would delete them.
        ['npm', 'install', '--no-save', '--save-prod', '--omit=dev', ...versions]
      : ['npm', 'ci', '--include=dev'];
  const count = () => missing.filter((path) => existsSync(join(root, path, 'package.json'))).length;
  /** @type {import('./jobs.mjs').Job['work']} */
  const work = async (tell) => {
    const timer = setInterval(() => tell(`${count()} of ${missing.length}`), 200);
    // A registry that lacks the packages of other platforms leaves them out of the lock file, and `npm ci` then refuses it.
    const failure =
      (await execute([...command, ...options], root)) &&
      (await execute(['npm', 'install', '--no-save', '--include=dev', ...options], root));
    clearInterval(timer);
    return failure;
  };
  return [{ name: 'npm packages', work }];
}

function lockedPackages() {
  return JSON.parse(readFileSync(join(root, 'package-lock.json'), 'utf8')).packages;
}

function installedPackages() {
  const path = join(root, 'node_modules', '.package-lock.json');
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')).packages : {};
}
