import { expect, test } from 'vitest';
import { restartTimes, timeWithoutLeader } from './down-times.js';

const eachSecond = <Value>(...values: readonly Value[]) =>
  values.map((value, second) => ({ atMs: second * 1000, value }));

test('a restart lasts from the closed port until the server serves, and an election is no restart', () => {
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
  expect(restartTimes(samples, 9000)).toEqual([3000]);
});

test('a server that does not return is down until the end', () => {
  expect(restartTimes(eachSecond(...(['closed', 'leader', 'closed'] as const)), 9000)).toEqual([1000, 7000]);
});

test('only the time in which no master leads counts', () => {
  const first = eachSecond(true, false, false, false, true, false);
  const second = eachSecond(false, false, false, true, true, false);
  expect(timeWithoutLeader([first, second], 5500)).toBe(2500);
});
