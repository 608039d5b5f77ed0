import { expect, test } from 'vitest';
import { looksSame } from './compare-acls.js';

const listOf = (id: string, permissions = 31) => [{ permissions, scheme: 'digest', id }];

test.each([
  [listOf('bob:HASH'), true],
  [listOf('bob:x'), true],
  [listOf('bob:OTHER'), false],
  [listOf('eve:x'), false],
  [listOf('bob:x', 1), false],
])('the present list %j looks like that of bob: %s', (present, isSame) => {
  expect(looksSame(present, listOf('bob:HASH'))).toBe(isSame);
});
