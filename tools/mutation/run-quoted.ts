// Tries mutants that replace a quoted piece of a file, each with the test file that must notice it.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVitest } from 'vitest/node';
import type { QuotedMutant } from './quoted-mutants.js';
import type { Tally } from './tally.js';

/** `copy`: a copy of the checkout. Throws if a quote does not occur exactly once, or if a test fails without a mutant. */
export async function runQuoted(copy: string, mutants: readonly QuotedMutant[]): Promise<Tally> {
  const changes = mutants.map((mutant) => {
    const path = join(copy, 'src', mutant.file);
    const original = readFileSync(path, 'utf8');
    const pieces = original.split(mutant.find);
    if (pieces.length !== 2)
      throw new Error(
        `src/${mutant.file} has this text ${pieces.length - 1} times, so correct quoted-mutants.ts: ${mutant.find}`,
      );
    return { ...mutant, path, original, mutated: pieces.join(mutant.replace) };
  });
  // One instance for all mutants translates each module only once.
  const vitest = await createVitest(
    'test',
    {
      root: copy,
      config: false,
      watch: false,
      bail: 1,
      maxWorkers: 1,
      testTimeout: 600_000,
      setupFiles: ['src/platforms/registry.ts'],
      reporters: [{}],
    },
    { cacheDir: '.cache' },
  );
  const failureOf = async (test: string): Promise<string | undefined> => {
    const path = join(copy, 'src', test);
    await vitest.runTestSpecifications([vitest.getRootProject().createSpecification(path)]);
    const [module] = vitest.state.getTestModules([path]);
    const [failed] = module?.children.allTests('failed') ?? [];
    // A file that can't be loaded has noticed nothing.
    if (failed === undefined && module?.state() !== 'passed')
      throw new Error(`src/${test} has not run: ${module?.errors()[0]?.message}`);
    return failed?.fullName;
  };
  const write = (path: string, text: string): void => {
    writeFileSync(path, text);
    vitest.invalidateFile(path);
  };
  try {
    for (const test of new Set(mutants.map((mutant) => mutant.test))) {
      const failure = await failureOf(test);
      if (failure !== undefined) throw new Error(`src/${test} fails without a mutant: ${failure}`);
    }
    const survivors: string[] = [];
    for (const { file, find, replace, test, path, original, mutated } of changes) {
      write(path, mutated);
      if ((await failureOf(test)) === undefined) survivors.push(`src/${file}: ${find}  ->  ${replace}`);
      write(path, original);
    }
    return { detected: mutants.length - survivors.length, survivors };
  } finally {
    await vitest.close();
  }
}
