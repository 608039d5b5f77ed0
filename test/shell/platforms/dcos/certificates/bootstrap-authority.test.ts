// Real scripts and curl against a CA on this machine. Each host is a folder.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../support/dcos/task-context.js';
import { listening } from '../../../../support/network/local-servers.js';
import { type KeyPair, makeAuthority } from '../../../../../tools/dcos-lab/stand-ins/web/certificates.js';
import { sortedEnsemble } from '../../../../../src/model/ensemble.js';
import { localTransport } from '../../../../../src/remote/local.js';
import type { DcosHosts } from '../../../../../src/platforms/dcos/cluster-file.js';
import { exhibitorArtifacts, presharedKeyPath } from '../../../../../src/platforms/dcos/enterprise-places.js';
import { preflightOf } from '../../../../../src/platforms/dcos/examine/check-subject.js';
import { checkBootstrapAuthority } from '../../../../../src/platforms/dcos/tasks/certificates/bootstrap-authority.js';
import { certificatesTask } from '../../../../../src/platforms/dcos/tasks/certificates/certificates.js';
import { bootstrapCaUrl } from '../../../../../src/platforms/dcos/tasks/certificates/exhibitor-prospects.js';
import {
  exhibitorTlsTask,
  withExhibitorCertificates,
} from '../../../../../src/platforms/dcos/tasks/certificates/exhibitor-tls-task.js';

const [bootstrap, first, second, newMember] = ['10.0.0.100', '10.0.0.1', '10.0.0.2', '10.0.0.4'];
const masters = [first, second];
const genconf = '/root/dcos/genconf';
const secret = 'a"b\\c $key';
let ours: KeyPair;
let foreign: KeyPair;
let root: string;
let hosts: DcosHosts;
let commands: string[];
let server: Server;
/** The key of the running CA, and the keys that it has received. */
let caKey: string;
let received: string[];

const place = (host: string, path: string): string => join(root, host, path);
const remove = (host: string, path: string): void => rmSync(place(host, path), { recursive: true });
function write(host: string, path: string, content: string): void {
  mkdirSync(dirname(place(host, path)), { recursive: true });
  writeFileSync(place(host, path), content);
}
function certify(host: string, { certificate } = ours): void {
  for (const name of ['root-cert.pem', 'client-cert.pem', 'client-key.pem', 'truststore.jks'])
    write(host, `${exhibitorArtifacts}/${name}`, certificate);
}
function configure(host: string, isEnabled: boolean, isRequired = false): void {
  const settings = `EXHIBITOR_TLS_ENABLED=${isEnabled}\nEXHIBITOR_TLS_REQUIRED=${isRequired}\n`;
  write(host, '/opt/mesosphere/etc/exhibitor', settings);
}
const withoutTls = (): void => masters.forEach((master) => remove(master, exhibitorArtifacts));

beforeAll(async () => {
  [ours, foreign] = await Promise.all([
    makeAuthority('ours', ['IP:127.0.0.1']),
    makeAuthority('foreign', ['IP:127.0.0.1']),
  ]);
});

beforeEach(async () => {
  root = mkdtempSync(join(tmpdir(), 'succession-bootstrap-ca-'));
  [commands, received, caKey] = [[], [], secret];
  server = createServer({ key: ours.key, cert: ours.certificate }, (request, response) => {
    void text(request).then((body) => {
      const { psk } = JSON.parse(body) as { psk: string };
      received.push(psk);
      const status = psk === caKey ? 400 : 401;
      return response.writeHead(request.url === '/csr/v1/sign' ? status : 404).end();
    });
  });
  const port = await listening(server);
  const local = localTransport();
  hosts = {
    cluster: { ...testCluster, dcos: { version: '2.1.2', variant: 'enterprise', security: 'disabled' } },
    transport: {
      ...local,
      run: (host, command, options) => {
        commands.push(command);
        const here = command
          .replaceAll(/\/(?:var\/lib|root|run)\/dcos|\/opt\/mesosphere/g, (path) => place(host, path))
          .replaceAll('127.0.0.1:443/', `127.0.0.1:${port}/`);
        return local.run(host, here, options);
      },
    },
  };
  write(bootstrap, `${genconf}/config.yaml`, 'bootstrap_url: http://127.0.0.1\n');
  write(bootstrap, `${genconf}/ca/root-cert.pem`, ours.certificate);
  write(bootstrap, `${genconf}/ca/psk`, `${secret}\n`);
  for (const master of masters) {
    certify(master);
    configure(master, true);
    write(master, presharedKeyPath, secret);
  }
});

