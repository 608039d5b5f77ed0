import { expect, test } from 'vitest';
import { ratioLine } from './table.js';

test('the ratio is the median of the pairs', () => {
  const gapsMs = { succession: [1000, 6000, 2000], runbook: [10_000, 20_000, 4000] };
  expect(ratioLine('replace', 'first', (way) => gapsMs[way])).toContain('0.30 (0.10 to 0.50)');
});

test('runs of different rounds make no pair', () => {
  const gapsMs = { succession: [1000, null], runbook: [null, 20_000] };
  expect(ratioLine('replace', 'first', (way) => gapsMs[way])).toContain('unknown');
});
