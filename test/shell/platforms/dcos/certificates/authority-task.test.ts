import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { authorityKeyPath } from '../../../../../src/platforms/dcos/enterprise-places.js';
import { testCluster, testTask } from '../../../../support/dcos/task-context.js';
import { localTransport } from '../../../../../src/remote/local.js';
import { sortedEnsemble } from '../../../../../src/model/ensemble.js';
import type { Transport } from '../../../../../src/remote/transport.js';
import {
  authorityTask,
  removeAuthorityTask,
} from '../../../../../src/platforms/dcos/tasks/certificates/authority-task.js';
import type { DcosCluster } from '../../../../../src/platforms/dcos/cluster-file.js';
import { pathInFolder } from '../../../../../src/platforms/dcos/tasks/configuration/genconf-files.js';
import { checkAuthorityKey } from '../../../../../src/platforms/dcos/examine/check-certificates.js';
import { preflightOf } from '../../../../../src/platforms/dcos/examine/check-subject.js';

const [bootstrap, holder, newMember] = ['10.0.0.100', '10.0.0.1', '10.0.0.4'];
const order = { stage: 1, newMembers: [newMember], holders: [holder, '10.0.0.2'] };
let root: string;
let cluster: DcosCluster;
let commands: string[];
let transport: Transport;

const place = (host: string, path: string): string => join(root, host, path);
const write = (path: string, text: string, mode = 0o600): void => {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  chmodSync(path, mode);
};
const newPair = (name: string): { readonly key: string; readonly certificate: string } => {
  const files = ['-keyout', join(root, `${name}.key`), '-out', join(root, `${name}.crt`)];
  const made = ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-subj', `/CN=${name}`, ...files];
  execFileSync('openssl', made, { stdio: 'ignore' });
  return {
    key: readFileSync(join(root, `${name}.key`), 'utf8'),
    certificate: readFileSync(join(root, `${name}.crt`), 'utf8'),
  };
};

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'succession-authority-'));
  commands = [];
  const local = localTransport();
  // Each host is a folder, and the user of the tests replaces root.
  transport = {
    run: (host, command, options) => {
      commands.push(command);
      const here = command
        .replaceAll('/var/lib/dcos', place(host, '/var/lib/dcos'))
        .replaceAll('/root/dcos', place(host, '/root/dcos'))
        .replaceAll('%a %u', '%a 0')
        .replaceAll('chown 0:0', ': ');
      return local.run(host, here, options);
    },
    close: () => local.close(),
  };
  cluster = { ...testCluster, dcos: { version: '2.1.2', variant: 'enterprise', security: 'strict' } };
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

function configure(certificate: string): void {
  const config = 'ca_certificate_path: genconf/ca.crt\nca_certificate_key_path: genconf/ca.key\n';
  write(place(bootstrap, '/root/dcos/genconf/config.yaml'), config);
  write(place(bootstrap, '/root/dcos/genconf/ca.crt'), certificate);
}

