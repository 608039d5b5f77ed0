// What the calls of `npm run test:all` have found, here and on other machines.
//
// Each call has a log of its own in .test-results/all/, which only grows. Its first line has the digest of the inputs of each
// file that the call wants to run. A result counts while that digest is the present one. So to merge results is to copy logs.

import { randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { basename, join } from 'node:path';
import { root } from './checkout.mjs';
import { moduleTagOf } from './run-vitest.mjs';
import { allChecks } from './static-checks.mjs';
import { inputDigests } from './test-inputs.mjs';
import { failedTests, parsedResult, resultsByFile } from './test-results.mjs';
import { committedFiles } from './tested-commit.mjs';

/** @typedef {import('./test-results.mjs').FileResult} FileResult */
/** @typedef {{ kind: 'check' | 'file', name: string, tag: string, digest: string }} Item a static check, or a test file with its module tag */
/** @typedef {Item & { state: 'passed' | 'failed' | 'open', result: FileResult | undefined }} Standing */

const logs = join(root, '.test-results', 'all');

/** All that must pass on the present commit. The checkout must have no other changes. @returns {Item[]} */
export function itemsOfPass() {
  const { ofAllFiles, ofTestFiles } = inputDigests(committedFiles());
  /** @type {Item[]} */
  const checks = allChecks.map(([name]) => ({ kind: 'check', name, tag: '', digest: ofAllFiles }));
  /** @type {Item[]} */
  const files = [...ofTestFiles].map(([name, digest]) => ({
    kind: 'file',
    name,
    tag: moduleTagOf(name),
    digest,
  }));
  return [...checks, ...files.filter(({ tag }) => tag !== 'sweep')];
}

/** Returns the path of the new log. @param {readonly Item[]} items */
export function beginLog(items) {
  const inputs = Object.fromEntries(items.map(({ name, digest }) => [name, digest]));
  return writeLog(`${randomUUID()}.jsonl`, JSON.stringify({ inputs }));
}

/** Throws if a log is damaged. @param {readonly Item[]} items @returns {Standing[]} */
export function standingsOf(items) {
  const found = logsIn(logs).map(readLog);
  return items.map((item) => {
    const results = found.flatMap(({ inputs, files }) =>
      inputs[item.name] === item.digest ? (files.get(item.name) ?? []) : [],
    );
    const failed = results.find((result) => failedTests(result).length > 0);
    if (failed !== undefined) return { ...item, state: 'failed', result: failed };
    const passed = results.find(hasRunAll);
    if (passed !== undefined) return { ...item, state: 'passed', result: passed };
    return { ...item, state: 'open', result: results.find(({ hasEnded }) => hasEnded) };
  });
}

/** A test that this machine has skipped must still run, on this machine or on another one. @param {FileResult} result */
function hasRunAll({ hasEnded, tests }) {
  return hasEnded && tests.every(({ status, tags }) => status === 'passed' || tags.includes('sweep'));
}

/**
 * Copies the logs of another checkout. Throws if there is a damaged one, or none for these items.
 *
 * @param {string} folder
 * @param {readonly Item[]} items
 */
export function mergeLogs(folder, items) {
  const paths = logsIn(folder);
  if (paths.length === 0)
    throw new Error(`${folder} has no logs. Name a copy of the folder .test-results/all.`);
  if (!paths.map(readLog).some(({ inputs }) => items.some(({ name, digest }) => inputs[name] === digest)))
    throw new Error(`No result in ${folder} counts for this commit. Test the same commit in both checkouts.`);
  for (const path of paths) {
    // An earlier copy of a log must not replace a later one, which can have a failure more.
    const knownBytes = fs.statSync(join(logs, basename(path)), { throwIfNoEntry: false })?.size ?? 0;
    if (fs.statSync(path).size > knownBytes) writeLog(basename(path), fs.readFileSync(path, 'utf8'));
  }
}

/** @param {string} folder */
function logsIn(folder) {
  return (fs.existsSync(folder) ? fs.readdirSync(folder) : [])
    .filter((name) => name.endsWith('.jsonl'))
    .map((name) => join(folder, name));
}

/** A kill leaves the whole text or none of it. @param {string} name @param {string} text */
function writeLog(name, text) {
  const path = join(logs, name);
  fs.mkdirSync(logs, { recursive: true });
  fs.writeFileSync(`${path}.draft`, text);
  fs.renameSync(`${path}.draft`, path);
  return path;
}

/** @param {string} path */
function readLog(path) {
  const [first = '', ...lines] = fs.readFileSync(path, 'utf8').split('\n');
  const inputs = inputsIn(first);
  const parsed = lines.map(parsedResult);
  // A kill can cut only the last line. Any other line that can't be read could have been a failure.
  if (inputs === undefined || parsed.slice(0, -1).some((line) => line.length === 0))
    throw new Error(`${path} is damaged, or is no log of \`npm run test:all\`. Copy it again, or delete it.`);
  return { inputs, files: new Map(resultsByFile(parsed.flat()).map((file) => [file.name, file])) };
}

/** @param {string} line @returns {Record<string, string> | undefined} */
function inputsIn(line) {
  try {
    return JSON.parse(line).inputs;
  } catch {
    return undefined;
  }
}
