// The operator's files on their way to a new master, in a real shell. Each host is a folder.

import { chmodSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { sortedEnsemble } from '../../../../src/model/ensemble.js';
import { checkOperatorFiles } from '../../../../src/platforms/dcos/tasks/operator-files/check-files.js';
import { copyOperatorFiles } from '../../../../src/platforms/dcos/tasks/operator-files/copy-files.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { underFolder } from '../../../support/dcos/fake-host.js';

const [one, two, outgoing, fresh] = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4'];
const masters = [one, two, outgoing];
const marathon = '/var/lib/dcos/marathon/environment';
const mesos = '/etc/mesosphere/mesos/master.env';
const dropIn = '/etc/systemd/system/dcos-exhibitor.service.d/my limits.conf';

let root: string;
let commands: string[];
let tamper: (stdin: string) => string;
/** The folder's name has no address, because some files mention paths. */
const at = (host: string, path: string) => join(root, host.replaceAll('.', '-'), path);
function put(hosts: readonly string[], path: string, content: string | Buffer, mode = 0o644): void {
  for (const host of hosts) {
    mkdirSync(dirname(at(host, path)), { recursive: true });
    writeFileSync(at(host, path), content, { mode });
  }
}
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'succession-files-'));
  commands = [];
  tamper = (stdin) => stdin;
  mkdirSync(at(fresh, '/'));
  for (const path of ['/etc/mesosphere/roles/master', '/var/lib/dcos/cluster-id']) put(masters, path, '');
});
afterEach(() => rmSync(root, { recursive: true }));

const local = localTransport();
const transport: Transport = {
  ...local,
  run: async (host, command, options) => {
    commands.push(command);
    const folder = at(host, '');
    if (!existsSync(folder)) return { kind: 'unknown', reason: 'no route to host' };
    const script = underFolder(folder, command).replaceAll('/bootstrap/genconf', `${folder}$&`);
    const end = await local.run(host, script, { ...options, stdin: tamper(options.stdin ?? '') });
    return end.kind === 'exited' ? { ...end, stdout: end.stdout.replaceAll(folder, '') } : end;
  },
};
const reach = { transport, signal: new AbortController().signal };
const copy = (host = fresh, from = [one, two]) => copyOperatorFiles(reach, host, from);

/** The preflight of a replacement of `outgoing` by `host`; of a rebuild if both are the same. */
async function check(host = fresh, version = '1.13.9') {
  const from = sortedEnsemble(masters);
  const stages = [{ number: 1, from, ensemble: sortedEnsemble([one, two, host]), fresh: [host] }];
  const cluster = { dcos: { version }, bootstrap: { address: one, directory: '/bootstrap' } };
  // The check reads only these fields.
  const subject = { ...reach, cluster, plan: { from, down: [], stages } } as never;
  return checkOperatorFiles(subject);
}
const named = async (host: string) =>
  (await check(host)).notes.map((note) => /\/[^,]+/.exec(note)?.[0] ?? '').sort();
const about = (lines: readonly string[], path: string) => lines.filter((line) => line.includes(path));

test('a new master gets the files of all masters with their modes, and no content is shown', async () => {
  const secret = Buffer.from('PASSWORD=hunter2\n\0\u00FF', 'latin1');
  const others = [
    '/var/lib/dcos/metronome/environment',
    '/var/lib/dcos/telegraf/telegraf.d/kafka.conf',
    '/var/lib/dcos/pki/tls/certs/registry.crt',
    dropIn,
  ];
  put(masters, marathon, secret, 0o600);
  put(masters, mesos, '', 0o640);
  for (const path of others) put(masters, path, path.toUpperCase());
  chmodSync(at(one, dirname(mesos)), 0o750);
  for (const host of masters) symlinkSync('registry.crt', at(host, '/var/lib/dcos/pki/tls/certs/ab12.0'));

  const before = await check();
  expect(readdirSync(at(fresh, '/'))).toEqual([]);
  expect(before).toMatchObject({ problems: [], notes: [expect.stringContaining(marathon)] });
  const outcome = await copy();
  expect(outcome.kind).toBe('done');
  expect(readFileSync(at(fresh, marathon))).toEqual(secret);
  for (const path of [...others, mesos, '/var/lib/dcos/pki/tls/certs/ab12.0'])
    expect(readFileSync(at(fresh, path))).toEqual(readFileSync(at(one, path)));
  const modes = [marathon, mesos, dirname(mesos)].map((path) => statSync(at(fresh, path)).mode & 0o777);
  expect(modes).toEqual([0o600, 0o640, 0o750]);
  expect(readdirSync(at(fresh, '/etc/mesosphere'))).toEqual(['mesos']);
  const shown = JSON.stringify([before, outcome, commands]);
  for (const form of ['hunter2', secret.toString('base64')]) expect(shown).not.toContain(form);
  expect(await copy()).toEqual({ kind: 'done', evidence: [] });
});

