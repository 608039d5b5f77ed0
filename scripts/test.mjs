// The suites: set-up, then checks and tests. CONTRIBUTING.md says what each has, and vitest.config.ts has the tiers.

import process from 'node:process';
import { interruption, moduleTagOf, newResults, runVitest, sayWithTime, testFiles } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { furtherChecks, lint, runChecks, types } from './static-checks.mjs';
import { testAll } from './test-all.mjs';
import { summaryOf } from './test-summary.mjs';

const suites = {
  fast: {
    usage: 'npm test\nTypes, lint, the tests in src/, and one replacement on real servers.',
    checks: [lint],
    projects: ['main-job', 'unit'],
  },
  system: {
    usage: 'npm run test:system\nThe checks and tiers that `npm test` lacks, without the long tests.',
    checks: furtherChecks,
    projects: ['model', 'model-isolated', 'shell', 'servers', 'hosts', 'alone'],
  },
};
const leftOut = ['long', 'sweep'];

const [suite, ...options] = process.argv.slice(2);
if (suite === 'all') await testAll(options);
else if (suite === 'fast' || suite === 'system') await runSuite(suite);
else throw new Error(`there is no suite ${suite}`);

/** @param {keyof typeof suites} name */
async function runSuite(name) {
  const { usage, checks, projects } = suites[name];
  if (options.length > 0) {
    process.stderr.write(`Usage: ${usage}\nFor single files: npx vitest run FILE...\n`);
    process.exit(options[0] === '--help' ? 0 : 2);
  }
  const isCi = !['', 'false', '0'].includes(process.env['CI'] ?? '');

  await setUp(name === 'fast' ? 'test' : 'system');
  sayWithTime('types');
  if ((await runChecks([types])).length > 0) {
    sayWithTime('failed: types. No test has run');
    process.stdout.write('0 passed, 1 failed, 0 skipped\n');
    process.exit(1);
  }

  sayWithTime(`the tests, and beside them: ${checks.map(([check]) => check).join(', ')}`);
  const choice = projects.map((project) => `--project=${project}`);
  const listed = testFiles(choice);
  // Vitest would load each of the others, only to skip its tests.
  const expected = listed.filter((file) => !leftOut.includes(moduleTagOf(file)));
  const filter = ['--tags-filter', leftOut.map((tag) => `!${tag}`).join(' && ')];
  const [failedChecks, run] = await Promise.all([
    runChecks(checks),
    runVitest([...choice, ...filter, ...expected], newResults(name), { timeOver: interruption() }),
  ]);
  const { text, hasFailed } = summaryOf([run], {
    leftOut,
    mayLack: !isCi,
    expected,
    failedChecks,
    seconds: performance.now() / 1000,
    notes:
      listed.length === expected.length
        ? []
        : [
            `${listed.length - expected.length} whole files are left out for their tag: ${leftOut.join(' or ')}.`,
          ],
  });
  process.stdout.write(text);
  process.exitCode ??= hasFailed ? 1 : 0;
}
