// The transport runs the scripts of every host on this machine. A temporary folder has the programs of DC/OS.

import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../../test/support/dcos/task-context.js';
import { sortedEnsemble } from '../../../../model/ensemble.js';
import { localTransport } from '../../../../remote/local.js';
import type { Transport } from '../../../../remote/transport.js';
import { decommissionTask } from './decommission.js';
import { cockroachRemedy, etcdRemedy } from './remedies.js';
import { checkStores } from '../../examine/check-stores.js';
import { preflightOf } from '../../examine/check-subject.js';
import type { ListedPlan } from '../agents/agent-rounds.js';
import type { DcosCluster } from '../../cluster-file.js';

const cluster = { ...testCluster, dcos: { ...testCluster.dcos, version: '2.1.2' } } as const;
const plan = { from: sortedEnsemble(cluster.masters), down: [], stages: [] };
const check = (of: DcosCluster = cluster, planned: ListedPlan = plan) =>
  checkStores(preflightOf({ cluster: of, transport }, planned, testTask().context));
let root: string;

beforeEach(async () => {
  root = await mkdtemp(join(tmpdir(), 'stores-'));
  for (const host of cluster.masters) {
    await program(host, 'detect_ip', `echo ${host}`);
    await program(host, 'dcos-shell', 'exec "$(dirname "$0")/$@"');
    await program(host, 'cockroach', `cat <<'END'\n${ranges(0)}END`);
    await program(host, 'dcos-etcdctl', `[ "$*" = diagnostic ] || exit 2; cat <<'END'\n${members(host)}END`);
  }
});

afterEach(async () => {
  await rm(root, { recursive: true, force: true });
});

async function program(host: string, name: string, script: string): Promise<void> {
  const bin = join(root, host, 'opt/mesosphere/bin');
  await mkdir(bin, { recursive: true });
  await writeFile(join(bin, name), `#!/bin/sh\n${script}\n`);
  await chmod(join(bin, name), 0o755);
}

function ranges(lacking: number): string {
  const rows = cluster.masters.map(
    (host, index) => `${index + 1},${host}:26257,0,${index === 0 ? lacking : 0},false`,
  );
  return `id,address,ranges_unavailable,ranges_underreplicated,is_decommissioning\n${rows.join('\n')}\n`;
}

function members(host: string): string {
  const list = cluster.masters.map(
    (one, index) => `{"ID":${index + 1},"name":"etcd-${one}","peerURLs":["https://${one}:2380"]}`,
  );
  const self = cluster.masters.indexOf(host) + 1;
  return `cmd \`member list -w json\`, exit status: \`0\`, stdout: \`{"header":{"member_id":${self}},"members":[${list.join()}]}\`, stderr: \`None\`\n`;
}

const transport: Transport = {
  ...localTransport(),
  run: (host, command, options) =>
    localTransport().run(
      host,
      command
        .replaceAll('/opt/mesosphere', join(root, host, 'opt/mesosphere'))
        .replaceAll('/run/dcos', join(root, host, 'run/dcos'))
        .replaceAll('systemctl cat ', `cat ${join(root, host)}/`),
      options,
    ),
};

const seen = async (): Promise<readonly string[]> =>
  (await check()).problems.map(({ host, seen: what }) => `${host}: ${what}`);

test('reports both databases as healthy before a run', async () => {
  expect(await check()).toEqual({
    problems: [],
    outputs: {},
    notes: [expect.stringContaining('CockroachDB and etcd')],
  });
});

// The manual of DC/OS Enterprise: `cockroach` until 1.13, `bouncer` since 2.0.
test.each(['cockroach', 'bouncer'])('uses the certificate of root in %s', async (folder) => {
  for (const host of cluster.masters) {
    const pki = join(root, host, 'run/dcos/pki');
    for (const name of ['cockroach', 'bouncer']) await mkdir(join(pki, name), { recursive: true });
    await writeFile(join(pki, folder, 'client.root.crt'), '');
    const refusal = `case "$*" in *" --certs-dir=${pki}/${folder} "*) ;; *) exit 1 ;; esac`;
    await program(host, 'cockroach', `${refusal}\ncat <<'END'\n${ranges(0)}END`);
  }
  expect((await check()).problems).toEqual([]);
});

test('refuses a run with under-replicated ranges', async () => {
  await program('10.0.0.1', 'cockroach', `cat <<'END'\n${ranges(4)}END`);
  expect(await seen()).toEqual([expect.stringContaining('CockroachDB: 4 ranges')]);
});

test('reports missing programs before a run and after a stage', async () => {
  for (const host of cluster.masters)
    for (const name of ['cockroach', 'dcos-etcdctl']) await rm(join(root, host, 'opt/mesosphere/bin', name));
  const text = (await seen()).join('\n');
  expect(text).toMatch(/CockroachDB: .*10\.0\.0\.1: /);
  expect(text).toContain('etcd: ');
  const order = { stage: 1, masters: cluster.masters, left: ['10.0.0.9'], fresh: [], down: [], late: [] };
  const reading = await decommissionTask({ cluster, transport }, order).check(testTask().context);
  expect(reading.kind).toBe('to-do');
});

test('lists in the evidence what was checked', async () => {
  const order = { stage: 1, masters: cluster.masters, left: ['10.0.0.9'], fresh: [], down: [], late: [] };
  expect(await decommissionTask({ cluster, transport }, order).check(testTask().context)).toEqual({
    kind: 'done',
    isRoutine: true,
    evidence: [
      expect.stringContaining('CockroachDB: all ranges'),
      expect.stringMatching(/^etcd: .*10\.0\.0\.1, 10\.0\.0\.2, 10\.0\.0\.3 /),
      expect.stringMatching(/^not checked: .*10\.0\.0\.9/),
    ],
  });
});

