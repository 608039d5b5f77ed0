// Which suite runs a test, and how many cases it takes. CONTRIBUTING.md has the suites.

import { TestRunner } from 'vitest';

/** The options of a test or a group that `.ci/run` leaves to `npm run test:all`. */
export const long = { tags: ['long'] };

/** The options of a test or a group that only `npm run test:withstand` runs. */
export const sweep = { tags: ['sweep'] };

/** Whether the long tests run. */
export const allCases = TestRunner.matchesTags(['long']);

/** `npm run test:withstand` sets a new one in each round. Null: a test takes its fixed seeds and its chosen cases. */
export const sweepSeed = seedIn(process.env['SUCCESSION_SWEEP']);

export const isSweep = sweepSeed !== null;

/** The cases `chosen`, and in a sweep also `further`. */
export function cases<const Chosen, const Further = Chosen>(
  chosen: readonly Chosen[],
  further: readonly Further[],
): readonly (Chosen | Further)[] {
  return isSweep ? [...chosen, ...further] : chosen;
}

function seedIn(text: string | undefined): number | null {
  if (text === undefined) return null;
  if (!/^\d{1,6}$/.test(text))
    throw new Error(`SUCCESSION_SWEEP must be a number of up to six digits, not '${text}'`);
  return Number(text);
}
