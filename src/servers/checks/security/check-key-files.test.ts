// The host is a stand-in that prints the answers of CheckFiles.java.

import { expect, test } from 'vitest';
import type { Transport } from '../../../remote/transport.js';
import { checkKeyFiles } from './check-key-files.js';
import type { TlsMember } from './read-certificates.js';

/** A certificate that ends in so many days. */
const summary = (days: number): string =>
  `${String(days + 1000).padStart(64, '0')},${2e9 + days * 86_400},${days * 86_400}`;
const shown = (days: number): string => `good ${summary(days)} yes yes`;

async function check(store: string, results: readonly string[], more: Partial<TlsMember> = {}) {
  const stdout = results.map((result) => `result=${result}\n`).join('');
  const transport: Transport = {
    run: async () => ({ kind: 'exited', status: 0, stdout, stderr: '' }),
    close: async () => undefined,
  };
  const member = {
    address: 'zk1',
    service: { version: '3.8.0' },
    host: { account: 'zookeeper', access: { kind: 'good' }, listens: ['00000000:0F30'] },
    ports: { electionPort: 3888 },
    settings: new Map([
      ['sslQuorum', 'true'],
      [`ssl.quorum.${store}.location`, '/store.pem'],
    ]),
    shell: { dial: 'zk1', script: () => '' },
    ...more,
  } as unknown as TlsMember;
  const found = await checkKeyFiles({ transport, signal: new AbortController().signal }, member);
  return { ...found, findings: found.verdict.findings };
}

const restart = [{ command: 'succession apply --restart zk1' }];

test.each([
  [31, 31, []],
  [29, 29, [{ code: 'certificate-ends', effect: 'advice' }]],
  [-1, -1, [{ code: 'key-store' }]],
  [-1, 300, [{ code: 'key-store' }]],
  [365, 31, []],
  [365, 29, [{ code: 'certificate-ends', commands: restart }]],
  [365, -1, [{ code: 'certificate-ends', commands: restart }]],
])('the key store ends in %i days, and the served certificate in %i: %j', async (file, served, found) => {
  const { findings, certificates } = await check('keyStore', [`good ${summary(file)}`, shown(served)]);
  expect(findings).toMatchObject(found);
  expect(certificates).toMatchObject([
    { use: 'quorum', inFile: { secondsLeft: file * 86_400 }, served: { secondsLeft: served * 86_400 } },
  ]);
});

test('a trust store may have an expired authority', async () => {
  expect((await check('trustStore', [`good ${summary(-1)}`])).findings).toEqual([]);
});

test('of several keys in a store, the served one counts', async () => {
  const { findings } = await check('keyStore', [`good ${summary(-1)} ${summary(90)}`, shown(90)]);
  expect(findings).toEqual([]);
});

test.each(['unknown ConnectException: refused', 'good nonsense'])(
  'after the answer "%s" the served certificate is unread, and that is no defect',
  async (answer) => {
    const { findings, certificates } = await check('keyStore', [`good ${summary(90)}`, answer]);
    expect(certificates).toMatchObject([{ inFile: { kind: 'known' }, served: { kind: 'unread' } }]);
    expect(findings.filter(({ effect }) => effect !== 'unchecked')).toEqual([]);
  },
);

test('a server that gets TLS only from the plan is sent no handshake', async () => {
  const { certificates } = await check('keyStore', [`good ${summary(90)}`], {
    observed: { settings: new Map() },
  });
  expect(certificates).toMatchObject([{ inFile: { kind: 'known' }, served: { kind: 'off' } }]);
});
