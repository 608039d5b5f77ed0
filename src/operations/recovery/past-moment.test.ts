import { beforeEach, expect, test, vi } from 'vitest';
import { pastMomentOf, withLastDay } from './past-moment.js';

beforeEach(() => {
  vi.stubEnv('TZ', 'Europe/Berlin');
  return () => vi.unstubAllEnvs();
});

test.each([
  ['2026-12-27 14:05', '2026-12-27T13:05Z', 'Europe/Berlin, UTC+01:00'],
  [' 2026-07-01 4:05:06,789 ', '2026-07-01T02:05:06.789Z', 'Europe/Berlin, UTC+02:00'],
  ['2026-12-27 14:05:30 utc', '2026-12-27T14:05:30Z', null],
  ['2026-12-27T14:05:30.123456789-0530', '2026-12-27T19:35:30.123Z', null],
])('--before %s', (typed, time, assumedZone) => {
  expect(pastMomentOf(typed, undefined)).toEqual({ kind: 'time', at: Date.parse(time), assumedZone });
});

test.each([
  ['14:05', 'no time'],
  ['2026-02-30 14:05', 'no time'],
  ['2026-12-27 14:05 CST', 'no time'],
  ['100000261', 'no zxid'],
  ['2026-03-29 02:30', 'never'],
  ['2026-10-25 02:30', 'twice'],
])('--before %s is refused', (typed, words) => {
  expect(() => pastMomentOf(typed, undefined)).toThrow(words);
});

test('--before-delete takes one path from the root', () => {
  expect(pastMomentOf(undefined, '/a//b/')).toEqual({ kind: 'deletion', path: '/a/b' });
  expect(() => pastMomentOf(undefined, 'a')).toThrow('no path');
  expect(() => pastMomentOf('0x1', '/a')).toThrow('combined');
});

test.each([
  ['0:10', '2026-12-28 0:10'],
  ['00:30:01', '2026-12-27 00:30:01'],
  ['0x15', '0x15'],
])('at 00:30 in Berlin, the --before %s of a restore means %s', (typed, meant) => {
  expect(withLastDay(typed, Date.parse('2026-12-27T23:30Z'))).toBe(meant);
});
