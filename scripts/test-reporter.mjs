// A reporter for Vitest that adds one line to a file whenever a test or a test file ends, so that a killed run keeps its results.
// Vitest's own JSON comes only at the end, and leaves out the time of hooks, in which tests start their servers.

import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import process from 'node:process';

/** @typedef {{ row: string, tries: number, failures: number, lostWrites: number }} Tally see test/support/withstand/campaign.ts */
/** @typedef {import('vitest/node').TestModule} TestModule */
/** @typedef {import('vitest/node').SerializedError} TestError */
/** @typedef {'passed' | 'failed' | 'skipped'} Status */
/** @typedef {{ name: string, status: Status, tags: readonly string[], seconds: number, error?: string, details?: string, tally?: Tally | undefined }} TestResult */
/** @typedef {{ name: string, tier: string, hasEnded: boolean, seconds: number, tests: readonly TestResult[] }} FileResult */

/** An error of an import or of a hook counts as a failed test. @param {readonly TestError[]} errors @returns {TestResult} */
function failureOutside(errors) {
  return { name: '(outside of its tests)', status: 'failed', tags: [], seconds: 0, ...errorOf(errors) };
}

/** Vitest makes an object of all that is thrown. @param {unknown} error @returns {error is TestError} */
function isTestError(error) {
  return typeof error === 'object' && error !== null;
}

// oxlint-disable-next-line import/no-default-export -- Vitest requires it
export default class ResultsReporter {
  isCancelled = false;

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    vitest.onCancel(() => void (this.isCancelled = true));
    // Vitest reports uncaught errors only at its end, which a run that is cut short does not reach.
    let known = 0;
    setInterval(() => {
      const errors = vitest.state.getUnhandledErrors().slice(known);
      known += errors.length;
      for (const error of errors.filter(isTestError))
        for (const file of vitest.state.getTestModules([String(error['VITEST_TEST_PATH'])]))
          append(file, { hasEnded: false, seconds: 0, tests: [failureOutside([error])] });
    }, 250).unref();
  }

  /** @param {import('vitest/node').TestCase} test */
  onTestCaseResult(test) {
    const result = resultOf(test);
    if (result.status !== 'skipped')
      append(test.module, { hasEnded: false, seconds: result.seconds, tests: [result] });
  }

  /** @param {import('vitest/node').TestSuite} group */
  onTestSuiteResult(group) {
    const errors = group.errors();
    if (errors.length > 0)
      append(group.module, { hasEnded: false, seconds: 0, tests: [failureOutside(errors)] });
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

/** @param {import('vitest/node').TestCase} test @returns {TestResult} */
function resultOf(test) {
  const result = test.result();
  const { duration = 0, flaky = false } = test.diagnostic() ?? {};
  // A test that passes only on a second try has failed.
  const status = result.state === 'pending' || flaky ? 'failed' : result.state;
  const note = result.state === 'skipped' ? result.note : undefined;
  const errors = note === undefined ? (result.errors ?? []) : [{ message: note }];
  const { fullName: name, tags } = test;
  return { name, status, tags, seconds: secondsOf(duration), tally: test.meta().tally, ...errorOf(errors) };
}

/** @param {TestModule} file @param {readonly TestError[]} uncaught */
function record(file, uncaught) {
  const tests = [...file.children.allTests()].map(resultOf);
  const errors = [...[file, ...file.children.allSuites()].flatMap((suite) => suite.errors()), ...uncaught];
  if (errors.length > 0) tests.push(failureOutside(errors));
  const { collectDuration, duration } = file.diagnostic();
  append(file, { hasEnded: true, seconds: secondsOf(collectDuration + duration), tests });
}

/** @param {TestModule} file @param {Pick<FileResult, 'hasEnded' | 'seconds' | 'tests'>} result */
function append({ relativeModuleId: name, project }, result) {
  /** @type {FileResult} */
  const line = { name, tier: project.name, ...result };
  appendFileSync(process.env['SUCCESSION_TEST_RESULTS'] ?? '', `\n${JSON.stringify(line)}`);
}

/** @param {number} ms */
function secondsOf(ms) {
  return Math.round(ms / 100) / 10;
}

/** One result for each file. One that has not ended has the tests that have. @param {string} path @returns {FileResult[]} */
export function readResults(path) {
  /** @type {Map<string, FileResult>} */
  const files = new Map();
  for (const line of (existsSync(path) ? readFileSync(path, 'utf8').split('\n') : []).flatMap(parsed)) {
    // Vitest can report a test after the end of its file, whose line has that test already.
    if (!line.hasEnded && files.get(line.name)?.hasEnded === true) continue;
    const { seconds = 0, tests = [] } = line.hasEnded ? {} : (files.get(line.name) ?? {});
    files.set(line.name, { ...line, seconds: seconds + line.seconds, tests: [...tests, ...line.tests] });
  }
  return [...files.values()];
}

/** A kill can cut a line. @param {string} line @returns {FileResult[]} */
function parsed(line) {
  try {
    return [JSON.parse(line)];
  } catch {
    return [];
  }
}

/** Vitest prints the details only at its end, which can be hours later. @param {readonly Partial<TestError>[]} errors */
function errorOf([first]) {
  if (first === undefined) return {};
  const { message = '', stack = message, diff } = first;
  const whole = typeof diff === 'string' ? `${stack}\n${diff}` : stack;
  // The output of a command has its error at the end.
  const details = whole.length > 20_000 ? `${whole.slice(0, 5000)}\n…\n${whole.slice(-15_000)}` : whole;
  return { error: message.trim().split('\n', 1).join('').slice(0, 200), details };
}
