// A pass over all tests, which can take many calls of `npm run test:all`: what is left to run, and the summary.

import { section, slowestOf, testsIn } from './test-summary.mjs';

/** @typedef {import('./test-reporter.mjs').FileResult} FileResult */
/** @typedef {import('./test-reporter.mjs').TestResult} TestResult */

const notRunShown = 20;

/** @param {FileResult} result */
const hasFailed = ({ tests }) => tests.some(({ status }) => status === 'failed');

/**
 * The last result of a file, and its earlier ones on the same commit. A failure on another commit has had its fix.
 *
 * @param {readonly FileResult[]} results the oldest first
 * @param {string} file
 */
function triesOf(results, file) {
  const tries = results.filter(({ name }) => name === file);
  const last = tries.at(-1);
  return { last, earlier: tries.slice(0, -1).filter(({ commit }) => commit === last?.commit) };
}

/** @param {readonly string[]} files @param {readonly FileResult[]} results */
export function notStarted(files, results) {
  return files.filter((file) => triesOf(results, file).last === undefined);
}

/**
 * The failed files that have not failed twice on this commit. A whole file is repeated, because its tests share servers.
 *
 * @param {readonly string[]} files
 * @param {readonly FileResult[]} results
 * @param {string} commit
 */
export function worthAnotherTry(files, results, commit) {
  return files.filter((file) => {
    const { last, earlier } = triesOf(results, file);
    return last !== undefined && hasFailed(last) && (last.commit !== commit || !earlier.some(hasFailed));
  });
}

/**
 * `status` is 0 only when each test has passed at its first try, 1 after a failure, and otherwise 3.
 *
 * @param {readonly string[]} files
 * @param {readonly FileResult[]} results
 * @param {string} commit
 */
export function passSummaryOf(files, results, commit) {
  const tried = files.map((file) => triesOf(results, file));
  const lasts = tried.flatMap(({ last }) => last ?? []);
  const second = tried.flatMap(({ last, earlier }) => {
    /** @param {TestResult} test */
    const passesNow = ({ name }) => last?.tests.some((now) => now.name === name && now.status === 'passed');
    const isMended = last !== undefined && !hasFailed(last);
    return testsIn(
      earlier.filter(hasFailed).slice(-1),
      (test) => test.status === 'failed' && (isMended || passesNow(test) === true),
    );
  });
  const failed = testsIn(lasts, ({ status }) => status === 'failed');
  const skipped = testsIn(lasts, ({ status }) => status === 'skipped');
  const passed = tried.flatMap(({ last, earlier }) => {
    const failedOnce = earlier.flatMap(({ tests }) => tests).filter(({ status }) => status === 'failed');
    return testsIn(
      last === undefined ? [] : [last],
      ({ name, status }) => status === 'passed' && !failedOnce.some((test) => test.name === name),
    );
  });
  const left = notStarted(files, results);
  const older = lasts.filter((result) => result.commit !== commit).length;
  const more = left.length > notRunShown ? [`and ${left.length - notRunShown} more`] : [];
  const text = [
    ...slowestOf(lasts),
    ...section('Files that have not run. The same command continues:', [
      ...left.slice(0, notRunShown),
      ...more,
    ]),
    ...section(
      'Tests that have not run, because this machine lacks what they need, or a hook has failed:',
      skipped,
    ),
    ...section('Passed only on a second try. The first one said:', second),
    ...section('Failed:', failed),
    ...(older === 0
      ? []
      : [`${older} of ${lasts.length} results are from other commits. \`--restart\` begins a new pass.`]),
    `${passed.length} passed, ${failed.length} failed, ${second.length} passed only on a second try, ` +
      `not run: ${skipped.length} tests and ${left.length} of ${files.length} files\n`,
  ].join('\n');
  const status = failed.length + second.length > 0 ? 1 : left.length + skipped.length > 0 ? 3 : 0;
  return { text, status };
}
