// The checks that read the code, and run none of it.

import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';

/** @typedef {readonly [name: string, command: readonly string[]]} Check */

const shellFiles = ['src', 'tools/kubernetes-lab'].flatMap((folder) =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.sh'))
    .map((file) => `${folder}/${file}`),
);

/** Lint and the search for unused code need its output. @type {Check} */
export const types = ['types', ['tsc', '-b']];
/** @type {Check} */
export const lint = ['lint', ['oxlint', '--deny-warnings']];
/** @type {readonly Check[]} */
export const furtherChecks = [
  // First, because it is slow: ShellCheck analyses a library again for each file that uses it.
  ['shell', ['shellcheck', ...shellFiles]],
  ['format', ['prettier', '--check', '--log-level', 'warn', '.']],
  ['unused code', ['knip', '--no-progress']],
  ['exported names', ['node', 'scripts/check-exports.mjs']],
];

/**
 * Runs two checks at a time, then prints their outputs in the order of the list. Returns the names of the failed ones.
 *
 * @param {readonly Check[]} list
 */
export async function runChecks(list) {
  /** @type {Map<string, { isFailed: boolean, output: string }>} */
  const ends = new Map();
  // Both workers take the next check from the same iterator.
  const waiting = list.values();
  const work = async () => {
    for (const [name, command] of waiting) ends.set(name, await runCheck(command));
  };
  await Promise.all([work(), work()]);
  return list.flatMap(([name]) => {
    const { isFailed = true, output = '' } = ends.get(name) ?? {};
    if (output !== '') process.stderr.write(`--- ${name}\n${output}`);
    return isFailed ? [name] : [];
  });
}

/** @param {readonly string[]} command @returns {Promise<{ isFailed: boolean, output: string }>} */
function runCheck([program = '', ...args]) {
  const ofNpm = join(root, 'node_modules', '.bin', program);
  const path = program === 'node' ? process.execPath : existsSync(ofNpm) ? ofNpm : program;
  return new Promise((resolve) => {
    execFile(path, args, { cwd: root, maxBuffer: Infinity }, (error, stdout, stderr) =>
      resolve({ isFailed: error !== null, output: stdout + stderr }),
    );
  });
}
