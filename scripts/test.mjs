// The suites: set-up, then checks and tests. CONTRIBUTING.md says what each has, and vitest.config.ts has the tiers.

import process from 'node:process';
import { doubtAboutCommit, recordResult, treeState } from './tested-commit.mjs';
import { interruption, moduleTagOf, newResults, runVitest, testFiles } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { furtherChecks, lint, runChecks, types } from './static-checks.mjs';
import { summaryOf } from './test-summary.mjs';

const suites = {
  fast: {
    usage: 'npm test\nTypes, lint, the tests in src/, and one replacement on real servers.',
    checks: [lint],
    projects: ['main-job', 'unit'],
    leftOut: ['long', 'sweep'],
  },
  system: {
    usage: 'npm run test:system\nThe checks and tiers that `npm test` lacks, without the long tests.',
    checks: furtherChecks,
    projects: ['model', 'model-isolated', 'shell', 'servers', 'hosts', 'alone'],
    leftOut: ['long', 'sweep'],
  },
  all: {
    usage: `npm run test:all
All checks and all tests but the sweeps, each once.
Exit status: 0 all has passed on the present commit, 1 something has failed or has not run, 3 the files are not those of one commit.`,
    checks: [lint, ...furtherChecks],
    projects: [],
    leftOut: ['sweep'],
  },
};

const [name, ...options] = process.argv.slice(2);
if (name !== 'fast' && name !== 'system' && name !== 'all') throw new Error(`there is no suite ${name}`);
const { usage, checks, projects, leftOut } = suites[name];
if (options.length > 0) {
  process.stderr.write(`Usage: ${usage}\nFor single files: npx vitest run FILE...\n`);
  process.exit(options[0] === '--help' ? 0 : 2);
}
const isCi = !['', 'false', '0'].includes(process.env['CI'] ?? '');

const tree = name === 'all' ? treeState() : null;
if (tree !== null) {
  say(doubtAboutCommit(tree, tree) ?? `commit ${tree.commit}`);
  // They would choose other cases, or write the expected results.
  for (const key of Object.keys(process.env))
    if (/^SUCCESSION_(?:SWEEP|WRITE_.*|TEST_.*|.*SEEDS?)$/.test(key)) delete process.env[key];
}
await setUp(name === 'fast' ? 'test' : 'system');
say('types');
if ((await runChecks([types])).length > 0) {
  say('failed: types. No test has run');
  process.stdout.write('0 passed, 1 failed, 0 skipped\n');
  process.exit(1);
}

say(`the tests, and beside them: ${checks.map(([check]) => check).join(', ')}`);
const choice = projects.map((project) => `--project=${project}`);
const listed = testFiles(choice);
// Vitest would load each of the others, only to skip its tests.
const expected = listed.filter((file) => !leftOut.includes(moduleTagOf(file)));
const filter = ['--tags-filter', leftOut.map((tag) => `!${tag}`).join(' && ')];
const [failedChecks, run] = await Promise.all([
  runChecks(checks),
  runVitest([...choice, ...filter, ...expected], newResults(name), { timeOver: interruption() }),
]);
const doubt = tree && doubtAboutCommit(tree, treeState());
const { text, hasFailed } = summaryOf([run], {
  leftOut,
  mayLack: name !== 'all' && !isCi,
  expected,
  failedChecks,
  seconds: performance.now() / 1000,
  notes: [
    ...(listed.length === expected.length
      ? []
      : [
          `${listed.length - expected.length} whole files are left out for their tag: ${leftOut.join(' or ')}.`,
        ]),
    ...(tree === null ? [] : [doubt ?? `Commit: ${tree.commit}`]),
  ],
});
process.stdout.write(text);
process.exitCode ??= hasFailed ? 1 : doubt === null ? 0 : 3;
if (tree !== null && doubt === null) recordResult(tree.commit, { text, hasFailed: process.exitCode !== 0 });

/** @param {string} message */
function say(message) {
  process.stderr.write(`test: ${message} (${Math.round(performance.now() / 1000)} s)\n`);
}
