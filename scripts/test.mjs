// `npm test`, `npm run test:system` and `npm run test:withstand`: set-up, then checks and tests. `npx vitest run FILE` runs single files.

import { execFile } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { root } from './checkout.mjs';
import { run } from './jobs.mjs';
import { setUp } from './setup.mjs';
import { leftToAll, mainJob } from './suites.mjs';
import { patternWithout, summaryOf } from './test-summary.mjs';
import { campaignOf, campaignTable } from './withstand.mjs';

/** @typedef {readonly [name: string, command: readonly string[]]} Check */
/** Lint needs its output. @type {Check} */
const types = ['types', ['tsc', '-b']];
/** @type {readonly Check[]} */
const checks = [
  // First, because it is slow: ShellCheck analyses a library again for each file that uses it.
  ['shell', ['shellcheck', ...filesIn('src', '.sh')]],
  ['format', ['prettier', '--check', '--log-level', 'warn', '.']],
  ['lint', ['oxlint', '--deny-warnings']],
  ['unused code', ['knip', '--no-progress']],
  ['exported names', ['node', 'scripts/check-exports.mjs']],
];

const [suite = '', ...options] = process.argv.slice(2);
const all = options.length === 1 && options[0] === '--all';
if (suite === 'system' && (options.length === 0 || all)) await testSystem();
else if (suite === 'fast' && options.length === 0) await testFast();
else if (suite === 'withstand') await testWithstand();
else {
  const [command, content] =
    suite === 'system'
      ? [
          'npm run test:system [-- --all]',
          'further tests; --all adds the long ones that scripts/suites.mjs lists',
        ]
      : ['npm test', 'checks, unit tests and one replacement on real servers'];
  process.stderr.write(`Usage: ${command}\n${content}. For single files: npx vitest run FILE...\n`);
  process.exitCode = options[0] === '--help' ? 0 : 2;
}

async function testFast() {
  say('set-up');
  await setUp('test');
  const failed = [...(await runChecks([types])), ...(await runChecks(checks))];
  if (failed.length > 0) {
    say(`failed: ${failed.join(', ')}`);
    process.stdout.write(`0 passed, ${failed.length} failed, 0 skipped\n`);
    process.exitCode = 1;
  } else {
    say('unit tests, then one replacement on real ZooKeeper servers');
    runSuite([...testFilesIn('src'), mainJob], false);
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
  const ofNpm = join(root, 'node_modules', '.bin', program);
  const path = program === 'node' ? process.execPath : existsSync(ofNpm) ? ofNpm : program;
  return new Promise((resolve) => {
    execFile(path, args, { cwd: root, maxBuffer: Infinity }, (error, stdout, stderr) =>
      resolve({ isFailed: error !== null, output: stdout + stderr }),
    );
  });
}

async function testSystem() {
  say('set-up');
  await setUp('system');
  // `npm test` has run src/, but only a share of the cases of src/engine.
  const files = ['test', 'tools', ...(all ? ['src/engine'] : [])].flatMap(testFilesIn);
  if (all) process.env['SUCCESSION_ALL_CASES'] = '1';
  say('Spin, browser, DC/OS lab, real ZooKeeper servers, crashes');
  runSuite(
    files.filter((file) => file !== mainJob),
    all,
  );
}

async function testWithstand() {
  const { parts, propertyRounds, environment } = campaignOf(options);
  say('set-up');
  await setUp('system');
  Object.assign(process.env, environment);
  if (parts.length > 0) say(`campaign: ${parts.join(', ')}`);
  const campaign = parts.length === 0 ? [] : [runVitest(parts)];
  const withProperties = ['src', 'test', 'tools']
    .flatMap(testFilesIn)
    .filter((file) => !file.startsWith('test/withstand/'))
    .filter((file) => readFileSync(join(root, file), 'utf8').includes('fc.assert('));
  const properties = Array.from({ length: propertyRounds }, () => {
    process.env['SUCCESSION_PROPERTY_SEED'] = String(randomInt(2, 1e9));
    say(
      `${withProperties.length} files with property tests, SUCCESSION_PROPERTY_SEED=${process.env['SUCCESSION_PROPERTY_SEED']}`,
    );
    return runVitest(withProperties);
  });
  const runs = [...campaign, ...properties];
  process.stdout.write(campaignTable(runs.flatMap(({ files }) => files)));
  finish(runs, []);
}

/** @param {string} folder */
function testFilesIn(folder) {
  return filesIn(folder, '.test.ts');
}

/** @param {string} folder @param {string} ending */
function filesIn(folder, ending) {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith(ending))
    .map((file) => `${folder}/${file}`);
}

/** @param {readonly string[]} files @param {boolean} isComplete whether to run what is left to --all too */
function runSuite(files, isComplete) {
  const left = isComplete ? [] : leftToAll.filter(({ file }) => files.includes(file));
  const chosen = files.filter((file) => !left.some((row) => row.file === file && row.tests === undefined));
  const titles = left.flatMap(({ tests = [] }) => tests);
  finish([runVitest([...chosen, ...(titles.length === 0 ? [] : ['-t', patternWithout(titles)])])], left);
}

/** @param {readonly string[]} args @returns {import('./test-summary.mjs').VitestRun} */
function runVitest(args) {
  const folder = mkdtempSync(join(tmpdir(), 'succession-test-'));
  const report = join(folder, 'report.json');
  process.env['SUCCESSION_TEST_RESULTS'] = report;
  const reporters = ['--reporter=default', '--reporter=./scripts/test-reporter.mjs'];
  const status = run(join(root, 'node_modules', '.bin', 'vitest'), ['run', ...reporters, ...args], 1);
  const files = existsSync(report) ? JSON.parse(readFileSync(report, 'utf8')) : [];
  rmSync(folder, { recursive: true, force: true });
  return { status, files };
}

/** @param {Parameters<typeof summaryOf>} results */
function finish(...results) {
  const { text, hasFailed } = summaryOf(...results);
  say('finished');
  process.stdout.write(text);
  process.exitCode = hasFailed ? 1 : 0;
}

/** @param {string} text */
function say(text) {
  process.stderr.write(`test: ${text} (${Math.round(performance.now() / 1000)} s)\n`);
}
