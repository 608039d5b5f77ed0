// `npm run test:mutants [-- PART...]`: breaks the guards of data, and counts how often the tests in src/ notice it.
// docs/internals/data-guards.md has the method.

import { cpSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decisions } from './decisions.js';
import { quotedMutants } from './quoted-mutants.js';
import { runQuoted } from './run-quoted.js';
import { runStryker } from './run-stryker.js';
import type { Tally } from './tally.js';

const root = join(import.meta.dirname, '../..');

interface Part {
  readonly name: string;
  /** In percent. */
  readonly floor: number;
  readonly run: (copy: string) => Tally | Promise<Tally>;
}

const parts: readonly Part[] = [
  ...decisions.map((one) => ({ ...one, run: (copy: string) => runStryker(copy, one) })),
  ...Object.entries(quotedMutants).map(([name, mutants]) => ({
    name,
    floor: 100,
    run: (copy: string) => runQuoted(copy, mutants),
  })),
];

const wanted = process.argv.slice(2);
if (wanted.some((word) => parts.every(({ name }) => name !== word))) {
  const names = parts.map(({ name }) => name).join(', ');
  process.stderr.write(`Usage: npm run test:mutants [-- PART...]\nParts: ${names}\n`);
  process.exit(wanted.includes('--help') ? 0 : 2);
}

const sum = { detected: 0, all: 0, failedParts: 0 };
for (const { name, floor, run } of parts.filter(
  (part) => wanted.length === 0 || wanted.includes(part.name),
)) {
  const { detected, survivors } = await inCopy(run);
  const all = detected + survivors.length;
  const hasPassed = 100 * detected >= floor * all && all > 0;
  const verdict = `${hasPassed ? '' : 'FAILED, '}floor ${floor} %`;
  process.stdout.write(`${name}: ${scoreWords(detected, all)}, ${verdict}\n`);
  for (const survivor of survivors) process.stdout.write(`  survived: ${survivor}\n`);
  if (!hasPassed) sum.failedParts += 1;
  sum.detected += detected;
  sum.all += all;
}
process.stdout.write(`Together: ${scoreWords(sum.detected, sum.all)}\n`);
// Vitest has set it to 1 for each test that has noticed a mutant.
process.exitCode = sum.failedParts > 0 ? 1 : 0;

function scoreWords(detected: number, all: number): string {
  return `${detected} of ${all} mutants detected (${((100 * detected) / all).toFixed(1)} %)`;
}

/** No mutant is ever written into the checkout, so Ctrl-C and `kill -9` can't leave one there. */
async function inCopy(run: Part['run']): Promise<Tally> {
  const copy = mkdtempSync(join(tmpdir(), 'succession-mutants-'));
  try {
    for (const path of ['src', 'test/support', 'test/fixtures', 'package.json'])
      cpSync(join(root, path), join(copy, path), {
        recursive: true,
        filter: (one) => !one.endsWith('tsconfig.json'),
      });
    symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
    return await run(copy);
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
}
