import { expect, test } from 'vitest';
import { durationText } from './wait-until-ready.js';

test.each([
  [30_000, '30 s'],
  [90_000, '1 min 30 s'],
  [3_600_000, '60 min'],
])('a duration of %i ms is not rounded up to more than was waited', (ms, text) => {
  expect(durationText(ms)).toBe(text);
});
