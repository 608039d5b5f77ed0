import { afterEach, expect, test, vi } from 'vitest';
import { copyAttempts } from './copy-attempts.js';

const { signal } = new AbortController();
const patience = { silenceMs: 120_000, pausesMs: [0, 0] };
afterEach(() => void vi.useRealTimers());

test.each([
  [[0, 0, 0], 2],
  [[1, 2, 3, 4, 5, 6], 6],
  [[0, 0, 5, 5, 5], 4],
  [[5, 3, 5], 2],
])('after breaks at the bytes %j, a copy continues %i times', async (places, count) => {
  const mayContinue = copyAttempts(signal, patience);
  const answers = [];
  for (const place of places) answers.push(await mayContinue(place));
  expect(answers).toEqual(places.map((_, index) => index < count));
});

test('a long attempt ends the copy only if it has moved nothing', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  const mayContinue = copyAttempts(signal, patience);
  vi.advanceTimersByTime(3_600_000);
  expect(await mayContinue(1)).toBe(true);
  vi.advanceTimersByTime(120_000);
  expect(await mayContinue(1)).toBe(false);
});

test('a stopped copy does not continue', async () => {
  expect(await copyAttempts(AbortSignal.abort(), patience)(1)).toBe(false);
});
