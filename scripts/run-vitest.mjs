// Starts Vitest, and returns what it has found.

import { execFileSync, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { endProcesses } from './end-processes.mjs';
import { stoppedStatus } from './test-reporter.mjs';
import { readResults } from './test-results.mjs';

/** @typedef {{ status: number | 'time-over', files: readonly import('./test-results.mjs').FileResult[] }} VitestRun */

const vitest = join(root, 'node_modules', '.bin', 'vitest');

/** The file with the results and the seconds of each test. Those of an earlier call are deleted. @param {string} name */
export function newResults(name) {
  const path = join(root, '.test-results', `${name}.jsonl`);
  mkdirSync(dirname(path), { recursive: true });
  rmSync(path, { force: true });
  return path;
}

/**
 * @param {readonly string[]} args
 * @param {string} results the file to which the reporter adds its lines
 * @param {import('node:child_process').SpawnOptions & { timeOver?: Promise<unknown>, limits?: import('./test-reporter.mjs').Limits }} options
 * @returns {Promise<VitestRun>}
 */
export async function runVitest(
  args,
  results,
  { timeOver, limits = {}, env = process.env, ...options } = {},
) {
  const id = randomUUID();
  const reporters = ['--reporter=default', `--reporter=${join(root, 'scripts', 'test-reporter.mjs')}`];
  const child = spawn(vitest, ['run', '--allowOnly=false', ...reporters, ...args], {
    cwd: root,
    stdio: ['ignore', 1, 2],
    ...options,
    env: {
      ...env,
      SUCCESSION_TEST_RESULTS: results,
      SUCCESSION_TEST_RUN: id,
      SUCCESSION_TEST_LIMITS: JSON.stringify({ ...limits, suitePid: process.pid }),
    },
  });
  await Promise.race([once(child, 'exit'), ...(timeOver === undefined ? [] : [timeOver])]);
  const exit = child.exitCode ?? child.signalCode;
  const status = exit === null || exit === stoppedStatus ? 'time-over' : (child.exitCode ?? 1);
  // With any other status, Vitest has not waited for its tests.
  if (exit !== 0 && exit !== 1) await endProcesses(`SUCCESSION_TEST_RUN=${id}`);
  return { status, files: readResults(results) };
}

/** From now on, Ctrl-C and SIGTERM only set the exit status and resolve this promise, so that a summary can follow. */
export async function interruption() {
  // The listeners stay: npm passes the signal of the terminal on, so it can arrive twice.
  process.exitCode = await new Promise((resolve) => {
    process.on('SIGINT', () => resolve(130)).on('SIGTERM', () => resolve(143));
  });
}

/** The test files that these arguments of Vitest choose. @param {readonly string[]} filters */
export function testFiles(filters = []) {
  const json = execFileSync(vitest, ['list', ...filters, '--filesOnly', '--json'], {
    cwd: root,
    encoding: 'utf8',
  });
  /** @type {{ file: string }[]} */
  const listed = JSON.parse(json);
  return listed.map(({ file }) => relative(root, file));
}

/** The tag that all tests of this file have, or ''. @param {string} file */
export function moduleTagOf(file) {
  return /^\/\/ @module-tag (\w+)$/m.exec(readFileSync(join(root, file), 'utf8'))?.[1] ?? '';
}

/** Prints a line of progress. @param {string} message */
export function sayWithTime(message) {
  process.stderr.write(`test: ${message} (${Math.round(performance.now() / 1000)} s)\n`);
}
