// A reporter for Vitest that adds one line to a file whenever a test file ends, so that a killed run keeps its results.
// Vitest's own JSON comes only at the end, and leaves out the time of hooks, in which tests start their servers.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import process from 'node:process';

/** @typedef {{ row: string, tries: number, failures: number, lostWrites: number }} Tally see test/support/withstand/campaign.ts */
/** @typedef {import('vitest/node').TestModule} TestModule */
/** @typedef {import('vitest/node').SerializedError} TestError */
/** @typedef {'passed' | 'failed' | 'skipped'} Status */
/** @typedef {{ name: string, status: Status, isLong: boolean, error?: string, details?: string, tally?: Tally | undefined }} TestResult */
/** @typedef {{ name: string, commit: string, seconds: number, tests: readonly TestResult[] }} FileResult */

/** An error of an import or of a hook counts as a failed test with this name. */
const outside = '(outside of its tests)';

// oxlint-disable-next-line import/no-default-export -- Vitest requires it
export default class ResultsReporter {
  isCancelled = false;

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    vitest.onCancel(() => void (this.isCancelled = true));
  }

  /** @param {TestModule} file */
  onTestModuleEnd(file) {
    // After Ctrl-C, Vitest calls the remaining tests skipped.
    if (!this.isCancelled) record(file, []);
  }

  /** An error that no test has caught fails its file. @param {readonly TestModule[]} files @param {readonly TestError[]} errors */
  onTestRunEnd(files, errors) {
    for (const file of files) {
      const own = errors.filter((error) => error['VITEST_TEST_PATH'] === file.moduleId);
      if (own.length > 0) record(file, own);
    }
  }
}

/** @param {TestModule} file @param {readonly TestError[]} uncaught */
function record(file, uncaught) {
  /** @type {TestResult[]} */
  const tests = [...file.children.allTests()].map((test) => {
    const result = test.result();
    const status = result.state === 'pending' ? 'failed' : result.state;
    const note = result.state === 'skipped' ? result.note : undefined;
    const errors = note === undefined ? (result.errors ?? []) : [{ message: note }];
    const { tally } = test.meta();
    return { name: test.fullName, status, isLong: test.tags.includes('long'), tally, ...errorOf(errors) };
  });
  const errors = [...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()), ...uncaught];
  if (errors.length > 0) tests.push({ name: outside, status: 'failed', isLong: false, ...errorOf(errors) });
  if (tests.length === 0) return;
  const { collectDuration, duration } = file.diagnostic();
  /** @type {FileResult} */
  const result = {
    name: file.relativeModuleId,
    commit: process.env['SUCCESSION_TEST_COMMIT'] ?? '',
    seconds: Math.round((collectDuration + duration) / 100) / 10,
    tests,
  };
  appendFileSync(process.env['SUCCESSION_TEST_RESULTS'] ?? '', `\n${JSON.stringify(result)}`);
}

/** What the reporter has written, the oldest first, without a line that a kill has cut. @param {string} path @returns {FileResult[]} */
export function readResults(path) {
  return (existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []).flatMap((line) => {
    try {
      return [JSON.parse(line)];
    } catch {
      return [];
    }
  });
}

/** Vitest prints the details only at its end, which can be hours later. @param {readonly Partial<TestError>[]} errors */
function errorOf([first]) {
  if (first === undefined) return {};
  const { message = '', stack = message, diff } = first;
  const details = (typeof diff === 'string' ? `${stack}\n${diff}` : stack).slice(0, 20_000);
  return { error: message.trim().split('\n', 1).join('').slice(0, 200), details };
}