afterEach(() => {
  server.close();
  rmSync(root, { recursive: true, force: true });
});

function preflight(fresh = newMember) {
  const from = sortedEnsemble(masters);
  const stage = { number: 1, from, ensemble: sortedEnsemble([first, fresh]), fresh: [fresh] };
  return checkBootstrapAuthority(preflightOf(hosts, { from, down: [], stages: [stage] }, testTask().context));
}

test.each([
  [{ bootstrap_url: 'http://10.0.0.100:80' }, 'https://10.0.0.100:443'],
  [{ bootstrap_url: 'http://boot.example/path' }, 'https://boot.example:443'],
  [
    { bootstrap_url: 'http://b', exhibitor_bootstrap_ca_url: 'https://ca.example:8443' },
    'https://ca.example:8443',
  ],
  [{ bootstrap_url: 'file:///opt/dcos_install_tmp' }, null],
])('the bootstrap CA of %j is %j', (config, expected) => {
  expect(bootstrapCaUrl(config)).toBe(expected);
});

describe('the preflight', () => {
  test.each<[string, () => unknown, string]>([
    ['the CA accepts the key of genconf/', () => {}, `key in ${genconf}/ca/psk of ${bootstrap}`],
    ['only the masters still have the key', () => remove(bootstrap, `${genconf}/ca/psk`), `of ${first}`],
    ['the CA has no key', () => (caKey = ''), 'without a preshared key'],
    ['the host has the key', () => write(newMember, presharedKeyPath, `${secret}\n`), 'key in its'],
    [
      'the host has certificates, and no CA runs',
      () => [certify(newMember), server.close()],
      'same root-cert.pem',
    ],
    [
      'a CA of the operator has the key of the masters',
      () => {
        write(bootstrap, `${genconf}/config.yaml`, 'exhibitor_bootstrap_ca_url: https://127.0.0.1:443/\n');
        write(bootstrap, `${genconf}/ca/psk`, 'unused');
      },
      `of ${first}`,
    ],
  ])('passes if %s', async (_, arrange, note) => {
    arrange();
    const hadKey = existsSync(place(newMember, presharedKeyPath));
    expect(await preflight()).toMatchObject({ problems: [], notes: [expect.stringContaining(note)] });
    expect(existsSync(place(newMember, presharedKeyPath))).toBe(hadKey);
  });

  test.each<[string, () => unknown, string]>([
    ['no CA runs', () => server.close(), 'does not reach the bootstrap CA'],
    ['the running CA has another key', () => (caKey = 'other'), `refuses the key in ${genconf}/ca/psk`],
    ['the host has another key', () => write(newMember, presharedKeyPath, 'other'), 'refuses the key in its'],
    [
      'nobody has the key',
      () => [remove(bootstrap, `${genconf}/ca/psk`), masters.map((one) => remove(one, presharedKeyPath))],
      'none was found',
    ],
    ['genconf/ca is lost', () => remove(bootstrap, `${genconf}/ca`), 'restore genconf/ca'],
    ['the masters have another root', () => masters.map((one) => certify(one, foreign)), 'does not trust'],
    [
      'the masters use only static certificates',
      () => masters.map((one) => configure(one, false)),
      'no bootstrap CA signs',
    ],
    ['the host has certificates of another cluster', () => certify(newMember, foreign), 'is not that of'],
    [
      'the certificates of the host are incomplete',
      () => [certify(newMember), remove(newMember, `${exhibitorArtifacts}/truststore.jks`)],
      'lacks truststore.jks',
    ],
    ['only some masters have certificates', () => remove(second, exhibitorArtifacts), `but not on ${second}`],
    ['only the host would get a certificate', () => [withoutTls(), (caKey = '')], 'would use TLS'],
    ['only the host would get one, when the CA runs', () => [withoutTls(), server.close()], 'would use TLS'],
    ['only the host has certificates', () => [withoutTls(), certify(newMember)], 'would use TLS'],
    [
      'TLS is required, but not in use',
      () => [withoutTls(), configure(first, true, true)],
      'exhibitor_tls_required',
    ],
  ])('refuses if %s', async (_, arrange, seen) => {
    arrange();
    const result = await preflight();
    expect(result).toMatchObject({
      problems: [{ seen: expect.stringContaining(seen) as string }],
      notes: [],
    });
  });

  test('sends no key to a server with another root', async () => {
    server.setSecureContext({ key: foreign.key, cert: foreign.certificate });
    write(newMember, presharedKeyPath, secret);
    expect((await preflight()).problems).toMatchObject([
      { seen: expect.stringContaining('does not answer as the CA') as string },
    ]);
    expect(received).toEqual([]);
  });

  test('lets a rebuild keep certificates, or get missing ones', async () => {
    remove(second, exhibitorArtifacts);
    expect((await preflight(second)).problems).toEqual([]);
    certify(second);
    server.close();
    expect((await preflight(second)).problems).toEqual([]);
  });
});

