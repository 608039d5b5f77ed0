// The end of the output of a suite: the slowest files, what did not run, and the counts.

/** @typedef {import('./test-reporter.mjs').FileResult} FileResult */
/** @typedef {{ status: number, files: readonly FileResult[] }} VitestRun its exit status and its results */

const slowestShown = 15;

/** The pattern for `vitest -t` that selects each test whose name contains none of these texts. @param {readonly string[]} titles */
export function patternWithout(titles) {
  return `^(?![^]*(?:${titles.map((title) => title.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|')}))`;
}

/**
 * @param {readonly VitestRun[]} runs
 * @param {readonly import('./suites.mjs').LeftToAll[]} left
 */
export function summaryOf(runs, left) {
  const files = runs.flatMap((run) => run.files);
  const unloaded = left.filter(({ tests }) => tests === undefined).map(({ file }) => file);
  const faults = faultsOfTable(files, left);
  const passed = files.flatMap((file) => file.tests).filter(({ status }) => status === 'passed').length;
  const failed = sum(runs.map(failuresOf)) + faults.length;
  const withSkips = files.filter((file) => skippedIn(file).length > 0);
  const skipped = sum(withSkips.map((file) => skippedIn(file).length)) + unloaded.length;
  const slowest = [...files].sort((a, b) => b.seconds - a.seconds).slice(0, slowestShown);
  const text = [
    ...section(
      'Slowest files:',
      slowest.map((file) => `${String(file.seconds).padStart(4)} s  ${file.name}`),
    ),
    ...section('Files left to `npm run test:system -- --all`. Each counts as one skip:', unloaded),
    ...section(
      'Skipped tests. They are left to --all, or this machine lacks what they need:',
      withSkips.flatMap((file) => [file.name, ...skippedIn(file).map(({ name }) => `  ${name}`)]),
    ),
    ...section('Correct scripts/suites.mjs:', faults),
    `${passed} passed, ${failed} failed, ${skipped} skipped\n`,
  ].join('\n');
  return { text, hasFailed: failed > 0 };
}

/** A file can fail outside of its tests, and Vitest can fail outside of all files. @param {VitestRun} run */
function failuresOf({ status, files }) {
  const counts = files.map((file) =>
    Math.max(file.tests.filter((test) => test.status === 'failed').length, file.status === 'failed' ? 1 : 0),
  );
  return Math.max(sum(counts), status !== 0 || files.length === 0 ? 1 : 0);
}

/**
 * Vitest selects by name in all files. So a text of the table must match in its own file, and in no other one.
 *
 * @param {readonly FileResult[]} files
 * @param {readonly import('./suites.mjs').LeftToAll[]} left
 */
function faultsOfTable(files, left) {
  if (files.length === 0) return [];
  return left.flatMap(({ file, tests = [] }) =>
    tests.flatMap((title) => {
      const matching = files.filter((one) => one.tests.some(({ name }) => name.includes(title)));
      const names = matching.map(({ name }) => name).join(', ');
      return names === file
        ? []
        : [`'${title}' must match in ${file} only, but matches in ${names || 'no file'}`];
    }),
  );
}

/** @param {FileResult} file */
function skippedIn(file) {
  return file.tests.filter(({ status }) => status !== 'passed' && status !== 'failed');
}

/** @param {string} title @param {readonly string[]} lines */
function section(title, lines) {
  return lines.length === 0 ? [] : [title, ...lines.map((line) => `  ${line}`), ''];
}

/** @param {readonly number[]} numbers */
function sum(numbers) {
  return numbers.reduce((total, one) => total + one, 0);
}
