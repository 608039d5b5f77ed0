import { expect, test } from 'vitest';
import { longestTimeBetween, timeDown, timeWithoutLeader } from './down-times.js';

const eachSecond = <Value>(...values: readonly Value[]) =>
  values.map((value, second) => ({ atMs: second * 1000, value }));

test('a server is down from the closed port until it serves, and not during an election', () => {
  const samples = eachSecond(
    ...([
      'leader',
      'not-serving',
      'follower',
      'not-serving',
      'closed',
      'not-serving',
      'closed',
      'follower',
    ] as const),
  );
  expect(timeDown(samples, 0, 9000)).toEqual({ closedMs: 1000, notServingMs: 3000 });
});

test('an earlier restart does not count, and a server that does not return is down until the end', () => {
  const samples = eachSecond(...(['closed', 'leader', 'closed'] as const));
  expect(timeDown(samples, 500, 9000)).toEqual({ closedMs: 7000, notServingMs: 7000 });
  expect(timeDown(samples, 2500, 9000)).toBeNull();
});

test('only the time in which no master leads counts', () => {
  const first = eachSecond(true, false, false, false, true, false);
  const second = eachSecond(false, false, false, true, true, false);
  expect(timeWithoutLeader([first, second], 5500)).toBe(2500);
});

test.each([
  ['events arrive late and twice', [10, 18, 12, 12, 20], 6],
  ['gaps before and after the job do not count', [0, 9, 13, 17, 21, 90], 4],
  ['a gap that outlasts the job counts in full', [10, 15, 19, 50], 31],
  ['without events, the whole job counts', [], 10],
])('the longest time between events: %s', (_, eventsMs, longestMs) => {
  expect(longestTimeBetween(eventsMs, 10, 20)).toBe(longestMs);
});
