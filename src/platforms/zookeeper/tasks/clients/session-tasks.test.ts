import { expect, test } from 'vitest';
import { lastingCount } from './session-tasks.js';

test.each([
  [[], undefined],
  [[2], 2],
  [[2, 2, 5], 2],
  [[2, 5, 5], 5],
  [[5, 3], 3],
])('after the counts %j, %s connections must return', (counts, expected) => {
  expect(lastingCount(counts)).toBe(expected);
});
