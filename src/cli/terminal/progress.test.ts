import { expect, test } from 'vitest';
import { calculationProgress } from './progress.js';
import { processTerminal } from './terminal.js';

/** The lines that are shown when a stage is reported at each of these times. */
function shownAt(timesMs: readonly number[], output: 'text' | 'json', repaints: boolean): readonly string[] {
  const shown: string[] = [];
  let nowMs = 0;
  const terminal = {
    ...processTerminal(),
    repaints,
    now: () => nowMs,
    area: {
      show: (lines: readonly string[]) => void shown.push(...lines),
      end: () => void shown.push('end'),
    },
  };
  const progress = calculationProgress({ terminal, output, quiet: false });
  progress.begin();
  for (const [stage, timeMs] of timesMs.entries()) {
    nowMs = timeMs;
    progress.onStage(stage, timesMs.length - 1);
  }
  progress.end();
  return shown;
}

test('a calculation shows its stage within the first second, and then removes it', () => {
  expect(shownAt([0, 300, 400, 1500], 'text', true)).toEqual([
    'Proving stage 2 of 3…',
    'Proving stage 3 of 3…',
    'end',
  ]);
  expect(shownAt([0, 300], 'text', true)).toEqual([]);
});

test('a calculation shows nothing in a pipe and with JSON', () => {
  expect(shownAt([0, 2000], 'text', false)).toEqual([]);
  expect(shownAt([0, 2000], 'json', true)).toEqual([]);
});
