import { expect, test } from 'vitest';
import { obstacleBy } from './closed-port.js';

const times = (count: number, state: string): readonly string[] => Array.from({ length: count }, () => state);

test.each([
  ['no server listens', times(16, 'refused'), 16, 'none'],
  ['the name has two addresses', times(16, 'refused'), 32, 'none'],
  ['the member leads', times(16, 'open'), 0, 'none'],
  ['a busy host misses a connection', [...times(15, 'refused'), 'silent'], 15, 'none'],
  ['a firewall resets', times(16, 'refused'), 2, 'blocked'],
  ['a firewall answers at a limited rate', [...times(8, 'refused'), ...times(8, 'silent')], 0, 'blocked'],
  ['a firewall drops', times(16, 'silent'), 0, 'blocked'],
  ['the member resets many other connections', times(16, 'refused'), 500, 'unknown'],
  ['there is no curl', times(16, 'unknown'), 0, 'unknown'],
])('the quorum port when %s', (_, states, resets, kind) => {
  expect(obstacleBy(2888, states, resets).kind).toBe(kind);
});
