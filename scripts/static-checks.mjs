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
  ['shell', ['shellcheck', ...shellFiles]],
  ['format', ['prettier', '--check', '--log-level', 'warn', '.']],
  ['unused code', ['knip', '--no-progress']],
  ['exported names', ['node', 'scripts/check-exports.mjs']],
];

/** Runs one after the other, and prints their outputs. Returns the names of the failed ones. @param {readonly Check[]} list */
export async function runChecks(list) {
  const failed = [];
  for (const [name, command] of list) {
    const { isFailed, output } = await runCheck(command);
    if (output !== '') process.stderr.write(`--- ${name}\n${output}`);
    if (isFailed) failed.push(name);
  }
  return failed;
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
