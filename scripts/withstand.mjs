// `npm run test:withstand`: one file after the other, each with a new seed, until the time is over.

import { randomInt } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { campaignTable } from './campaign-table.mjs';
import { root } from './checkout.mjs';
import { endingMs } from './end-processes.mjs';
import { interruption, newResults, runVitest, testFiles } from './run-vitest.mjs';
import { setUp } from './setup.mjs';
import { section, summaryOf } from './test-summary.mjs';
import { longestWaiting, readTurns, recordTurn } from './withstand-turns.mjs';

const usage = `Usage: npm run test:withstand [-- [--minutes N] PATH...]
Sweeps, faults, mutated inputs and property tests, with new seeds. Tests on real hosts need root.
It begins with the files that have waited longest in this checkout.
  --minutes N   end after N minutes, from 1 to 10000; default: 60
  PATH          only the files whose paths contain this text, such as faults/hosts or kubernetes
`;

const { minutes, paths } = optionsOf(process.argv.slice(2));
await setUp('system');
const files = testFiles(paths).filter(hasSweep);
for (const path of paths)
  if (!files.some((file) => file.includes(path)))
    refuse(`No file with sweeps or seeds has ${path} in its path.`);

const deadlineMs = minutes * 60_000 - endingMs;
const timeOver = Promise.race([
  sleep(Math.max(0, deadlineMs - performance.now()), null, { ref: false }),
  interruption(),
]);
const turnsFile = join(root, '.test-results', 'withstand-turns.txt');
const runs = [];
while (performance.now() < deadlineMs && process.exitCode === undefined) {
  const file = longestWaiting(files, readTurns(turnsFile));
  const seed = String(randomInt(2, 1e6));
  const command = `SUCCESSION_SWEEP=${seed} npx vitest run ${file}`;
  process.stderr.write(`test: ${command}\n`);
  const env = { ...process.env, SUCCESSION_SWEEP: seed };
  const run = await runVitest([file], newResults(`withstand/${seed}`), { env, timeOver });
  const hasEnded = run.status !== 'time-over';
  if (process.exitCode === undefined) recordTurn(turnsFile, { file, hasEnded, wasFirst: runs.length === 0 });
  runs.push({ ...run, file, command });
}

const ended = new Set(runs.flatMap(({ status, file }) => (status === 'time-over' ? [] : [file])));
const turns = readTurns(turnsFile);
const notes = [
  ...section(
    'Seeds:',
    runs.map((run) => `${run.command}${remarkOn(run)}`),
  ),
  `${ended.size} of ${files.length} files have run to their end. ${files.filter((file) => !turns.has(file)).length} have had no turn in this checkout yet.`,
  ...section(
    'These files were longer than a whole call. Name each one, with more --minutes:',
    files.filter((file) => turns.get(file)?.hasEnded === false),
  ),
];
const { text, hasFailed } = summaryOf(runs, {
  leftOut: [],
  mayLack: true,
  seconds: performance.now() / 1000,
  notes,
});
process.stdout.write(`\n${campaignTable(runs.flatMap((run) => run.files))}${text}`);
process.exitCode ??= hasFailed ? 1 : 0;

/** @param {import('./run-vitest.mjs').VitestRun} run */
function remarkOn({ status, files: results }) {
  if (results.some(({ tests }) => tests.some((test) => test.status === 'failed'))) return '  # FAILED';
  return status === 0 ? '' : status === 'time-over' ? '  # cut short' : '  # FAILED';
}

/** Whether a sweep gives the file other seeds or more cases. @param {string} file */
function hasSweep(file) {
  const signs = /\b(?:sweep|isSweep|sweepSeed)\b|\b(?:cases|seeds|runKilled|fc\.assert|fc\.sample)\(/;
  return (
    /\/withstand\/|servers\/conformance\//.test(file) || signs.test(readFileSync(join(root, file), 'utf8'))
  );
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
      options: { minutes: { type: 'string', default: '60' } },
      allowPositionals: true,
    });
    const given = Number(values.minutes);
    if (!(given >= 1 && given <= 10_000))
      throw new Error(`--minutes needs a number from 1 to 10000, not '${values.minutes}'.`);
    return { minutes: given, paths: positionals };
  } catch (error) {
    return refuse(error instanceof Error ? error.message : String(error));
  }
}

/** @param {string} message @returns {never} */
function refuse(message) {
  process.stderr.write(`${message}\n\n${usage}`);
  process.exit(2);
}
