// The end of the output of a suite. The failures come last, because a log of CI is read from its end.

/** @typedef {import('./test-results.mjs').FileResult} FileResult */
/** @typedef {import('./test-results.mjs').TestResult} TestResult */

/**
 * @typedef {object} Suite
 * @property {readonly string[]} leftOut the tags of the tests that it leaves to other suites
 * @property {boolean} mayLack whether another test may be skipped, because this machine lacks something
 * @property {number} seconds how long it took
 * @property {readonly string[]} [expected] the files that must have run to their end
 * @property {readonly string[]} [failedChecks]
 * @property {readonly string[]} [notes] lines before the failures
 */

const slowestShown = 10;

/** @param {readonly import('./run-vitest.mjs').VitestRun[]} runs @param {Suite} suite */
export function summaryOf(runs, { leftOut, mayLack, seconds, expected = [], failedChecks = [], notes = [] }) {
  const files = runs.flatMap((run) => run.files);
  /** @param {TestResult} test */
  const isLeftOut = ({ status, tags }) => status === 'skipped' && tags.some((tag) => leftOut.includes(tag));
  const left = testsIn(files, isLeftOut).length;
  const sweeps = testsIn(files, (test) => isLeftOut(test) && test.tags.includes('sweep')).length;
  const lacking = testsIn(files, (test) => test.status === 'skipped' && !isLeftOut(test));
  const ended = new Set(files.flatMap(({ name, hasEnded }) => (hasEnded ? [name] : [])));
  const missing = expected.filter((name) => !ended.has(name));
  const failures = [
    ...(mayLack ? [] : lacking.map((test) => `${test}: it did not run, and this suite allows no such skip`)),
    ...(missing.length === 0
      ? []
      : [`${missing.length} files have not run to their end, such as ${missing[0]}`]),
    ...testsIn(files, ({ status }) => status === 'failed'),
    ...runs.flatMap(failureOfVitest),
    ...failedChecks.map((check) => `the check of ${check}: see "--- ${check}" above`),
  ];
  const passed = testsIn(files, ({ status }) => status === 'passed').length;
  if (passed + failures.length === 0) failures.push('no test has run to its end');
  const text = [
    ...runs.flatMap(unprintedDetails),
    ...[...new Set(files.map(({ tier }) => tier))].flatMap((tier) => slowestOf(tier, files)),
    ...(left === sweeps ? [] : [`${left - sweeps} long tests are left to \`npm run test:all\`.`]),
    ...(sweeps === 0
      ? []
      : [`${sweeps} tests, and further cases of others, are left to \`npm run test:withstand\`.`]),
    ...notes,
    `Time: ${timeWords(seconds)}`,
    '',
    ...section('Skipped, for example because this machine lacks a program:', mayLack ? lacking : []),
    ...section('Failed:', failures),
    `${passed} passed, ${failures.length} failed, ${left + (mayLack ? lacking.length : 0)} skipped\n`,
  ].join('\n');
  return { text, hasFailed: failures.length > 0 };
}

/** Vitest prints the details of failures only at its end. @param {import('./run-vitest.mjs').VitestRun} run */
function unprintedDetails({ status, files }) {
  return (status === 'time-over' ? files : []).flatMap((file) =>
    file.tests
      .filter((test) => test.status === 'failed')
      .flatMap(({ name, details = '' }) => section(`${file.name} > ${name}`, details.split('\n'))),
  );
}

/** Vitest can fail outside of all files. @param {import('./run-vitest.mjs').VitestRun} run */
export function failureOfVitest({ status, files }) {
  if (status === 'time-over') return [];
  if (files.length === 0) return ['Vitest has run no test: see above'];
  const isExplained = testsIn(files, (test) => test.status === 'failed').length > 0;
  return status === 0 || isExplained ? [] : [`Vitest has ended with status ${status}: see above`];
}

/** One line for each chosen test. @param {readonly FileResult[]} files @param {(test: TestResult) => boolean} isChosen */
function testsIn(files, isChosen) {
  return files.flatMap((file) =>
    file.tests
      .filter(isChosen)
      .map(({ name, error }) => `${file.name} > ${name}${error === undefined ? '' : `: ${error}`}`),
  );
}

/** @param {string} tier @param {readonly FileResult[]} files */
function slowestOf(tier, files) {
  const own = files.filter((file) => file.tier === tier).sort((a, b) => b.seconds - a.seconds);
  const total = own.reduce((sum, { seconds }) => sum + seconds, 0);
  return section(
    `Tier ${tier}: its files add up to ${timeWords(total)}. The slowest:`,
    own.slice(0, slowestShown).map(({ seconds, name }) => `${seconds.toFixed(0).padStart(4)} s  ${name}`),
  );
}

/** @param {number} seconds */
function timeWords(seconds) {
  return `${Math.floor(seconds / 60)} min ${Math.floor(seconds % 60)} s`;
}

/** @param {string} title @param {readonly string[]} lines */
export function section(title, lines) {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`), ''];
}
