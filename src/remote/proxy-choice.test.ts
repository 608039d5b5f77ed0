import { expect, test } from 'vitest';
import { proxyFor } from './proxy-choice.js';

test.each([
  ['chat.corp.example', 'corp.example', 'direct'],
  ['chat.corp.example', 'a.example, .CORP.example', 'direct'],
  ['chat.corp.example', '*.corp.example', 'direct'],
  ['chat.corp.example', '*', 'direct'],
  ['chat.corp.example:8443', 'chat.corp.example:8443', 'direct'],
  ['10.1.2.3', '10.0.0.0/8', 'direct'],
  ['[fd00::5]', 'fd00::/8', 'direct'],
  ['[::1]:8443', '::1', 'direct'],
  ['chat.notcorp.example', 'corp.example', 'proxy'],
  ['chat.corp.example', '', 'proxy'],
  ['11.1.2.3', '10.0.0.0/8,1.2.3,11.0.0.0/99,::/0', 'proxy'],
])('%s with no_proxy=%s: %s', (host, NO_PROXY, kind) => {
  expect(proxyFor(new URL(`https://${host}/`), { https_proxy: 'proxy:3128', NO_PROXY }).kind).toBe(kind);
});

test('each scheme has its own variable', () => {
  const environment = { https_proxy: 'lower:3128', HTTPS_PROXY: 'upper:3128' };
  expect(proxyFor(new URL('https://chat.example'), environment)).toHaveProperty(
    'url.origin',
    'http://lower:3128',
  );
  expect(proxyFor(new URL('http://chat.example'), environment)).toEqual({ kind: 'direct' });
});

test.each([
  [{ ALL_PROXY: 'all:3128' }, 'all:3128'],
  [{ all_proxy: 'all:3128', HTTPS_PROXY: 'own:3128' }, 'own:3128'],
  [{ all_proxy: 'all:3128', no_proxy: 'chat.example' }, 'direct'],
  [{ all_proxy: 'socks5://all:1080' }, 'direct'],
  [{ all_proxy: 'all:3128', https_proxy: 'socks5://own:1080' }, 'unusable'],
])('%j: %s', (environment, expected) => {
  const choice = proxyFor(new URL('https://chat.example'), environment);
  expect(choice.kind === 'proxy' ? choice.url.host : choice.kind).toBe(expected);
});