const task = () => exhibitorTlsTask(hosts, 1, { masters, newMembers: [newMember] });
const noAnswer = () => Promise.resolve({ kind: 'unknown', reason: 'dead' } as const);

describe('the task before a stage', () => {
  test('copies the key, which appears in no command or output', async () => {
    const { context, said } = testTask();
    const told = [await task().check(context), await task().perform(context), await task().check(context)];
    expect(told.map(({ kind }) => kind)).toEqual(['to-do', 'done', 'done']);
    expect(await task().perform(context)).toEqual({ kind: 'done', evidence: [] });
    const file = place(newMember, presharedKeyPath);
    expect([readFileSync(file, 'utf8'), statSync(file).mode & 0o777]).toEqual([secret, 0o600]);
    expect(statSync(dirname(file)).mode & 0o777).toBe(0o755);
    const shown = JSON.stringify([commands, said, told, await preflight()]);
    for (const form of ['c $key', Buffer.from(secret).toString('base64')]) expect(shown).not.toContain(form);
  });

  test('fails if the CA has ended since the preflight', async () => {
    server.close();
    expect(await task().check(testTask().context)).toMatchObject({ kind: 'to-do' });
    expect(await task().perform(testTask().context)).toMatchObject({
      kind: 'failed',
      remedy: expect.stringContaining('--version') as string,
    });
  });

  test('copies no key if the masters use no TLS', async () => {
    withoutTls();
    expect(await task().check(testTask().context)).toMatchObject({ kind: 'done' });
    expect(received).toEqual(['']);
  });

  test('is not done while no master answers', async () => {
    hosts = { ...hosts, transport: { ...hosts.transport, run: noAnswer } };
    expect(await task().check(testTask().context)).toMatchObject({ kind: 'to-do' });
  });
});

describe('a master that was installed without certificates', () => {
  const done = { kind: 'done', evidence: [] } as const;
  const afterInstall = () =>
    withExhibitorCertificates(
      { ...hosts, signal: testTask().context.signal },
      { address: newMember, masters },
      done,
    );

  test('fails its install, unless the others have none either', async () => {
    configure(newMember, true);
    expect(await afterInstall()).toMatchObject({
      kind: 'failed',
      remedy: expect.stringContaining('systemctl restart dcos-exhibitor') as string,
    });
    withoutTls();
    expect(await afterInstall()).toBe(done);
  });

  test('holds up the check after the stage until it has them', async () => {
    const all = [...masters, newMember];
    for (const host of all) write(host, '/var/lib/dcos/cluster-id', 'id');
    const after = certificatesTask(hosts, { stage: 1, masters: all, newMembers: [newMember] });
    expect(await after.check(testTask().context)).toEqual({
      kind: 'to-do',
      evidence: [expect.stringContaining(`${newMember}: it has no ${exhibitorArtifacts}`)],
    });
    certify(newMember);
    expect(await after.check(testTask().context)).toMatchObject({ kind: 'done' });
  });
});
