// The host is a stand-in that prints the answer of CheckFiles.java: the seconds until a certificate ends.

import { expect, test } from 'vitest';
import type { Transport } from '../../remote/transport.js';
import type { CheckedMember } from '../read/read-server.js';
import { keyFileVerdict } from './check-files.js';

test.each([
  ['keyStore', 31, []],
  ['keyStore', 29, [{ code: 'certificate-ends', effect: 'advice' }]],
  ['keyStore', -1, [{ code: 'key-store' }]],
  ['trustStore', -1, []],
])('a certificate in the %s that ends in %i days: %j', async (store, days, findings) => {
  const transport: Transport = {
    run: async () => ({ kind: 'exited', status: 0, stdout: `result=good ${days * 86_400}\n`, stderr: '' }),
    close: async () => undefined,
  };
  const member = {
    address: 'zk1',
    host: { account: 'zookeeper', access: { kind: 'good' } },
    settings: new Map([
      ['sslQuorum', 'true'],
      [`ssl.quorum.${store}.location`, '/store.pem'],
    ]),
    shell: { dial: 'zk1', script: () => '' },
  } as unknown as CheckedMember;
  expect(
    (await keyFileVerdict({ transport, signal: new AbortController().signal }, member)).findings,
  ).toMatchObject(findings);
});
