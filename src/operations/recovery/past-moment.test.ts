import { beforeEach, expect, test, vi } from 'vitest';
import { pastMomentOf } from './past-moment.js';

beforeEach(() => {
  vi.stubEnv('TZ', 'Europe/Berlin');
  return () => vi.unstubAllEnvs();
});

// 00:45 in Berlin.
const now = Date.parse('2027-01-04T23:45Z');
const winter = 'Europe/Berlin, UTC+01:00';

test.each([
  ['2026-12-27 14:05', '2026-12-27T13:05Z', winter],
  [' 2026-07-01 4:05:06,789 ', '2026-07-01T02:05:06.789Z', 'Europe/Berlin, UTC+02:00'],
  ['2026-12-27 14:05:30 utc', '2026-12-27T14:05:30Z', null],
  ['2026-12-27T14:05:30.123456789-0530', '2026-12-27T19:35:30.123Z', null],
  ['2026-12-27T14:05:30.123Z', '2026-12-27T14:05:30.123Z', null],
  ['2026-12-27 14:05 UTC+1', '2026-12-27T13:05Z', null],
  ['2026-12-27 14:05 CET', '2026-12-27T13:05Z', null],
  ['2026-07-01 14:05 America/New_York', '2026-07-01T18:05Z', null],
  ['2026-12-27 14:05 Europe/London', '2026-12-27T14:05Z', null],
  ['[2027-01-04 23:41:29,058]', '2027-01-04T22:41:29.058Z', winter],
  ['2027.01.04 23:41:29.058786', '2027-01-04T22:41:29.058Z', winter],
  ['Mon Jan  4 23:41:29 CET 2027', '2027-01-04T22:41:29Z', null],
  ['Mon Jan  4 12:41:29 AM +08 2027', '2027-01-03T16:41:29Z', null],
  ['Mon  4 Jan 22:41:29 GMT 2027', '2027-01-04T22:41:29Z', null],
  ['Mon 04 Jan 2027 05:41:29 PM EST', '2027-01-04T22:41:29Z', null],
  ['Mon, 04 Jan 2027 23:41:29 +0100', '2027-01-04T22:41:29Z', null],
  ['0:10', '2027-01-04T23:10Z', winter],
  ['00:45:01', '2027-01-03T23:45:01Z', winter],
  ['23:41:29,123', '2027-01-04T22:41:29.123Z', winter],
  ['22:41:29 UTC', '2027-01-04T22:41:29Z', null],
  ['14:05+01:00', '2027-01-04T13:05Z', null],
  ['06:41:29 Asia/Shanghai', '2027-01-04T22:41:29Z', null],
  ['90s', '2027-01-04T23:43:30Z', null],
  ['1h30m', '2027-01-04T22:15Z', null],
  ['5 minutes ago', '2027-01-04T23:40Z', null],
  ['an hour ago', '2027-01-04T22:45Z', null],
  ['@1799102489', '2027-01-04T22:41:29Z', null],
  ['@1799102489058', '2027-01-04T22:41:29.058Z', null],
  ['1799102489.5', '2027-01-04T22:41:29.500Z', null],
])('--before %s', (typed, time, assumedZone) => {
  expect(pastMomentOf(typed, undefined, now)).toEqual({ kind: 'time', at: Date.parse(time), assumedZone });
});

test.each([
  ['', 'no time'],
  ['24:05', 'no time'],
  ['13:05 PM', 'no time'],
  ['2026-12-27', 'no time'],
  ['2026-02-30 14:05', 'no time'],
  ['0026-02-03 14:05', 'no time'],
  ['1799102489s', 'no time'],
  ['5', 'no time'],
  ['100000261', 'no zxid'],
  ['1799102489', '@1799102489'],
  ['4294967905', '0x100000261'],
  ['12884901989', '0x300000065'],
  ['2026-12-27 14:05 CST', 'several time zones'],
  ['14:05 IST', 'Asia/Kolkata'],
  ['14:05 Europe/Bonn', 'no time zone'],
  ['14:05-15:00', 'no time zone'],
  ['2026-07-01 14:05 CET', 'Europe/Berlin has UTC+02:00'],
  ['Tue Jan  4 23:41:29 CET 2027', 'weekday'],
  ['2026-03-29 02:30', 'never'],
  ['2026-10-25 02:30', 'twice'],
  ['2026-11-01 01:30 America/New_York', 'twice'],
])('--before %s is refused', (typed, words) => {
  const lines: unknown = expect.arrayContaining([expect.stringContaining(words)]);
  expect(() => pastMomentOf(typed, undefined, now)).toThrow(
    expect.objectContaining({ problem: { kind: 'bad-input', lines } }),
  );
});

const typedAt = (time: string) => pastMomentOf('02:30', undefined, Date.parse(time));

test('a time of day near a change of the clocks is taken only if it has passed once', () => {
  expect(typedAt('2026-10-25T01:10Z')).toMatchObject({ at: Date.parse('2026-10-25T00:30Z') });
  expect(() => typedAt('2026-10-25T01:40Z')).toThrow('twice');
  expect(typedAt('2026-03-29T00:10Z')).toMatchObject({ at: Date.parse('2026-03-28T01:30Z') });
  expect(() => typedAt('2026-03-29T01:10Z')).toThrow('never');
});

test('--before-delete takes one path from the root', () => {
  expect(pastMomentOf(undefined, '/a//b/', now)).toEqual({ kind: 'deletion', path: '/a/b' });
  expect(() => pastMomentOf(undefined, 'a', now)).toThrow('no path');
  expect(() => pastMomentOf('0x1', '/a', now)).toThrow('combined');
});
