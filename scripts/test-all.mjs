// `npm run test:all`: runs those checks and test files that have no result for the present commit, and judges all results.

import process from 'node:process';
import { setImmediate as afterSignals } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { becomeOnlyCall, endOwnProcesses } from './only-call.mjs';
import { interruption, runVitest, sayWithTime } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { allChecks, runCheck, types } from './static-checks.mjs';
import { partOf } from './test-part.mjs';
import { beginLog, itemsOfPass, mergeLogs, standingsOf } from './test-record.mjs';
import { appendResult } from './test-results.mjs';
import { failureOfVitest, section, summaryOf } from './test-summary.mjs';
import { committedFiles, whyNoCommit, writeStamp } from './tested-commit.mjs';

/** @typedef {import('./test-record.mjs').Item} Item */
/** @typedef {import('./test-record.mjs').Standing} Standing */
/** @typedef {{ log: string, lastBeginMs: number, stamp: string, hasChanged: () => boolean }} Call */

const usage = `Usage: npm run test:all [-- [--minutes N] [--shard I/N] [PATH...]]
       npm run test:all -- --merge FOLDER...
All checks and all tests but the sweeps, each once. A call continues where the earlier ones have ended.
  --minutes N   begin no file after N minutes
  --shard I/N   only part I of N; part 1 has the checks
  PATH          only the test files whose paths contain this text
  --merge       run nothing, but add the results of other checkouts: copies of their .test-results/all
Exit status:
  0  everything has passed
  1  something has failed, in this call or in an earlier one
  2  the call was refused
  3  incomplete: nothing has failed, but not all that you asked for has run
  4  the shard or the paths have passed, but the other files have not all run
`;
const exitStatus = { passed: 0, failed: 1, refused: 2, incomplete: 3, partPassed: 4 };

/** @param {readonly string[]} args */
export async function testAll(args) {
  if (args.includes('--help')) return void process.stdout.write(usage);
  try {
    const status = await runAndJudge(optionsOf(args));
    process.exitCode ??= status;
  } catch (error) {
    process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = exitStatus.refused;
  }
}

/** @param {ReturnType<typeof optionsOf>} options */
async function runAndJudge({ minutes, shard, paths, merged, again }) {
  refuseUncommitted();
  await becomeOnlyCall();
  // They would choose other cases, or write the expected results.
  for (const key of Object.keys(process.env))
    if (/^SUCCESSION_(?:SWEEP|WRITE_.*|TEST_.*|.*SEEDS?)$/.test(key)) delete process.env[key];
  if (merged.length === 0) await setUp('system');
  // Again, because the set-up can take minutes, and npm can write its lock file.
  refuseUncommitted();
  const tracked = [...committedFiles().keys()];
  const stamp = writeStamp(tracked);
  const hasChanged = () => writeStamp(tracked) !== stamp;
  const items = itemsOfPass();
  for (const path of paths)
    if (!items.some(({ kind, name }) => kind === 'file' && name.includes(path)))
      throw new Error(`No test file of \`npm run test:all\` has ${path} in its path.`);
  const part = partOf(items, paths, shard);

  for (const folder of merged) mergeLogs(folder, items);
  const open = merged.length > 0 ? [] : standingsOf(part).filter(({ state }) => state === 'open');
  const lastBeginMs = performance.timeOrigin + minutes * 60_000;
  if (open.length > 0) sayWithTime(`${open.length} of ${part.length} checks and files have no result yet`);
  const failures =
    open.length === 0 ? [] : await runItems(open, { log: beginLog(open), lastBeginMs, stamp, hasChanged });

  const standings = standingsOf(items);
  const doubt = hasChanged()
    ? 'A file of the checkout has changed, so no later result was kept.'
    : whyNoCommit();
  const { status, sentence } = verdictOf(standings, part, failures, doubt, again);
  process.stdout.write(`${reportOf(standings, failures)}${sentence}\n`);
  return status;
}

function refuseUncommitted() {
  const noCommit = whyNoCommit();
  if (noCommit !== null)
    throw new Error(
      `${noCommit} \`npm run test:all\` tests a commit. For other files: npx vitest run FILE...`,
    );
}

/** Returns the failures of Vitest itself. @param {readonly Item[]} open @param {Call} call */
async function runItems(open, call) {
  const timeOver = interruption().then(endOwnProcesses);
  const checks = allChecks.filter(([check]) => open.some(({ name }) => name === check));
  // Also if the types have passed before: other checks need the output, which this checkout can lack.
  if (checks.length > 0 && !(await recordChecks([types], call))) return [];

  const files = open.filter(({ kind }) => kind === 'file').map(({ name }) => name);
  const limits = {
    stamp: call.stamp,
    ...(Number.isFinite(call.lastBeginMs) && { lastBeginMs: call.lastBeginMs }),
  };
  const env = { ...process.env, SUCCESSION_TEST_LONG: '1' };
  const [run] = await Promise.all([
    files.length > 0 && mayBegin(call)
      ? runVitest(['--tags-filter', '!sweep', ...files], call.log, { timeOver, limits, env })
      : null,
    recordChecks(
      checks.filter((check) => check !== types),
      call,
    ),
  ]);
  await endOwnProcesses();
  return run === null || isInterrupted() ? [] : failureOfVitest(run);
}

