import { expect, test } from 'vitest';
import { parseDuration, typedDuration } from './typed-duration.js';

test.each([
  ['0', 0],
  ['0m', 0],
  ['90s', 90_000],
  ['15m', 900_000],
  [' 15 min', 900_000],
  ['1H', 3_600_000],
  ['1.5h', 5_400_000],
  ['1h30m', 5_400_000],
  ['1 hour 30 minutes', 5_400_000],
])('%s is %i ms, also after it was printed', (text, ms) => {
  expect(parseDuration(text)).toBe(ms);
  expect(parseDuration(typedDuration(ms))).toBe(ms);
});

test.each(['', '15', '15ms', '-5m', 'm', '1h30', '5 weeks', '1e3s', '1,5h', '15m;', '9'.repeat(400) + 'h'])(
  '"%s" is no duration',
  (text) => expect(parseDuration(text)).toBeNull(),
);