test('accepts stopped databases when DC/OS waits for all masters and one is dead', async () => {
  const down = ['10.0.0.3'];
  const at = async (version: string) =>
    check({ ...cluster, dcos: { ...cluster.dcos, version } }, { ...plan, down });
  const silent = 'echo "cannot dial server" >&2; exit 1';
  for (const host of cluster.masters) {
    await program(host, 'cockroach', silent);
    await program(host, 'dcos-etcdctl', silent);
  }
  expect((await at('2.1.2')).problems.length).toBeGreaterThan(1);
  const { problems, notes } = await at('2.1.0');
  expect(problems).toEqual([]);
  expect(notes.join('\n')).toMatch(/^CockroachDB: .*\netcd on 10\.0\.0\.1: .*10\.0\.0\.3$/ms);
});

function oneDoesNotLive(gone: string): string {
  return `cat <<'END'
id,address,ranges_unavailable,ranges_underreplicated,is_decommissioning,is_live
1,10.0.0.1:26257,3,3,${gone},true
2,10.0.0.2:26257,0,0,false,false
3,10.0.0.3:26257,0,0,false,false
END`;
}

test('accepts unavailable ranges only while a restarted master waits for a dead one', async () => {
  const down = ['10.0.0.3'];
  const at = async (gone: string, version = '1.13.9') => {
    await program('10.0.0.1', 'cockroach', oneDoesNotLive(gone));
    const dcos = { ...cluster.dcos, version };
    return check({ ...cluster, dcos }, { ...plan, down });
  };
  expect(await at('false')).toEqual({
    problems: [],
    outputs: {},
    notes: [expect.stringMatching(/^CockroachDB: .*10\.0\.0\.2 .*10\.0\.0\.3$/)],
  });
  expect((await at('true')).problems.map((one) => one.seen)).toEqual([
    expect.stringMatching(/10\.0\.0\.1 .*decommissioned/),
  ]);
  expect((await at('false', '1.13.10')).problems.map((one) => one.seen)).toEqual([
    expect.stringContaining('3 ranges'),
  ]);
});

test('accepts disabled etcd on all masters, but not on some', async () => {
  const wanted = '/opt/mesosphere/etc/calico/calico_enabled';
  for (const host of cluster.masters) {
    const unit = `[Unit]\nConditionPathExists=${join(root, host)}${wanted}\n`;
    await writeFile(join(root, host, 'dcos-etcd.service'), unit);
    await program(host, 'dcos-etcdctl', 'echo "dial tcp: connection refused" >&2; exit 1');
  }
  const { problems, notes } = await check();
  expect(problems).toEqual([]);
  expect(notes[0]).toMatch(/CockroachDB$/);
  expect(notes[1]).toMatch(/^etcd: disabled .*calico_enabled$/);
  const order = { stage: 1, masters: cluster.masters, left: ['10.0.0.9'], fresh: [], down: [], late: [] };
  const after = await decommissionTask({ cluster, transport }, order).check(testTask().context);
  expect(after).toMatchObject({ kind: 'done' });
  expect(JSON.stringify(after)).toContain('etcd: disabled');
  await mkdir(join(root, '10.0.0.1/opt/mesosphere/etc/calico'), { recursive: true });
  await writeFile(join(root, `10.0.0.1${wanted}`), '');
  await program('10.0.0.1', 'dcos-etcdctl', `cat <<'END'\n${members('10.0.0.1')}END`);
  expect((await seen()).join('\n')).toMatch(/etcd: on 10\.0\.0\.2: disabled.*\n.*on 10\.0\.0\.3: disabled/);
});

test('says that there was no database to check before DC/OS has one', async () => {
  const order = { stage: 1, masters: cluster.masters, left: ['10.0.0.9'], fresh: [], down: [], late: [] };
  const reading = await decommissionTask({ cluster: testCluster, transport }, order).check(
    testTask().context,
  );
  expect(reading).toMatchObject({
    evidence: expect.arrayContaining([expect.stringContaining('neither CockroachDB nor etcd')]) as unknown,
  });
});

test.each([
  ['1.13.9', 'open', 'disabled', '--insecure'],
  ['1.13.9', 'enterprise', 'strict', '--certs-dir=/run/dcos/pki/cockroach'],
  ['2.1.2', 'enterprise', 'permissive', '--certs-dir=/run/dcos/pki/bouncer'],
] as const)(
  'the commands in the remedies for %s %s work as typed',
  async (version, variant, security, access) => {
    const [master = ''] = cluster.masters;
    await program(master, 'cockroach', 'echo "$*"');
    await program(master, 'dcos-etcdctl', 'echo "$*"');
    const typed = async (remedy: string) =>
      transport.run(
        master,
        `sudo() { "$@"; }\n${remedy.split('`')[1]?.replaceAll('/run/dcos', '/run/"dcos"')}`,
        {
          timeoutMs: 10_000,
          signal: testTask().context.signal,
        },
      );
    const of = { ...cluster, dcos: { version, variant, security } };
    expect(await typed(etcdRemedy(of))).toMatchObject({ status: 0, stdout: 'diagnostic\n' });
    expect(await typed(cockroachRemedy(of))).toMatchObject({
      status: 0,
      stdout: `node status --all ${access} --host=${master}\n`,
    });
  },
);
