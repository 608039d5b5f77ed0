// `npm run test:releases`: runs cells of the matrix one after the other, until all have run or the time is over.

import { randomInt } from 'node:crypto';
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import * as z from 'zod';
import { allCells, type Cell, cellsOf, longestWaitingFirst, nameOf } from './cells.js';
import { type Outcome, outcomeOf, resultLines } from './result.js';
import { ownProgram, runCell } from './run-cell.js';

const usage = `Usage: npm run test:releases [-- [OPTION...] [FILTER...]]
Runs jobs on real releases of ZooKeeper under load, and compares each member's data with the ledger of an outside client.
It begins with the cells that have waited longest in this checkout.
  FILTER           parts of a cell's name RELEASE/JOB/three|five/LEADER/calm|slow, such as 3.4.8,3.4.10/add/calm
  --minutes N      begin no cell after N minutes; default: 60
  --repeat N       run each cell N times; default: 1
  --seed N         seed of the first cell; each further cell takes the next number
  --program FILE   bin/succession of another build
Exit status: 0 all cells have passed, 1 one has failed, 2 wrong usage, 3 only the target for pauses was missed.`;

const optionsSchema = z.object({
  minutes: z.coerce.number().positive().default(60),
  repeat: z.coerce.number().int().positive().default(1),
  seed: z.coerce.number().int().default(randomInt(1e6)),
  program: z.string().refine(existsSync, 'no such file').default(ownProgram),
});
const folder = join(import.meta.dirname, '../../.test-results/releases');
const resultsFile = join(folder, 'results.jsonl');

const { cells, minutes, repeat, seed: firstSeed, program } = readArguments();
const interruption = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => interruption.abort());
mkdirSync(folder, { recursive: true });

const waiting = longestWaitingFirst(cells, history(), firstSeed);
const turns = Array.from({ length: repeat }, () => waiting).flat();
const outcomes: (Outcome | 'error')[] = [];
for (const [index, cell] of turns.entries()) {
  if (performance.now() > minutes * 60_000) break;
  const outcome = await takeTurn(cell, firstSeed + index);
  if (outcome === 'interrupted') break;
  outcomes.push(outcome);
}
const counts = [...new Set(outcomes)].map(
  (kind) => `${outcomes.filter((one) => one === kind).length} ${kind}`,
);
console.log(`Ran ${outcomes.length} of ${turns.length} cells: ${counts.join(', ') || 'no result'}.`);
if (outcomes.some((outcome) => outcome !== 'passed' && outcome !== 'paused')) process.exitCode = 1;
else if (interruption.signal.aborted) process.exitCode = 130;
else if (outcomes.length === 0) process.exitCode = 1;
else if (outcomes.includes('paused')) process.exitCode = 3;

async function takeTurn(cell: Cell, seed: number): Promise<Outcome | 'error' | 'interrupted'> {
  const name = nameOf(cell);
  const at = new Date().toISOString();
  const evidence = join(folder, `${at.replaceAll(/\D/g, '').slice(0, 14)}-${name.replaceAll('/', '-')}`);
  const turn = await runCell(cell, { path: program, seed, evidence, signal: interruption.signal }).then(
    (result) => ({ outcome: outcomeOf(cell, result), result, lines: resultLines(result) }),
    (error: unknown) => ({ outcome: 'error' as const, result: null, lines: [String(error)] }),
  );
  if (interruption.signal.aborted) return 'interrupted';
  const { outcome, result, lines } = turn;
  appendFileSync(resultsFile, `${JSON.stringify({ name, at, program, seed, outcome, result })}\n`);
  const more = outcome === 'passed' ? [] : [`files: ${evidence}`];
  console.log(`${outcome.padEnd(7)} ${name} --seed ${seed}: ${[...lines, ...more].join('\n        ')}`);
  return outcome;
}

/** The names of the cells that have run with this program, the oldest first. */
function history(): readonly string[] {
  const lines = existsSync(resultsFile) ? readFileSync(resultsFile, 'utf8').split('\n').slice(0, -1) : [];
  return lines
    .map((line) => z.object({ name: z.string(), program: z.string() }).parse(JSON.parse(line)))
    .filter((turn) => turn.program === program)
    .map(({ name }) => name);
}

function readArguments(): z.infer<typeof optionsSchema> & { readonly cells: readonly Cell[] } {
  const text = { type: 'string' } as const;
  try {
    const { values, positionals } = parseArgs({
      allowPositionals: true,
      options: { minutes: text, repeat: text, seed: text, program: text, help: { type: 'boolean' } },
    });
    if (values.help === true) {
      console.log(usage);
      process.exit(0);
    }
    const unknown = positionals.find((filter) => cellsOf(filter).length === 0);
    if (unknown !== undefined) throw new Error(`No cell fits ${unknown}.`);
    const options = optionsSchema.parse(values);
    const chosen = positionals.length === 0 ? allCells : [...new Set(positionals.flatMap(cellsOf))];
    return { ...options, program: resolve(options.program), cells: chosen };
  } catch (error) {
    console.error(`${error instanceof z.ZodError ? z.prettifyError(error) : String(error)}\n${usage}`);
    return process.exit(2);
  }
}