describe('the key of a certificate authority of the operator', () => {
  test('is copied from a master, appears in no command or output, and is removed again', async () => {
    const { key, certificate } = newPair('ours');
    configure(certificate);
    write(place(holder, authorityKeyPath), key);
    const task = authorityTask({ cluster, transport }, order);
    const { context, said } = testTask();
    const told: unknown[] = [await task.check(context)];
    expect(told[0]).toMatchObject({ kind: 'to-do', evidence: [expect.stringContaining('has no')] });
    told.push(await task.perform(context), await task.check(context), await task.perform(context));
    expect(told[1]).toEqual({ kind: 'done', evidence: [`copied from ${holder} to ${newMember}`] });
    expect(JSON.stringify(told[2])).toMatch(/"kind":"done".*"authorityKey":"[0-9a-f]{64}"/);
    expect(told[3]).toEqual({ kind: 'done', evidence: [] });
    const put = place(newMember, authorityKeyPath);
    expect(readFileSync(put, 'utf8')).toBe(key);
    expect(statSync(put).mode & 0o777).toBe(0o600);
    expect(statSync(place(newMember, '/var/lib/dcos')).mode & 0o055).toBe(0o055);
    const secret = key.split('\n')[1] ?? '';
    expect(
      [...commands, JSON.stringify(said), JSON.stringify(told)].filter((text) => text.includes(secret)),
    ).toEqual([]);

    const gone = removeAuthorityTask({ cluster, transport }, 2, [newMember]);
    const none = testTask({ authorityKey: null }).context;
    expect(await gone.check(none)).toMatchObject({ kind: 'done' });
    const later = testTask({ authorityKey: 'a digest' }).context;
    expect(await gone.check(later)).toMatchObject({ kind: 'to-do' });
    expect(await gone.perform(later)).toMatchObject({ kind: 'done' });
    expect(existsSync(put)).toBe(false);
    expect(await gone.check(later)).toMatchObject({ kind: 'done' });
    const silent: Transport = {
      ...transport,
      run: () => Promise.resolve({ kind: 'unknown', reason: 'dead' }),
    };
    const dead = removeAuthorityTask({ cluster, transport: silent }, 2, [newMember]);
    await dead.perform(later);
    expect(JSON.stringify(await dead.check(later))).toContain('remove /var/lib/dcos/pki');
  });

  test('is removed after an incomplete copy, and another key stays', async () => {
    const { key, certificate } = newPair('ours');
    configure(certificate);
    const other = newPair('theirs').key;
    write(place(newMember, authorityKeyPath), key);
    write(place('10.0.0.5', authorityKeyPath), other);
    const gone = removeAuthorityTask({ cluster, transport }, 2, [newMember, '10.0.0.5']);
    const { context } = testTask();
    expect(await gone.check(context)).toEqual({
      kind: 'to-do',
      evidence: [expect.stringContaining(newMember)],
    });
    await gone.perform(context);
    expect(existsSync(place(newMember, authorityKeyPath))).toBe(false);
    expect(readFileSync(place('10.0.0.5', authorityKeyPath), 'utf8')).toBe(other);
    expect(JSON.stringify(await gone.check(context))).toMatch(/"done".*10\.0\.0\.5 has a key/);
  });

  test('is read from a file with mode 600 that belongs to the certificate', async () => {
    const { key, certificate } = newPair('ours');
    configure(certificate);
    const file = join(root, 'given.key');
    const task = authorityTask({ cluster: { ...cluster, customCaKeyFile: file }, transport }, order);
    const perform = () => task.perform(testTask().context);
    write(file, key, 0o644);
    expect(await perform()).toMatchObject({
      kind: 'failed',
      evidence: [expect.stringContaining('chmod 600')],
    });
    write(file, newPair('theirs').key);
    expect(await perform()).toMatchObject({
      kind: 'failed',
      evidence: [expect.stringMatching(`${file} .*certificate`)],
    });
    write(file, key);
    write(place(newMember, authorityKeyPath), newPair('other').key);
    expect(await perform()).toMatchObject({
      kind: 'failed',
      reason: expect.stringMatching(`${newMember} .*${authorityKeyPath}`) as string,
    });
    rmSync(place(newMember, authorityKeyPath));
    expect(await perform()).toMatchObject({ kind: 'done' });
  });

  test('is reported as missing before the run', async () => {
    const { certificate } = newPair('ours');
    configure(certificate);
    const from = sortedEnsemble([holder]);
    const stage = { number: 1, from, ensemble: sortedEnsemble([newMember]), fresh: [newMember] };
    const plan = { from, down: [], stages: [stage] };
    const preflight = preflightOf({ cluster, transport }, plan, testTask().context);
    const found = await checkAuthorityKey(preflight);
    expect(found.problems.map((fault) => fault.host)).toEqual([newMember]);
    expect(found.problems[0]?.seen).toContain(`${holder} has no `);
    expect(found.problems[0]?.remedy).toContain('customCaKeyFile');
    write(place(holder, authorityKeyPath), newPair('theirs').key);
    const wrong = await checkAuthorityKey(preflight);
    expect(wrong.problems.map((fault) => fault.host)).toEqual([holder, newMember]);
  });

  test('is not copied when config.yaml names no certificate, or an invalid one', async () => {
    write(place(bootstrap, '/root/dcos/genconf/config.yaml'), 'security: strict\n');
    const task = authorityTask({ cluster, transport }, order);
    const { context } = testTask();
    expect(await task.check(context)).toMatchObject({ kind: 'done', outputs: { authorityKey: null } });
    configure('no certificate');
    expect(await task.check(context)).toMatchObject({ kind: 'refused', failure: { code: 'authority' } });
  });
});

test.each([
  ['genconf/ca.crt', 'genconf/ca.crt'],
  ['./genconf/ca.crt', 'genconf/ca.crt'],
  // The root folder of the installer's container is the installer's folder.
  ['/genconf/ca.crt', 'genconf/ca.crt'],
  ['', null],
  [undefined, null],
])('the file %j of config.yaml is %j', (path, expected) => {
  expect(pathInFolder(path)).toBe(expected);
});
