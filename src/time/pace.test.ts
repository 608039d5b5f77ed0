import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { deadline } from '../operations/cluster/cluster.js';
import { abortWord } from './limit.js';
import {
  allowCommands,
  chosenLimitMs,
  commandLimitMs,
  seriesLimitMs,
  timeAnswer,
  withOwnPace,
} from './pace.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function answerAfter(ms: number): void {
  const answered = timeAnswer();
  vi.advanceTimersByTime(ms);
  answered();
}

const limits = () => [chosenLimitMs(8000), commandLimitMs(10_000), seriesLimitMs(30_000)];
const usual = [8000, 10_000, 30_000];

test.each([
  [900, 0, usual],
  [900, 1000, usual],
  [8000, 0, [8000, 34_000, 240_000]],
  [3_600_000, 0, [8000, 122_000, 900_000]],
  [0, 60_000, [60_000, 60_000, 180_000]],
])('the limits after an answer of %i ms, with a commandTimeout of %i ms', (answerMs, chosenMs, expected) =>
  withOwnPace(() => {
    allowCommands(chosenMs);
    answerAfter(answerMs);
    answerAfter(1);
    expect(limits()).toEqual(expected);
    expect(withOwnPace(limits)).toEqual(usual);
  }),
);

test('a deadline that has begun grows with a slow answer, and ends as a timeout', () =>
  withOwnPace(() => {
    const signal = deadline(30_000);
    answerAfter(8000);
    vi.advanceTimersByTime(231_999);
    expect(signal.aborted).toBe(false);
    vi.advanceTimersByTime(1);
    expect(abortWord(signal)).toBe('timed out');
    expect(abortWord(deadline(1, AbortSignal.abort()))).toBe('stopped');
  }));
