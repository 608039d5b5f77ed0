// Runs the programs of a set-up, and tells the user about them. Jobs run at the same time, with their progress in one line.

import { spawn, spawnSync } from 'node:child_process';
import process from 'node:process';
import { createInterface } from 'node:readline';
import { root } from './checkout.mjs';

/** @typedef {(progress: string) => void} Tell */
/**
 * `work` tells its progress, such as `7 of 12`. It resolves to null, or to the reason of its failure.
 *
 * @typedef {{ name: string, work: (tell: Tell) => Promise<string | null> }} Job
 */

/** In ms. A log gets a line only when the progress has changed. */
const repaintMs = 200;
const logMs = 5000;

/** Resolves to the reasons of the jobs that failed. @param {readonly Job[]} jobs */
export async function doJobs(jobs) {
  if (jobs.length === 0) return [];
  const { stderr } = process;
  const startedAt = performance.now();
  const progress = new Map(jobs.map(({ name }) => [name, '…']));
  const line = () => [...progress].map(([name, text]) => `${name} ${text}`).join(', ');
  const seconds = () => `${Math.round((performance.now() - startedAt) / 1000)} s`;
  let last = line();
  if (!stderr.isTTY) stderr.write(`setup: ${last}\n`);
  const paint = () => stderr.write(`\r\u001B[Ksetup: ${line()}, ${seconds()}`);
  const log = () => {
    if (line() !== last) stderr.write(`setup: ${line()}, ${seconds()}\n`);
    last = line();
  };
  const timer = setInterval(stderr.isTTY ? paint : log, stderr.isTTY ? repaintMs : logMs);
  const failures = await Promise.all(
    jobs.map(async ({ name, work }) => {
      const failure = await work((text) => progress.set(name, text));
      progress.set(name, failure === null ? 'installed' : 'not installed');
      return failure;
    }),
  );
  clearInterval(timer);
  stderr.write(`${stderr.isTTY ? '\r\u001B[K' : ''}setup: ${line()}, ${seconds()}\n`);
  return failures.filter((failure) => failure !== null);
}

/**
 * Runs a program in the folder `cwd`. Resolves to null, or to the end of its output if it fails.
 *
 * @param {readonly string[]} command
 * @param {string} cwd
 * @param {(line: string) => void} onLine
 * @returns {Promise<string | null>}
 */
export function execute([program = '', ...args], cwd, onLine = () => undefined) {
  return new Promise((resolve) => {
    const child = spawn(program, args, { cwd, stdio: ['ignore', 'pipe', 'pipe'] });
    /** @type {string[]} */
    const lines = [];
    for (const input of [child.stdout, child.stderr])
      createInterface({ input }).on('line', (line) => {
        lines.push(line);
        onLine(line);
      });
    child.once('error', (error) => resolve(error.message));
    child.once('close', (status) => resolve(status === 0 ? null : lines.slice(-20).join('\n')));
  });
}

/**
 * Runs a program in the checkout.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {1 | 2} output where its standard output goes; by default to standard error, so that ours stays clean
 * @returns {number} its exit status, 1 when it did not start or a signal ended it
 */
export function run(program, args, output = 2) {
  return spawnSync(program, args, { cwd: root, stdio: ['ignore', output, 2] }).status ?? 1;
}

/** @param {string} text */
export function say(text) {
  process.stderr.write(`setup: ${text}\n`);
}

/** @param {string} text @returns {never} */
export function stop(text) {
  say(text);
  process.exit(1);
}
