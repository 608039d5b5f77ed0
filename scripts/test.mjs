// `npm test`, `npm run test:system` and `npm run test:withstand`: set-up, then checks and tests. `npx vitest run FILE` runs single files.

import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { run } from './jobs.mjs';
import { setUp } from './setup.mjs';
import { campaignOf, campaignTable } from './withstand.mjs';

/** @typedef {readonly [name: string, command: readonly string[]]} Check */
/** Lint needs its output. @type {Check} */
const types = ['types', ['tsc', '-b']];
/** @type {readonly Check[]} */
const checks = [
  ['format', ['prettier', '--check', '--log-level', 'warn', '.']],
  ['lint', ['oxlint', '--deny-warnings']],
  ['unused code', ['knip', '--no-progress']],
  ['exported names', ['node', 'scripts/check-exports.mjs']],
];
/** One complete replacement on real ZooKeeper servers. */
const mainJob = 'test/zookeeper-runs/replace.test.ts';
/** More than an hour together. */
const long =
  /^test\/(?:conformance\/servers\/all-scenarios|existing-ensembles\/upgrade|dcos-runs\/(?!replace)[a-z-]+|zookeeper-runs\/(?:kill-observers|secured-reconfigure|upgrade))\.test\.ts$/;

const [suite = '', ...options] = process.argv.slice(2);
const all = options.length === 1 && options[0] === '--all';
if (suite === 'system' && (options.length === 0 || all)) await testSystem();
else if (suite === 'fast' && options.length === 0) await testFast();
else if (suite === 'withstand') await testWithstand();
else {
  const [command, content] =
    suite === 'system'
      ? ['npm run test:system [-- --all]', 'all other tests, 25 minutes; --all adds every long scenario']
      : ['npm test', 'checks, unit tests and one replacement on real servers, 6 minutes'];
  process.stderr.write(`Usage: ${command}\n${content}. For single files: npx vitest run FILE...\n`);
  process.exitCode = options[0] === '--help' ? 0 : 2;
}

async function testFast() {
  say('set-up');
  await setUp('test');
  const failed = [...(await runChecks([types])), ...(await runChecks(checks))];
  if (failed.length > 0) {
    say(`failed: ${failed.join(', ')}`);
    process.stdout.write(`0 passed, ${failed.length} failed\n`);
    process.exitCode = 1;
  } else {
    say('unit tests, then one replacement on real ZooKeeper servers');
    runTests(['src/', mainJob]);
  }
}

/**
 * Runs two checks at a time, then prints their outputs in the order of the list. Returns the names of the failed ones.
 *
 * @param {readonly Check[]} list
 */
async function runChecks(list) {
  /** @type {Map<string, { isFailed: boolean, output: string }>} */
  const ends = new Map();
  // Both workers take the next check from the same iterator.
  const waiting = list.values();
  const work = async () => {
    for (const [name, command] of waiting) {
      say(name);
      ends.set(name, await runCheck(command));
    }
  };
  await Promise.all([work(), work()]);
  return list.flatMap(([name]) => {
    const { isFailed = true, output = '' } = ends.get(name) ?? {};
    if (output !== '') process.stderr.write(`--- ${name}\n${output}`);
    return isFailed ? [name] : [];
  });
}

/** @param {readonly string[]} command @returns {Promise<{ isFailed: boolean, output: string }>} */
function runCheck([program = '', ...args]) {
  const path = program === 'node' ? process.execPath : join(root, 'node_modules', '.bin', program);
  return new Promise((resolve) => {
    execFile(path, args, { cwd: root, maxBuffer: Infinity }, (error, stdout, stderr) =>
      resolve({ isFailed: error !== null, output: stdout + stderr }),
    );
  });
}

async function testSystem() {
  say('set-up');
  await setUp('system');
  // Its tests take a share of their cases in `npm test`.
  const folders = ['test', 'tools', ...(all ? ['src/engine'] : [])];
  const files = folders.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((file) => `${folder}/${file}`),
  );
  const chosen = files.filter(
    (file) => file.endsWith('.test.ts') && file !== mainJob && (all || !long.test(file)),
  );
  if (all) process.env['SUCCESSION_ALL_CASES'] = '1';
  say(`${chosen.length} files: Spin, browser, DC/OS lab, real ZooKeeper servers, crashes`);
  runTests(chosen);
}

async function testWithstand() {
  const { parts, environment } = campaignOf(options);
  say('set-up');
  await setUp('system');
  Object.assign(process.env, environment);
  say(`campaign: ${parts.join(', ')}`);
  runTests(parts, campaignTable);
}

/**
 * Runs these files and prints the last line.
 *
 * @param {readonly string[]} files
 * @param {(report: string) => string} summary what comes before that line, from the path of the report
 */
function runTests(files, summary = () => '') {
  const folder = mkdtempSync(join(tmpdir(), 'succession-test-'));
  const report = join(folder, 'report.json');
  const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
  const status = run(join(root, 'node_modules', '.bin', 'vitest'), ['run', ...reporters, ...files], 1);
  process.exitCode = status;
  process.stdout.write(`${summary(report)}${lastLine(report, status)}\n`);
  rmSync(folder, { recursive: true, force: true });
}

/** A file that did not load has no tests to count: it is one failure. @param {string} report @param {number} status */
function lastLine(report, status) {
  try {
    const { numPassedTests, numFailedTests, testResults } = JSON.parse(readFileSync(report, 'utf8'));
    const notLoaded = testResults.filter(
      (/** @type {{ status: string, assertionResults: unknown[] }} */ file) =>
        file.status === 'failed' && file.assertionResults.length === 0,
    );
    const failed = numFailedTests + notLoaded.length;
    return `${numPassedTests} passed, ${failed === 0 && status !== 0 ? 1 : failed} failed`;
  } catch {
    return '0 passed, 1 failed';
  }
}

/** @param {string} text */
function say(text) {
  process.stderr.write(`test: ${text} (${Math.round(performance.now() / 1000)} s)\n`);
}
