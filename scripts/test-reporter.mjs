// A reporter for Vitest that adds one line to a file whenever a test or a test file ends, so that a killed run keeps its results.
// Vitest's own JSON and blob reports come only at the end, so `--merge-reports` would lack all that a killed run has found. The JSON
// also leaves out the time of hooks, in which tests start their servers.

import { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import process from 'node:process';
import { setImmediate as afterSignals } from 'node:timers/promises';
import { appendResult } from './test-results.mjs';
import { committedFiles, writeStamp } from './tested-commit.mjs';

/** @typedef {import('vitest/node').TestModule} TestModule */
/** @typedef {import('vitest/node').SerializedError} TestError */
/** @typedef {import('./test-results.mjs').TestResult} TestResult */

/**
 * @typedef {object} Limits
 * @property {number} [lastBeginMs] the time since 1970 after which no file begins: see test/support/last-begin.ts
 * @property {string} [stamp] Vitest stops when the {@link writeStamp} of the checkout is another one
 */

/** The exit status of a Vitest that this reporter has stopped. */
export const stoppedStatus = 75;

// oxlint-disable-next-line import/no-default-export -- Vitest requires it
export default class ResultsReporter {
  /** @type {Limits & { suitePid: number }} */
  #limits = JSON.parse(process.env['SUCCESSION_TEST_LIMITS'] ?? '');
  #watched = this.#limits.stamp === undefined ? [] : [...committedFiles().keys()];
  #isInterrupted = false;
  /** The files that have begun and not ended, by their paths. @type {Map<string, { file: TestModule, worker: ChildProcess | undefined }>} */
  #running = new Map();
  /** The process from which the last message came. @type {ChildProcess | undefined} */
  #sender;
  /** @type {TestModule[]} */
  #ended = [];
  /** The ids of the tests that have their line. @type {Set<string>} */
  #recorded = new Set();
  /** @type {(id: string) => ReturnType<import('vitest/node').Vitest['state']['getReportedEntityById']>} */
  #entityOf = () => undefined;
  /** The uncaught errors since the last call. @type {() => readonly unknown[]} */
  #newErrors = () => [];

  /** @param {import('vitest/node').Vitest} vitest */
  onInit(vitest) {
    process.env['SUCCESSION_TEST_LIMITS'] = JSON.stringify({ ...this.#limits, vitestPid: process.pid });
    const interrupt = () => void (this.#isInterrupted = true);
    process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
    this.#entityOf = (id) => vitest.state.getReportedEntityById(id);
    let known = 0;
    this.#newErrors = () => {
      const errors = vitest.state.getUnhandledErrors().slice(known);
      known += errors.length;
      return errors;
    };
    // Vitest reports the death of a worker only at its end, and without the file.
    subscribe('child_process', (message) => {
      const child = message instanceof Object && 'process' in message ? message.process : null;
      if (child instanceof ChildProcess) this.#watchWorker(child);
    });
    setInterval(() => void this.#look(), 250).unref();
  }

  /** @param {TestModule} file */
  onTestModuleQueued(file) {
    this.#running.set(file.moduleId, { file, worker: this.#sender });
  }

  /** @param {import('vitest/node').TestCase} test */
  async onTestCaseResult(test) {
    const result = resultOf(test);
    if (result.status === 'skipped' || this.#recorded.has(test.id)) return;
    this.#recorded.add(test.id);
    await this.#append(test.module, { hasEnded: false, seconds: result.seconds, tests: [result] });
  }

  /**
   * This event comes at each failure. The result itself can come much later: see test/support/prompt-failures.ts.
   *
   * @param {unknown} _
   * @param {readonly (readonly [id: string, event: string, data: unknown])[]} events
   */
  async onTaskUpdate(_, events) {
    for (const [id, event] of events) {
      const test = event === 'test-retried' ? this.#entityOf(id) : undefined;
      if (test?.type === 'test' && test.result().state === 'failed' && test.options.fails !== true)
        await this.onTestCaseResult(test);
    }
  }

  /** @param {import('vitest/node').TestSuite} group */
  async onTestSuiteResult(group) {
    if (group.errors().length > 0) await this.#fail(group.module, group.errors());
  }

  /** @param {TestModule} file */
  async onTestModuleEnd(file) {
    await this.#recordUncaught();
    const tests = [...file.children.allTests()].map(resultOf);
    const errors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
    if (errors.length > 0) tests.push(failureOutside(errors));
    const { collectDuration, duration } = file.diagnostic();
    await this.#append(file, { hasEnded: true, seconds: secondsOf(collectDuration + duration), tests });
    this.#running.delete(file.moduleId);
    this.#ended.push(file);
  }

  async onTestRunEnd() {
    await this.#recordUncaught();
  }

  async #look() {
    await this.#recordUncaught();
    const isOrphan = process.ppid !== this.#limits.suitePid;
    const isLate = Date.now() > (this.#limits.lastBeginMs ?? Infinity);
    if (isOrphan || (isLate && this.#running.size === 0)) process.exit(stoppedStatus);
  }

  /** @param {ChildProcess} child */
  #watchWorker(child) {
    const ownFiles = () =>
      [...this.#running.values()].flatMap(({ file, worker }) => (worker === child ? [file] : []));
    child.on('message', (message) => {
      this.#sender = child;
      if (message instanceof Object && 'isTooLate' in message)
        for (const file of ownFiles()) this.#running.delete(file.moduleId);
    });
    child.on('exit', (status, signal) => {
      const message = `its process has ended with ${signal ?? `status ${status}`}`;
      for (const file of ownFiles())
        void this.#fail(file, [{ message }]).then(() => this.#running.delete(file.moduleId));
    });
  }

  /** An error that no test has caught fails its file. Vitest reports it only at its end, which a killed run does not reach. */
  async #recordUncaught() {
    const failures = this.#newErrors()
      .filter(isTestError)
      // A worker has died or has not started. Its file has failed already, or has not begun.
      .filter((error) => !messageOf(error).startsWith('[vitest-pool]'))
      .flatMap((error) => this.#suspectsOf(error).map((file) => this.#fail(file, [error])));
    await Promise.all(failures);
  }

  /** Vitest does not know the file of a thrown string. @param {TestError} error */
  #suspectsOf(error) {
    const running = [...this.#running.values()].map(({ file }) => file);
    const own = [...running, ...this.#ended].find(({ moduleId }) => moduleId === error['VITEST_TEST_PATH']);
    if (own !== undefined) return [own];
    return running.length > 0 ? running : this.#ended.slice(-1);
  }

  /** @param {TestModule} file @param {readonly Partial<TestError>[]} errors */
  #fail(file, errors) {
    return this.#append(file, { hasEnded: false, seconds: 0, tests: [failureOutside(errors)] });
  }

  /** @param {TestModule} file @param {Omit<import('./test-results.mjs').FileResult, 'name' | 'tier'>} result */
  async #append({ relativeModuleId: name, project }, result) {
    // Ctrl-C also ends workers and servers. Node can tell us of that before it tells us of the signal.
    await afterSignals();
    if (this.#isInterrupted) return;
    const { stamp } = this.#limits;
    const isVerdict = result.hasEnded || result.tests.some(({ status }) => status === 'failed');
    if (isVerdict && stamp !== undefined && writeStamp(this.#watched) !== stamp) process.exit(stoppedStatus);
    appendResult(process.env['SUCCESSION_TEST_RESULTS'] ?? '', { name, tier: project.name, ...result });
  }
}

/** An error of an import or of a hook counts as a failed test. @param {readonly Partial<TestError>[]} errors @returns {TestResult} */
function failureOutside(errors) {
  return { name: '(outside of its tests)', status: 'failed', tags: [], seconds: 0, ...errorOf(errors) };
}

/** Vitest makes an object of all that is thrown. @param {unknown} error @returns {error is TestError} */
function isTestError(error) {
  return typeof error === 'object' && error !== null;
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

/** @param {number} ms */
function secondsOf(ms) {
  return Math.round(ms / 100) / 10;
}

/** Vitest prints the details only at its end, which can be hours later. @param {readonly Partial<TestError>[]} errors */
function errorOf([first]) {
  if (first === undefined) return {};
  const message = messageOf(first);
  const { stack = message, diff } = first;
  const whole = typeof diff === 'string' ? `${stack}\n${diff}` : stack;
  // The output of a command has its error at the end.
  const details = whole.length > 20_000 ? `${whole.slice(0, 5000)}\n…\n${whole.slice(-15_000)}` : whole;
  return { error: message.trim().split('\n', 1).join('').slice(0, 200), details };
}

/** A test can throw any value, and Vitest takes that as the message. @param {{ message?: unknown }} error */
function messageOf({ message = '' }) {
  return typeof message === 'string' ? message : JSON.stringify(message);
}
