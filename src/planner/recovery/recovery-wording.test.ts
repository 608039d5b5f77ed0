import { expect, test } from 'vitest';
import { pastMomentWords, typedTimeLines } from './recovery-wording.js';

const time = { kind: 'time', at: 1_799_102_489_058, assumedZone: null } as const;

test.each([
  [undefined, ''],
  [1000, ', 1 second ago'],
  [90 * 60_000, ', 90 minutes ago'],
  [17 * 3_600_000, ', 17 hours ago'],
  [-3 * 86_400_000, ', 3 days in the future'],
])('a time that is read after %s ms', (agoMs, words) => {
  expect(pastMomentWords(time, agoMs && time.at + agoMs)).toBe(`2027-01-04 22:41:29.058 UTC${words}`);
});

test('a refusal repeats only a time, with the zone that was assumed', () => {
  expect(typedTimeLines({ ...time, assumedZone: 'Europe/Berlin, UTC+01:00' }, time.at)).toEqual([
    expect.stringMatching(/22:41:29.058 UTC, 0 seconds ago.*Europe\/Berlin/),
  ]);
  expect(typedTimeLines({ kind: 'zxid', zxid: '0x1' }, time.at)).toEqual([]);
});
