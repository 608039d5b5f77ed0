import { expect, test } from 'vitest';
import { familyOf, isOlder } from './family.js';

test.each([
  ['3.4.4', undefined],
  ['3.4.5', '3.4.6'],
  ['3.4.5-cdh5.16.2', '3.4.6'],
  ['3.4.6', '3.4.6'],
  ['3.4.8', '3.4.6'],
  ['3.4.13', '3.4.13'],
  ['3.4', '3.4.13'],
  ['3.5.0-alpha', '3.5.4'],
  ['3.5.4-beta', '3.5.4'],
  ['3.8', '3.5.4'],
  ['3.9.3', '3.5.4'],
  ['4.0.0', undefined],
  ['latest', undefined],
])('version %s joins as family %s', (version, family) => {
  expect(familyOf(version)).toBe(family);
});

test.each([
  ['3.4.6', '3.4.14', true],
  ['3.4.14', '3.4.6', false],
  ['3.6.4', '3.7.2', true],
  ['3.8.0', '3.8.4', false],
  ['3.10.0', '3.9.3', false],
])('a server with %s is too old for a leader with %s: %s', (own, leader, older) => {
  expect(isOlder(own, leader)).toBe(older);
});
