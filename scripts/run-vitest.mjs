// Starts Vitest, and returns what it has found.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { run } from './jobs.mjs';
import { readResults } from './test-reporter.mjs';

/** @typedef {{ status: number, files: readonly import('./test-reporter.mjs').FileResult[] }} VitestRun */

const vitest = join(root, 'node_modules', '.bin', 'vitest');

/** The arguments that leave out the long tests. */
export const withoutLong = ['--tags-filter', '!long'];

/** Adds the results to the file `results`. Returns the exit status. @param {readonly string[]} args @param {string} results */
export function recordVitest(args, results) {
  process.env['SUCCESSION_TEST_RESULTS'] = results;
  return run(vitest, ['run', '--reporter=default', '--reporter=./scripts/test-reporter.mjs', ...args], 1);
}

/** @param {readonly string[]} args @returns {VitestRun} */
export function runVitest(args) {
  const folder = mkdtempSync(join(tmpdir(), 'succession-test-'));
  const results = join(folder, 'results.jsonl');
  const status = recordVitest(args, results);
  const files = [...new Map(readResults(results).map((file) => [file.name, file])).values()];
  rmSync(folder, { recursive: true, force: true });
  return { status, files };
}

/** The test files whose paths contain one of these texts, or all. @param {readonly string[]} filters */
export function testFiles(filters = []) {
  const json = execFileSync(vitest, ['list', ...filters, '--filesOnly', '--json'], {
    cwd: root,
    encoding: 'utf8',
  });
  /** @type {{ file: string }[]} */
  const listed = JSON.parse(json);
  return listed.map(({ file }) => relative(root, file));
}
