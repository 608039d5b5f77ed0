// `npm run test:all`: every test, also the long ones, in as many calls as it takes.

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import process from 'node:process';
import { parseArgs } from 'node:util';
import { root } from './checkout.mjs';
import { recordVitest, testFiles } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { notStarted, passSummaryOf, worthAnotherTry } from './test-pass.mjs';
import { readResults } from './test-reporter.mjs';

const usage = `Usage: npm run test:all [-- OPTION... PATH...]
Runs every test, also the long ones. A further call continues with the files that have not passed.
  PATH          run the files whose paths contain this text, also if they have passed
  --minutes N   start no further file after N minutes; 0 only prints the summary
  --restart     forget the results of earlier calls
Exit status: 0 all has passed, 1 a test has failed, even if only at its first try, 3 tests have not run.
`;
const results = join(root, '.test-results', 'pass.jsonl');

const { minutes, restart, paths } = optionsOf(process.argv.slice(2));
await setUp('system');
const deadlineMs = Date.now() + minutes * 60_000;
const commit = treeState();
Object.assign(process.env, { SUCCESSION_TEST_DEADLINE: deadlineMs, SUCCESSION_TEST_COMMIT: commit });
if (restart) rmSync(results, { force: true });
mkdirSync(dirname(results), { recursive: true });

const files = testFiles();
const chosen = paths.length === 0 ? files : testFiles(paths);
if (chosen.length === 0) refuse(`No test file has ${paths.join(' or ')} in its path.\n`);
runFiles(paths.length === 0 ? notStarted(files, readResults(results)) : chosen);
// Twice, because a file that has failed on another commit has two tries on this one.
runFiles(worthAnotherTry(chosen, readResults(results), commit));
runFiles(worthAnotherTry(chosen, readResults(results), commit));
const { text, status } = passSummaryOf(files, readResults(results), commit);
process.stdout.write(text);
process.exitCode = status;

/** test/support/deadline-runner.ts leaves a late file without tests. @param {readonly string[]} list */
function runFiles(list) {
  if (list.length > 0 && Date.now() < deadlineMs) recordVitest(['--passWithNoTests', ...list], results);
}

/** @param {readonly string[]} args */
function git(...args) {
  return execFileSync('git', args, { cwd: root, encoding: 'utf8', maxBuffer: Infinity });
}

/** The commit, and a digest of the changes since then. */
function treeState() {
  const changes = git('diff', 'HEAD');
  const digest = createHash('sha256').update(changes).digest('hex').slice(0, 8);
  return git('rev-parse', '--short', 'HEAD').trim() + (changes === '' ? '' : `+${digest}`);
}

/** @param {readonly string[]} args */
function optionsOf(args) {
  if (args.includes('--help')) {
    process.stdout.write(usage);
    process.exit(0);
  }
  try {
    const { values, positionals } = parseArgs({
      args: [...args],
      options: { minutes: { type: 'string' }, restart: { type: 'boolean', default: false } },
      allowPositionals: true,
    });
    if (!/^\d+(?:\.\d+)?$/.test(values.minutes ?? '0')) throw new Error('--minutes needs a number');
    return { minutes: Number(values.minutes ?? Infinity), restart: values.restart, paths: positionals };
  } catch (error) {
    return refuse(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`);
  }
}

/** @param {string} message @returns {never} */
function refuse(message) {
  process.stderr.write(message);
  process.exit(2);
}
