import { expect, test } from 'vitest';
import type { OwnLogin } from '../../host/access/client-access.js';
import { aclFindings, type SeenAcls } from './own-znode-acls.js';

const all = 31;
const ofAdmin = [{ permissions: all, scheme: 'sasl', id: 'admin' }];
const open = [{ permissions: all, scheme: 'world', id: 'anyone' }];
const jaas = { 'java.security.auth.login.config': '/etc/jaas.conf' };

function remedies(
  acls: Readonly<Record<string, Parameters<Parameters<SeenAcls['forEach']>[0]>[0]>>,
  login: Partial<OwnLogin> = {},
  settings: Readonly<Record<string, string>> = {},
): readonly string[] {
  return aclFindings(
    new Map(Object.entries(acls)),
    {},
    { digest: null, sasl: null, hasCertificate: false, ...login },
    { settings: new Map(Object.entries(settings)) },
  ).map(({ remedy }) => /(?:security|zookeeper)\.\w+/.exec(remedy)?.[0] ?? '');
}

test('the first key of the remedy fits the servers', () => {
  expect(remedies({ '': 'hidden' }, {}, jaas)).toEqual(['security.saslFile']);
  expect(remedies({ '': 'hidden' })).toEqual(['zookeeper.credentialsFile']);
  expect(remedies({ '': ofAdmin })).toEqual(['security.saslFile']);
  expect(remedies({ '': open, '/succession': ofAdmin })).toEqual(['security.saslFile']);
});

test('a login that can have the right gets no finding', () => {
  expect(remedies({ '': open })).toEqual([]);
  expect(remedies({ '': ofAdmin }, { sasl: 'admin' })).toEqual([]);
  expect(remedies({ '': ofAdmin }, { sasl: 'boss' }, { superUser: 'boss' })).toEqual([]);
  expect(remedies({ '': 'hidden', '/succession': open })).toEqual([]);
  expect(remedies({ '': [{ permissions: 5, scheme: 'digest', id: 'me:x' }] }, { digest: 'me:pw' })).toEqual(
    [],
  );
});
