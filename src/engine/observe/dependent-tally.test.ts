import { expect, test } from 'vitest';
import type { DependentState } from '../contract/dependent.js';
import { type DependentTally, readingOf, timesSince, withAnswers } from './dependent-tally.js';

const states: Readonly<Record<string, DependentState>> = {
  L: 'leads',
  r: 'runs',
  '-': 'stopped',
  '?': 'unknown',
};

/** One word for each sample, with one letter for each of three members. */
function tallyOf(samples: string, everyMs = 1000): DependentTally {
  let tally: DependentTally | null = null;
  for (const [index, word] of samples.split(' ').entries()) {
    const answers = word
      .split('')
      .map((letter, member) => [`m${member}`, { state: states[letter] ?? 'unknown', quorum: 2 }] as const);
    tally = withAnswers(tally, new Map(answers), index * everyMs);
  }
  if (tally === null) throw new Error('no sample');
  return tally;
}

test.each([
  ['Lrr Lrr L-r', { leaderlessMs: 0, unknownMs: 0, belowQuorumMs: 0, leaderChanges: 0, watchedMs: 2000 }],
  ['Lrr -rr -rr -Lr', { leaderlessMs: 2000, leaderChanges: 1 }],
  ['Lrr rrr Lrr', { leaderlessMs: 1000, leaderChanges: 1 }],
  ['Lrr LLr -Lr -Lr', { leaderlessMs: 0, leaderChanges: 1 }],
  ['Lrr ?rr ?rr Lrr', { leaderlessMs: 0, unknownMs: 2000, leaderChanges: 0 }],
  ['L?r L?r', { unknownMs: 0 }],
  ['Lrr L-- L-- Lr-', { leaderlessMs: 0, belowQuorumMs: 2000 }],
  ['--- --- r?-', { leaderlessMs: 2000, belowQuorumMs: 2000 }],
])('%s counts as %j', (samples, times) => {
  expect(timesSince(tallyOf(samples), null)).toMatchObject(times);
});

test('the time in which this process was suspended is unknown', () => {
  expect(timesSince(tallyOf('Lrr Lrr', 60_000), null)).toMatchObject({ unknownMs: 60_000, leaderlessMs: 0 });
});

test('a record gets only the time since the record before, and the views get all', () => {
  const [earlier, later] = [tallyOf('Lrr -rr -Lr'), tallyOf('Lrr -rr -Lr r-r r-r r-r')];
  expect(timesSince(later, earlier)).toMatchObject({ leaderlessMs: 2000, watchedMs: 3000, leaderChanges: 0 });
  expect(readingOf(later)).toEqual({ state: 'leaderless', leader: null, forMs: 2000, leaderlessMs: 3000 });
});