/** Returns whether all have passed. @param {readonly import('./static-checks.mjs').Check[]} checks @param {Call} call */
async function recordChecks(checks, call) {
  let havePassed = true;
  for (const check of checks) {
    if (!mayBegin(call)) return false;
    const [name, [program = '']] = check;
    const startMs = performance.now();
    const { isFailed, output } = await runCheck(check);
    await afterSignals();
    if (isInterrupted() || call.hasChanged()) return false;
    const seconds = Math.round((performance.now() - startMs) / 1000);
    /** @type {import('./test-results.mjs').TestResult} */
    const test = {
      name: program,
      status: isFailed ? 'failed' : 'passed',
      tags: [],
      seconds,
      details: output.slice(0, 20_000),
    };
    appendResult(call.log, { name, tier: 'checks', hasEnded: true, seconds, tests: [test] });
    havePassed &&= !isFailed;
  }
  return havePassed;
}

/** @param {Call} call */
function mayBegin({ lastBeginMs }) {
  return !isInterrupted() && Date.now() <= lastBeginMs;
}

/** See {@link interruption}. */
function isInterrupted() {
  return process.exitCode !== undefined;
}

/** @param {readonly Standing[]} standings @param {readonly string[]} failures those of Vitest itself */
function reportOf(standings, failures) {
  const files = standings.flatMap(({ result }) => result ?? []);
  const suite = { leftOut: ['sweep'], mayLack: true, seconds: performance.now() / 1000 };
  // Like a run that was cut short, the summary has the details of failures, which another call can have found.
  const summary = files.length === 0 ? '' : summaryOf([{ status: 'time-over', files }], suite).text;
  return summary + section('Failed in this call:', failures).join('\n');
}

/**
 * @param {readonly Standing[]} standings
 * @param {readonly Item[]} part
 * @param {readonly string[]} failures those of Vitest itself
 * @param {string | null} doubt why the checkout is no longer that of the commit
 * @param {string} again the command that continues this part
 */
function verdictOf(standings, part, failures, doubt, again) {
  const failed = standings.filter(({ state }) => state === 'failed');
  const open = standings.filter(({ state }) => state === 'open');
  const passed = standings.length - failed.length - open.length;
  const counts = `Of ${standings.length} checks and test files, ${passed} have passed, ${failed.length} have failed, and ${open.length} are open.`;
  const wanted = open.filter(({ name }) => part.some((item) => item.name === name));
  const next = wanted.find(({ result }) => result === undefined) ?? wanted[0];
  if (failed.length + failures.length > 0)
    return { status: exitStatus.failed, sentence: `FAILED. ${counts}` };
  if (doubt !== null) return { status: exitStatus.incomplete, sentence: `INCOMPLETE. ${counts} ${doubt}` };
  if (next !== undefined) {
    const advice =
      next.result === undefined
        ? `. To continue: ${again}`
        : ', which has skipped a test. Add what that test lacks, or merge the results of a machine that has it.';
    return {
      status: exitStatus.incomplete,
      sentence: `INCOMPLETE. ${counts} One of them is ${next.name}${advice}`,
    };
  }
  return open.length > 0
    ? { status: exitStatus.partPassed, sentence: `ONLY THIS PART HAS PASSED. ${counts}` }
    : { status: exitStatus.passed, sentence: `PASSED. ${counts}` };
}

/** @param {readonly string[]} args */
function optionsOf(args) {
  try {
    // Without `--`, npm keeps an option for itself. The call would then run for hours, or take the value for a path.
    const taken = ['minutes', 'shard', 'merge'].find((name) => `npm_config_${name}` in process.env);
    if (taken !== undefined)
      throw new Error(`npm has taken --${taken} for itself. Type -- before the options.`);
    const { values, positionals } = parseArgs({
      args: [...args],
      options: {
        minutes: { type: 'string' },
        shard: { type: 'string' },
        merge: { type: 'boolean', default: false },
      },
      allowPositionals: true,
    });
    const minutes = Number(values.minutes ?? Infinity);
    if (!(minutes > 0)) throw new Error(`--minutes needs a number above 0, not '${values.minutes}'.`);
    const [index = 0, count = 0] =
      /^(\d+)\/(\d+)$/
        .exec(values.shard ?? '1/1')
        ?.slice(1)
        .map(Number) ?? [];
    if (index < 1 || index > count)
      throw new Error(`--shard needs I/N with I from 1 to N, not '${values.shard}'.`);
    if (values.merge && (positionals.length === 0 || (values.minutes ?? values.shard) !== undefined))
      throw new Error('--merge needs folders, and no other option.');
    const [paths, merged] = values.merge ? [[], positionals] : [positionals, []];
    const again = ['npm run test:all', ...(values.merge || args.length === 0 ? [] : ['--', ...args])].join(
      ' ',
    );
    return { minutes, shard: { index, count }, paths, merged, again };
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : String(error)}\n\n${usage}`, {
      cause: error,
    });
  }
}
