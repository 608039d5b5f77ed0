import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { certificatesIn } from '../../../../support/network/certificates.js';
import { secureClient } from '../../../../../src/servers/host/access/client-access.js';
import type { Security } from '../../../../../src/servers/host/access/security-keys.js';

let folder: string;
const at = (name: string): string => join(folder, name);

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'succession access '));
  const made = certificatesIn(folder);
  made.authority('ca');
  made.certificate('own', 'DNS:operator');
  made.openssl('pkcs12 -export -in own.pem -inkey own.key -out own.p12 -passout pass:right');
  writeFileSync(at('both.pem'), made.text('own.pem') + made.text('own.key'), { mode: 0o600 });
  writeFileSync(at('right'), 'right\n', { mode: 0o600 });
  writeFileSync(at('wrong'), 'wrong\n', { mode: 0o600 });
  writeFileSync(at('open'), 'right\n', { mode: 0o644 });
  writeFileSync(at('own.jks'), Buffer.from('feedfeed00000002', 'hex'));
});
afterAll(() => rmSync(folder, { recursive: true }));

function access(files: Record<string, string>): ReturnType<typeof secureClient> {
  const paths = Object.entries(files).map(([key, name]) => [key, at(name)]);
  return secureClient({ authorityFile: at('ca.pem'), ...(Object.fromEntries(paths) as Security) });
}

test('reads PEM and PKCS12', async () => {
  expect(await secureClient({})).toBeNull();
  expect(await access({})).toMatchObject({ checksNames: true });
  for (const files of [
    { certificateFile: 'both.pem' },
    { certificateFile: 'own.pem', keyFile: 'own.key' },
    { certificateFile: 'own.p12', passwordFile: 'right' },
  ])
    expect(await access(files), JSON.stringify(files)).not.toBeNull();
});

test.each([
  [{ certificateFile: 'own.jks' }, /keytool -importkeystore .*own\.jks/],
  [{ authorityFile: 'own.p12' }, /keytool -list -rfc .*own\.p12/],
  [{ certificateFile: 'own.p12', passwordFile: 'wrong' }, /security\.passwordFile/],
  [{ certificateFile: 'own.p12', passwordFile: 'open' }, /chmod 600/],
  [{ certificateFile: 'own.pem' }, /own\.pem/],
  [{ authorityFile: 'none.pem' }, /none\.pem/],
])('says what is wrong with %j', async (files, words) => {
  const error = await access(files).catch(String);
  expect(error).toMatch(words);
  expect(error).not.toMatch(/right|wrong/);
});

test('the command for a Java trust store writes a file that works', async () => {
  const store = ['-keystore', at('trust.p12'), '-storetype', 'PKCS12', '-storepass', 'changeit'];
  execFileSync('keytool', ['-importcert', '-noprompt', '-alias', 'ca', '-file', at('ca.pem'), ...store], {
    stdio: 'pipe',
  });
  const error = await access({ authorityFile: 'trust.p12' }).catch(String);
  const command = typeof error === 'string' ? (/keytool.*$/.exec(error)?.[0] ?? '') : '';
  execFileSync('sh', ['-c', command], { cwd: folder, input: 'changeit\n', stdio: ['pipe', 'pipe', 'pipe'] });
  expect(await access({ authorityFile: 'authorities.pem' })).not.toBeNull();
});