test('files that may not fit the new master are named, and not copied', async () => {
  const [partial, own, large] = ['/etc/mesosphere/partial', '/etc/mesosphere/own', '/etc/mesosphere/large'];
  for (const host of masters) put([host], marathon, `JAVA_OPTS=-Xmx${host.at(-1)}g`);
  put(masters, mesos, `MESOS_HOSTNAME=${two}`);
  put([one], partial, 'x');
  put([outgoing], dropIn, 'x');
  put(masters, own, 'theirs');
  put([fresh], own, 'mine');
  put(masters, large, 'x'.repeat(2 ** 20 + 1));
  const { problems, notes } = await check();
  expect(problems).toEqual([]);
  for (const [path, word] of [
    [marathon, `another on ${two}`],
    [mesos, `on ${two} contains the address`],
    [partial, `none on ${two}`],
    [dropIn, `only the outgoing master ${outgoing}`],
    [own, 'keeps its own'],
    [large, '1 MiB'],
  ] as const)
    expect(about(notes, path)[0]).toContain(word);
  expect((await copy()).evidence).toHaveLength(5);
  expect(readdirSync(at(fresh, '/'), { recursive: true })).toEqual(['etc', 'etc/mesosphere', own.slice(1)]);
  expect(readFileSync(at(fresh, own), 'utf8')).toBe('mine');
});

test('settings that mention a path are copied only if the new master has that path', async () => {
  const plugin = '/var/lib/plugins/auth.jar';
  put([one], plugin, '');
  put([one], marathon, `PLUGIN="file://${at(one, plugin)}"\nPASSWORD=/not/a/path\n`);
  put([one], dropIn, `EnvironmentFile=${at(one, marathon)}\n`);
  const { evidence } = await copy(fresh, [one]);
  expect(evidence).toEqual([expect.stringContaining(plugin), expect.stringContaining(dropIn)]);
  expect(JSON.stringify([evidence, commands])).not.toContain('/not/a/path');
  expect(readdirSync(at(fresh, '/'))).toEqual([]);
  put([fresh], plugin, '');
  await copy(fresh, [one]);
  expect([marathon, dropIn].map((path) => existsSync(at(fresh, path)))).toEqual([true, true]);
});

test('a rebuilt master keeps its files as they are, unless it has lost its disk', async () => {
  put([one, two], marathon, 'x');
  expect(await copy(outgoing)).toEqual({ kind: 'done', evidence: [] });
  expect(existsSync(at(outgoing, marathon))).toBe(false);
  rmSync(at(outgoing, '/var/lib/dcos'), { recursive: true });
  await copy(outgoing);
  expect(readFileSync(at(outgoing, marathon), 'utf8')).toBe('x');
});

test('what is never copied is named, and for a rebuild only what the rebuild deletes', async () => {
  const kept = [
    '/etc/mesosphere/manual_host_users',
    '/etc/systemd/system/dcos-firewall.service',
    '/var/lib/dcos/keystore.jks',
  ];
  const [extras, link] = ['/opt/mesosphere/etc/mesos-master-extras', '/var/lib/dcos/exhibitor'];
  for (const path of [...kept, extras, '/opt/mesosphere/etc/dcos-service-configuration.json'])
    put(masters, path, '');
  put(masters, '/var/lib/dcos/marathon/environment.ip.marathon', '');
  for (const host of masters) symlinkSync(root, at(host, link));
  expect(await named(fresh)).toEqual([...kept, extras, link].sort());
  expect(await named(outgoing)).toEqual([extras, link]);
});

test('a copy that breaks off leaves no file, and a silent master stops the copy', async () => {
  put(masters, marathon, 'JAVA_OPTS=-Xmx8g\n');
  tamper = (stdin) => stdin.slice(0, -9);
  expect((await copy()).kind).toBe('failed');
  expect(readdirSync(at(fresh, dirname(marathon)))).toEqual([]);
  tamper = (stdin) => stdin;
  expect((await copy(fresh, [one, '10.0.0.9'])).kind).toBe('unknown');
  expect(existsSync(at(fresh, marathon))).toBe(false);
});

test('a new master on which Mesos cannot create its work folder is not ready, from 1.11 on', async () => {
  put([one], '/bootstrap/genconf/config.yaml', 'mesos_master_work_dir: /var/lib/fast/mesos\n');
  expect(await check()).toMatchObject({ problems: [], notes: [] });
  put([fresh], '/var/lib/fast', '');
  expect((await check()).problems).toMatchObject([{ kind: 'new-member-fault', host: fresh }]);
  expect((await check(fresh, '1.10.11')).problems).toEqual([]);
});

test('a link that leads nowhere on the new master is named, and does not stop the install', async () => {
  put(masters, marathon, 'JAVA_OPTS=-Xmx8g');
  mkdirSync(dirname(at(fresh, marathon)), { recursive: true });
  symlinkSync('deleted', at(fresh, marathon));
  const warning: unknown = expect.stringContaining(`${marathon} is a link that leads nowhere`);
  expect((await check()).notes).toEqual([warning]);
  expect(await copy()).toEqual({ kind: 'done', evidence: [warning] });
});
