// The end of the output of a suite. The failures come last, because a log of CI is read from its end.

/** @typedef {import('./test-reporter.mjs').FileResult} FileResult */
/** @typedef {import('./test-reporter.mjs').TestResult} TestResult */

const slowestShown = 15;

/**
 * A test that is skipped, and not because it is long, lacks something on this machine.
 *
 * @param {readonly import('./run-vitest.mjs').VitestRun[]} runs
 * @param {{ hasLong: boolean, mayLack: boolean }} suite whether it has the long tests, and whether a test may be skipped
 */
export function summaryOf(runs, { hasLong, mayLack }) {
  const files = runs.flatMap((run) => run.files);
  /** @param {TestResult} test */
  const isLeftOut = ({ status, isLong }) => status === 'skipped' && isLong && !hasLong;
  const long = testsIn(files, isLeftOut).length;
  const lacking = testsIn(files, (test) => test.status === 'skipped' && !isLeftOut(test));
  const failures = [
    ...testsIn(files, ({ status }) => status === 'failed'),
    ...runs.flatMap(failureOfVitest),
    ...(mayLack ? [] : lacking.map((test) => `${test}: it did not run, and CI allows no such skip`)),
  ];
  const passed = testsIn(files, ({ status }) => status === 'passed').length;
  const text = [
    ...slowestOf(files),
    ...(long === 0 ? [] : [`${long} long tests are left to \`npm run test:all\`.`, '']),
    ...section('Left out, because this machine lacks what they need:', mayLack ? lacking : []),
    ...section('Failed:', failures),
    `${passed} passed, ${failures.length} failed, ${long + (mayLack ? lacking.length : 0)} skipped\n`,
  ].join('\n');
  return { text, hasFailed: failures.length > 0 };
}

/** Vitest can fail outside of all files. @param {import('./run-vitest.mjs').VitestRun} run */
function failureOfVitest({ status, files }) {
  if (files.length === 0) return ['Vitest has run no test: see above'];
  const isExplained = testsIn(files, (test) => test.status === 'failed').length > 0;
  return status === 0 || isExplained ? [] : [`Vitest has ended with status ${status}: see above`];
}

/** One line for each chosen test. @param {readonly FileResult[]} files @param {(test: TestResult) => boolean} isChosen */
export function testsIn(files, isChosen) {
  return files.flatMap((file) =>
    file.tests
      .filter(isChosen)
      .map(({ name, error }) => `${file.name} > ${name}${error === undefined ? '' : `: ${error}`}`),
  );
}

/** @param {readonly FileResult[]} files */
export function slowestOf(files) {
  const slowest = [...files].sort((a, b) => b.seconds - a.seconds).slice(0, slowestShown);
  return section(
    'Slowest files:',
    slowest.map(({ seconds, name }) => `${seconds.toFixed(0).padStart(4)} s  ${name}`),
  );
}

/** @param {string} title @param {readonly string[]} lines */
export function section(title, lines) {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`), ''];
}
