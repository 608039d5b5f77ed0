// The files in .test-results/: one line of JSON whenever a test or a test file has ended.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** @typedef {{ row: string, tries: number, failures: number, lostWrites: number }} Tally see test/support/withstand/campaign.ts */
/** @typedef {'passed' | 'failed' | 'skipped'} Status */
/** @typedef {{ name: string, status: Status, tags: readonly string[], seconds: number, error?: string, details?: string, tally?: Tally | undefined }} TestResult */
/** @typedef {{ name: string, tier: string, hasEnded: boolean, seconds: number, tests: readonly TestResult[] }} FileResult */

/** @param {string} path @param {FileResult} line */
export function appendResult(path, line) {
  appendFileSync(path, `\n${JSON.stringify(line)}`);
}

/** @param {string} path */
export function readResults(path) {
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split('\n') : [];
  return resultsByFile(lines.flatMap(parsedResult));
}

/** One result for each file. One that has not ended has the tests that have. @param {readonly FileResult[]} lines */
export function resultsByFile(lines) {
  /** @type {Map<string, FileResult>} */
  const files = new Map();
  for (const line of lines) {
    const earlier = files.get(line.name);
    files.set(line.name, earlier === undefined ? line : joined(earlier, line));
  }
  return [...files.values()];
}

/** @param {FileResult} earlier @param {FileResult} later @returns {FileResult} */
function joined(earlier, later) {
  if (!earlier.hasEnded && !later.hasEnded)
    return { ...later, seconds: earlier.seconds + later.seconds, tests: [...earlier.tests, ...later.tests] };
  // The line of a file's end has all its tests. It lacks uncaught errors, which can come before or after it.
  const [whole, other] = later.hasEnded ? [later, earlier] : [earlier, later];
  const further = failedTests(other).filter(
    (test) => !failedTests(whole).some(({ name, error }) => name === test.name && error === test.error),
  );
  return { ...whole, tests: [...whole.tests, ...further] };
}

/** @param {FileResult} file */
export function failedTests({ tests }) {
  return tests.filter(({ status }) => status === 'failed');
}

/** Nothing for another line, such as one that a kill has cut. @param {string} line @returns {FileResult[]} */
export function parsedResult(line) {
  try {
    const result = JSON.parse(line);
    return Array.isArray(result.tests) ? [result] : [];
  } catch {
    return [];
  }
}
