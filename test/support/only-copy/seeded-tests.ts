// One test for each seed.

import { test } from 'vitest';
import { judge } from '../withstand/campaign.js';
import { accidentTitle, tryAccident } from './try-accident.js';
import { ordinaryTitle, tryOrdinary } from './try-ordinary.js';

export function testSeeds(accidents: readonly number[], ordinary: readonly number[]): void {
  for (const seed of accidents)
    test(accidentTitle(seed), async ({ task }) =>
      judge({ task }, 'Only copy: accidents', [await tryAccident(seed)]),
    );
  for (const seed of ordinary)
    test(ordinaryTitle(seed), async ({ task }) =>
      judge({ task }, 'Only copy: crashes and purges', [await tryOrdinary(seed)]),
    );
}

/** The seeds in a variable such as `1-30,44`. None if it is not set. */
export function seedsIn(variable: string): readonly number[] {
  return (process.env[variable]?.split(',') ?? []).flatMap((range) => {
    const [first = 0, last = first] = range.split('-').map(Number);
    if (!/^\d+(?:-\d+)?$/.test(range) || last < first)
      throw new Error(`${variable} must have seeds such as 1-30,44, not '${range}'`);
    return Array.from({ length: last - first + 1 }, (_, index) => first + index);
  });
}
