// What all parts of the campaign share: their seeds, and the figures that `npm run test:withstand` adds up.

import { expect, type TestContext } from 'vitest';
import { type Random, wholeBetween } from '../../../src/lab/simulation/random.js';
import { sweepSeed } from '../all-cases.js';

/** The result of one try. */
export interface Tried {
  /** Broken rules, one line each. */
  readonly faults: readonly string[];
  readonly lostWrites: number;
}

/** A row of the campaign's table, or a share of it. */
interface Tally {
  readonly row: string;
  readonly tries: number;
  readonly failures: number;
  readonly lostWrites: number;
}

declare module 'vitest' {
  interface TaskMeta {
    tally?: Tally;
  }
}

/** Counts the tries of a test for a row of the table. The test fails if one of them has failed. */
export function judge({ task }: Pick<TestContext, 'task'>, row: string, tries: readonly Tried[]): void {
  const failed = tries.filter(({ faults, lostWrites }) => faults.length + lostWrites > 0);
  const lostWrites = tries.reduce((sum, one) => sum + one.lostWrites, 0);
  task.meta.tally = { row, tries: tries.length, failures: failed.length, lostWrites };
  expect(failed).toEqual([]);
}

/** The seeds of a part: the first `short` ones, and in a sweep `full` ones that no other sweep has. */
export function seeds(short: number, full: number): readonly number[] {
  return Array.from(
    { length: sweepSeed === null ? short : full },
    (_, index) => (sweepSeed ?? 0) * full + index + 1,
  );
}

/** Options of a test with many tries. */
export const slow = { timeout: 600_000 };

/** The choice at this place. After the last one, the first follows. */
export function inTurn<Choice>(choices: readonly Choice[], place: number): Choice {
  const choice = choices[place % choices.length];
  if (choice === undefined) throw new Error('there is no choice');
  return choice;
}

/** A choice at random. */
export function oneOf<Choice>(random: Random, choices: readonly Choice[]): Choice {
  return inTurn(choices, wholeBetween(random, 0, choices.length - 1));
}
