import { expect, test } from 'vitest';
import { type ScanCache, scanCache } from './scan-cache.js';

const disk = { address: 'zk1', paths: { data: '/data', log: '/log' } };
const reading = { kind: 'read' } as Parameters<ScanCache['remember']>[1];

test('a reading counts once, for the same folders of the same member', () => {
  const { remember, take } = scanCache(() => 0);
  remember(disk, reading);
  expect(take({ ...disk, address: 'zk2' })).toBeUndefined();
  expect(take({ ...disk, paths: { data: '/data', log: '/data' } })).toBeUndefined();
  expect([take(disk), take(disk)]).toEqual([reading, undefined]);
});

test('a reading does not count after a minute', () => {
  let nowMs = 0;
  const { remember, take } = scanCache(() => nowMs);
  remember(disk, reading);
  nowMs = 60_000;
  expect(take(disk)).toBeUndefined();
});
