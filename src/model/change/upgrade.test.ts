import { expect, test } from 'vitest';
import { formerDefaults } from './release-notes.js';
import { lastKnownBefore, parseRelease, upgradeSteps } from './upgrade.js';

function way(running: string, named: string): string {
  const steps = upgradeSteps(running.split(' '), named.split(' '));
  return steps.ok ? steps.value.map(({ to }) => to).join(' ') : (steps.faults[0]?.rule ?? '');
}

test.each([
  ['3.4.14', '3.9.5', '3.5.10 3.6.4 3.8.6 3.9.5'],
  ['3.8.7', '3.10.0', '3.9.7 3.10.0'],
  ['3.9.2', '3.10.0', '3.10.0'],
  ['3.4.5', '3.5.10', '3.4.14 3.5.10'],
  ['3.4.6', '3.7.1', '3.5.10 3.6.4 3.7.1'],
  ['3.5.5', '3.6.2', '3.5.10 3.6.2'],
  ['3.5.7', '3.6.2', '3.6.2'],
  ['3.7.0', '3.9.3', '3.9.3'],
  ['3.5.9', '3.5.10', '3.5.10'],
  ['3.6.3', '3.7.2 3.8.4 3.9.5', '3.7.2 3.8.4 3.9.5'],
  ['3.8.4', '3.7.2 3.8.4 3.9.5', '3.9.5'],
  ['3.6.4 3.8.4', '3.9.5', '3.8.4 3.9.5'],
  ['3.9.5', '3.9.5', ''],
  ['3.9.5', '3.8.6', 'no-upgrade'],
  ['3.6.4', '3.9.5 3.8.6', 'no-upgrade'],
  ['3.4.14', '3.5.9', 'no-upgrade'],
  ['3.8', '3.9.5', 'no-upgrade'],
])('from %s to %s: %s', (running, named, expected) => {
  expect(way(running, named)).toBe(expected);
});

test('a series stands for its newest release', () => {
  expect(['3.9', '3.9.x', '3.9.2'].map((text) => parseRelease(text, ''))).toMatchObject([
    { value: '3.9.7' },
    { value: '3.9.7' },
    { value: '3.9.2' },
  ]);
  for (const text of ['', '3', '3.11.0', '4.0.0', '3.3.6', '3.9.05', '3.9.5; reboot', '3.9.5\n'])
    expect(parseRelease(text, '')).toMatchObject({ ok: false, faults: [{ rule: 'unknown-version' }] });
});

test.each([
  ['3.4.14', '3.5.10', {}, ['admin.enableServer', '4lw.commands.whitelist']],
  ['3.4.14', '3.5.10', { 'admin.serverPort': '9090', '4lw.commands.whitelist': 'srvr' }, []],
  ['3.5.10', '3.4.14', {}, []],
  ['3.5.10', '3.6.4', {}, []],
  ['3.8.6', '3.9.5', {}, []],
  ['3.9.7', '3.10.0', {}, ['admin.enableServer']],
  ['3.9.7', '3.10.0', { 'admin.enableServer': 'false' }, []],
  ['3.8.6', '3.9.5', { sslQuorum: 'true' }, ['fips-mode']],
  ['3.8.6', '3.9.5', { 'quorum.auth.enableSasl': 'true', 'fips-mode': 'true' }, []],
])('from %s to %s, a server with %j gets %j', (from, to, settings, keys) => {
  expect(Object.keys(formerDefaults({ from, to }, new Map(Object.entries(settings)), 'none'))).toEqual(keys);
});

test.each([
  ['3.9.5', '3.9.7', 'some', {}, 'false'],
  ['3.9.5', '3.10.0', 'unknown', {}, 'false'],
  ['3.9.2', '3.9.5', 'some', { 'quorum.auth.enableSasl': 'true' }, 'false'],
  ['3.9.5', '3.9.7', 'none', {}, undefined],
  ['3.8.4', '3.8.7', 'some', {}, undefined],
  ['3.9.5', '3.9.7', 'some', { 'fips-mode': 'true' }, undefined],
] as const)(
  'from %s to %s, with %s passwords and %j, fips-mode becomes %s',
  (from, to, passwords, settings, value) => {
    expect(formerDefaults({ from, to }, new Map(Object.entries(settings)), passwords)['fips-mode']).toBe(
      value,
    );
  },
);

test('only a release after the known ones is newer than the notes', () => {
  expect(['3.8.8', '3.9.10', '3.11'].map(lastKnownBefore)).toEqual(['3.8.7', '3.9.7', '3.10.0']);
  for (const version of ['3.4.14.7', '3.8.7-1', '3.9', '3.9.6', '3.10', '3.10.0'])
    expect(lastKnownBefore(version)).toBeNull();
});
