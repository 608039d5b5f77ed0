// The host is a stand-in that prints the answer of CheckFiles.java: the seconds until a certificate ends.

import { expect, test } from 'vitest';
import type { Transport } from '../../remote/transport.js';
import { keyFileFindings } from './check-files.js';
import type { CheckedMember } from './read-server.js';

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
    host: { access: { kind: 'good' } },
    settings: new Map([
      ['sslQuorum', 'true'],
      [`ssl.quorum.${store}.location`, '/store.pem'],
    ]),
    shell: { dial: 'zk1', script: () => '' },
  } as unknown as CheckedMember;
  expect(await keyFileFindings({ transport, signal: new AbortController().signal }, member)).toMatchObject(
    findings,
  );
});
