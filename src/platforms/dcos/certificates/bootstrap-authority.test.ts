import { expect, test } from 'vitest';
import { bootstrapCaUrl, type ExhibitorTls, judgeExhibitorTls } from './bootstrap-authority.js';

const url = 'https://10.0.0.100:443';

function exhibitor(address: string, change: Partial<ExhibitorTls> = {}): ExhibitorTls {
  return { address, hasCertificates: false, isEnabled: true, curlStatus: null, ...change };
}

test.each([
  [{ bootstrap_url: 'http://10.0.0.100:80' }, url],
  [{ bootstrap_url: 'http://boot.example/path' }, 'https://boot.example:443'],
  [
    { bootstrap_url: 'http://b', exhibitor_bootstrap_ca_url: 'https://ca.example:8443' },
    'https://ca.example:8443',
  ],
  [{ bootstrap_url: 'file:///opt/dcos_install_tmp' }, null],
])('the bootstrap CA of %j is %j', (config, expected) => {
  expect(bootstrapCaUrl(config)).toBe(expected);
});

test('before 2.0, a new member needs certificates that an operator copies', () => {
  const secured = [exhibitor('10.0.0.1', { hasCertificates: true })];
  const { problems } = judgeExhibitorTls(secured, [exhibitor('10.0.0.4')], null);
  expect(problems).toMatchObject([
    { host: '10.0.0.4', remedy: expect.stringContaining('copy them') as string },
  ]);
});

test.each<[string, readonly Partial<ExhibitorTls>[], Partial<ExhibitorTls>, string | null]>([
  ['reaches the bootstrap CA', [{ hasCertificates: true }], { curlStatus: 0 }, null],
  ['does not reach it', [{ hasCertificates: true }], { curlStatus: 7 }, 'does not reach the bootstrap CA'],
  ['already has certificates', [{ hasCertificates: true }], { curlStatus: 28, hasCertificates: true }, null],
  ['can get certificates that the masters do not have', [{}], { curlStatus: 0 }, 'would use TLS'],
  ['has no certificates, as the masters', [{}], { curlStatus: 7 }, null],
  ['joins masters with disabled TLS', [{ isEnabled: false }], { curlStatus: 0 }, null],
  [
    'joins masters of which only some have certificates',
    [{ hasCertificates: true }, {}],
    { curlStatus: 0 },
    'but not on 10.0.0.2',
  ],
])('a new member that %s', (_, masters, newMember, expected) => {
  const all = masters.map((one, index) => exhibitor(`10.0.0.${index + 1}`, one));
  const { problems } = judgeExhibitorTls(all, [exhibitor('10.0.0.4', newMember)], url);
  expect(problems.length).toBe(expected === null ? 0 : 1);
  expect(problems[0]?.seen ?? '').toContain(expected ?? '');
});
