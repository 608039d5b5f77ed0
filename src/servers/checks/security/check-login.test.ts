import { expect, test } from 'vitest';
import { loginVerdict } from './check-login.js';

/** What ZooKeeper computes for the user `super` with the password `test`. */
const superDigest = 'super:D/InIHSb7yEEbrWz8b9l71RjZJU=';
const entry = (scheme: string, id: string, permissions = 31) => ({ scheme, id, permissions });
const [open, readOnly, locked] = [
  entry('world', 'anyone'),
  entry('world', 'anyone', 1),
  entry('digest', superDigest),
];
const nobody = { digest: null, sasl: null, hasCertificate: false };

test.each([
  ['allowed', { '': [open] }, {}, {}],
  ['refused', { '': [locked, readOnly] }, {}, {}],
  ['allowed', { '': [locked], '/apps': [open] }, {}, {}],
  ['refused', { '': [open], '/apps': [readOnly] }, {}, {}],
  ['allowed', { '': [locked], '/apps': [locked], '/apps/own': [open] }, {}, {}],
  ['refused', { '': [open], '/apps/own': [entry('world', 'anyone', 7)] }, {}, {}],
  ['refused', { '/apps/own': [open], '/apps/own/lock': [locked] }, {}, {}],
  ['allowed', { '': [locked] }, { digest: 'super:test' }, {}],
  ['refused', { '': [locked] }, { digest: 'super:other' }, {}],
  [
    'refused',
    { '': [locked] },
    { digest: 'super:test' },
    { 'DigestAuthenticationProvider.digestAlg': 'SHA-256' },
  ],
  [
    'allowed',
    { '': [readOnly] },
    { digest: 'super:test' },
    { 'DigestAuthenticationProvider.superDigest': superDigest },
  ],
  ['allowed', { '': [locked] }, {}, { skipACL: 'yes' }],
  ['allowed', { '': [entry('sasl', 'ops')] }, { sasl: 'ops' }, {}],
  ['refused', { '': [entry('sasl', 'kafka')] }, { sasl: 'ops' }, {}],
  ['allowed', { '': [entry('sasl', 'kafka')] }, { sasl: 'ops' }, { 'superUser.1': 'ops' }],
  ['unsure', { '': [entry('sasl', 'ops')] }, { sasl: 'ops@EXAMPLE.COM' }, {}],
  ['refused', { '': [entry('x509', 'CN=ops')] }, {}, {}],
  ['unsure', { '': [entry('x509', 'CN=ops')] }, { hasCertificate: true }, {}],
  ['unsure', { '': [entry('ip', '10.0.0.0/8')] }, {}, {}],
])('%s: %j for %j with %j', (kind, acls, login, settings) => {
  const server = {
    settings: new Map(Object.entries<string>(settings)),
    options: { kind: 'known', all: [] },
  } as const;
  const tree = { acls: new Map(Object.entries(acls)) };
  expect(loginVerdict(tree, '/apps/own', { ...nobody, ...login }, server).kind).toBe(kind);
});

test('a stopped server can have an option that allows it', () => {
  const stopped = { settings: new Map(), options: { kind: 'stopped' } } as const;
  expect(loginVerdict({ acls: new Map([['', [locked]]]) }, '/own', nobody, stopped)).toEqual({
    kind: 'unsure',
    path: '/',
    right: 'create',
  });
});
