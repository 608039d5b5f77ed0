import { expect, test } from 'vitest';
import { inTurns, ratioWithRange, countIn } from './rounds.js';

test('each round has each way, and the order alternates', () => {
  expect(inTurns(['a', 'b'], 3).join('')).toBe('abbaab');
});

test('a ratio compares the runs of one round', () => {
  expect(ratioWithRange([1, 20, 300], [4, 10, 100])).toBe('2.00 (0.25 to 3.00)');
  expect(ratioWithRange([1, 2], [1])).toBe('');
});

test.each(['0', 'five', '1.5', ''])('%j is no number of rounds', (text) => {
  expect(() => countIn('--rounds', text)).toThrow('--rounds');
});
