// A new host that has had DC/OS is refused once, with a command that empties it. The host is a folder, and the
// scripts and that command run in a real shell.

import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import * as z from 'zod';
import type { NewHostFinding } from '../../../../src/engine/contract/used-host.js';
import { describeEnsemble, sortedEnsemble } from '../../../../src/model/ensemble.js';
import { commonFields, operate } from '../../../../src/operations/operate.js';
import { changeFields } from '../../../../src/operations/planning/change-request.js';
import { planLive } from '../../../../src/operations/planning/live-plan.js';
import { parseDcosFile } from '../../../../src/platforms/dcos/live-cluster.js';
import { observeMaster } from '../../../../src/platforms/dcos/observe/observe-master.js';
import { findUsedHosts } from '../../../../src/platforms/dcos/examine/used-hosts.js';
import type { LiveCluster } from '../../../../src/platforms/contract/live-cluster.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { type FakeHost, fakeHost } from '../../../support/dcos/fake-host.js';
import { testCluster } from '../../../support/dcos/task-context.js';
import { examined } from '../../../support/examination.js';

const newHost = '10.0.0.4';
const ours = sortedEnsemble(testCluster.masters);
const listOf = (...addresses: readonly string[]): string => describeEnsemble(sortedEnsemble(addresses));
const formerList = listOf('10.0.0.1', '10.0.0.2', newHost);
const { signal } = new AbortController();

let host: FakeHost;
let listOfMasters: string;
let config: string;
beforeEach(() => {
  host = fakeHost();
  listOfMasters = describeEnsemble(ours);
  config = 'resolvers: [10.0.0.53]\n';
  host.program('sudo', 'exec "$@"');
  mkdirSync(join(host.folder, 'running'));
  host.program(
    'systemctl',
    `cd '${host.folder}'
case $1 in
  list-units) case $* in *dcos-*) ls running | sed 's/$/ loaded active running A part of dcos-x/' ;; esac ;;
  show) if [ "$3" = MainPID ]; then echo MainPID=0; elif [ -e "running/$4" ]; then echo ActiveState=active; else echo ActiveState=inactive; fi ;;
  is-enabled) [ -e enabled ] && echo enabled ;;
  stop) shift; [ ! -e hangs ] && cd running && rm "$@" ;;
esac`,
  );
});
afterEach(() => host.end());

const transport: Transport = {
  run: async (address, command, options) => {
    if (address === newHost) {
      const end = await host.run(address, command, options);
      return end.kind === 'exited' ? { ...end, stdout: end.stdout.replaceAll(host.folder, '') } : end;
    }
    if (address === testCluster.bootstrap.address)
      return { kind: 'exited', status: 0, stdout: `text:${btoa(config)}\n`, stderr: '' };
    if (!testCluster.masters.includes(address)) return { kind: 'unknown', reason: 'no route' };
    const stdout = `exhibitor=active\nprocess=b/1/1\nenabled=yes\nmyid=1\nzooCfg=\nonDisk=${listOfMasters}\nloaded=${listOfMasters}\nstamp=\ndata=yes\ndcos=yes\nprogress=\nunits=\n`;
    return { kind: 'exited', status: 0, stdout, stderr: '' };
  },
  close: () => Promise.resolve(),
};

function find(version = '1.9.10', address = newHost): Promise<readonly NewHostFinding[]> {
  const cluster = { ...testCluster, dcos: { ...testCluster.dcos, version } };
  return findUsedHosts({ cluster, transport, signal }, [address], ours);
}

/** Types the printed command on the host. Returns what was seen, and the status of the command. */
async function typeRemedy(version?: string) {
  const [found] = await find(version);
  if (found?.kind !== 'removable') return expect.fail(JSON.stringify(found));
  const end = await host.run(newHost, found.command, { timeoutMs: 10_000, signal });
  return { seen: found.seen, status: end.kind === 'exited' ? end.status : null };
}

const has = (path: string): boolean => existsSync(join(host.folder, path));

function master(list: string, ...running: readonly string[]): void {
  host.put('/opt/mesosphere/etc/exhibitor', `EXHIBITOR_STATICENSEMBLE=${list}\n`);
  host.put('/var/lib/dcos/exhibitor/zookeeper/snapshot/version-2/snapshot.1', 'data');
  for (const path of ['/etc/mesosphere/roles/master', '/etc/systemd/system/dcos.target']) host.put(path, '');
  for (const unit of ['dcos-exhibitor.service', ...running]) {
    host.put(`/etc/systemd/system/${unit}`, '');
    host.put(`/etc/systemd/system/dcos.target.wants/${unit}`, '');
  }
  for (const unit of running) host.put(`/running/${unit}`, '');
}

const operatorFiles = [
  '/var/lib/dcos/.dcos-bootstrap-ca-psk',
  '/var/lib/dcos/exhibitor-tls-artifacts/client-key.pem',
  '/var/lib/dcos/pki/tls/CA/private/custom_ca.key',
  '/var/lib/dcos/marathon/environment',
  '/etc/mesosphere/mesos/master.env',
  '/etc/mesosphere/manual_host_users',
  '/etc/systemd/system/dcos-backup.timer',
  '/running/dcos-backup.timer',
];

test('what an operator puts on a fresh host is no leftover', async () => {
  for (const path of operatorFiles) host.put(path, 'x');
  expect(await find('2.1.2')).toEqual([]);
});

test('all paths of a fenced master are listed, and one command empties it', async () => {
  master(formerList);
  for (const path of operatorFiles) host.put(path, 'x');
  const { seen, status } = await typeRemedy();
  expect(status).toBe(0);
  expect(seen.match(/(?<= )\/[^ ,]+/g)?.sort()).toEqual([
    '/etc/mesosphere/roles',
    '/etc/systemd/system/dcos.target',
    '/etc/systemd/system/dcos.target.wants',
    '/opt/mesosphere',
    '/var/lib/dcos/exhibitor',
  ]);
  expect(await find()).toEqual([]);
  expect(await observeMaster({ transport, signal }, newHost)).toMatchObject({ hasData: false });
  expect(operatorFiles.filter((path) => !has(path))).toEqual([]);
});

test('the command keeps the data of ZooKeeper and Mesos, and deletes nothing if it can’t', async () => {
  master(formerList);
  host.put('/var/lib/dcos/mesos/master/replicated_log/LOG', 'registry');
  const copies = (name: string): readonly string[] =>
    readdirSync(join(host.folder, 'var/lib/dcos'), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith(`/${name}`))
      .map(
        (path) => `${path.split(/[./]/)[0]} ${readFileSync(join(host.folder, 'var/lib/dcos', path), 'utf8')}`,
      );
  host.program('sync', '[ -e "$0.works" ] || { touch "$0.works"; exit 1; }');
  expect((await typeRemedy()).status).toBe(1);
  expect(copies('snapshot.1')).toContain('exhibitor data');

  expect((await typeRemedy()).status).toBe(0);
  expect(await find()).toEqual([]);
  expect(new Set([...copies('snapshot.1'), ...copies('LOG')])).toEqual(
    new Set(['set-aside data', 'set-aside registry']),
  );
});

test('paths that the operator has deleted are not listed', async () => {
  host.put('/etc/systemd/system/dcos.target', '');
  expect((await typeRemedy()).seen.match(/(?<= )\/[^ ,]+/g)).toEqual(['/etc/systemd/system/dcos.target']);
});

test('a former master that still runs is stopped, and gets name servers that work', async () => {
  master(formerList, 'dcos-exhibitor.service', 'dcos-gen-resolvconf.timer');
  host.put('/etc/resolv.conf', '# by DC/OS\nsearch a.example\nnameserver 198.51.100.1\n');
  expect((await typeRemedy()).status).toBe(0);
  expect(readdirSync(join(host.folder, 'running'))).toEqual([]);
  expect(readFileSync(join(host.folder, 'etc/resolv.conf'), 'utf8')).toBe(
    'search a.example\nnameserver 10.0.0.53\n',
  );
  expect(await find()).toEqual([]);
});

test('nothing is deleted if the stop fails', async () => {
  master(formerList, 'dcos-exhibitor.service');
  host.put('/hangs', '');
  expect((await typeRemedy()).status).toBe(1);
  expect(has('/var/lib/dcos/exhibitor')).toBe(true);
});

test('the log of Mesos is found in the folder of config.yaml, whose name is no command', async () => {
  config = `mesos_master_work_dir: "/var/lib/a b;$(touch x)"\n`;
  host.put('/var/lib/a b;$(touch x)/replicated_log/LOG', 'x');
  host.put('/var/lib/a b;$(touch x)/other', 'x');
  expect((await typeRemedy('2.1.2')).status).toBe(0);
  expect(readdirSync(join(host.folder, 'var/lib/a b;$(touch x)'))).toEqual(['other']);
});

test.each([
  ['1.9.10', false],
  ['1.11.12', true],
])('%s: a link at /opt/mesosphere stays if the installer accepts it', async (version, stays) => {
  host.put('/disk/active/x', '');
  mkdirSync(join(host.folder, 'opt'));
  symlinkSync(join(host.folder, 'disk'), join(host.folder, 'opt/mesosphere'));
  await typeRemedy(version);
  expect(has('/opt/mesosphere')).toBe(stays);
  expect(await find(version)).toEqual([]);
});

test.each<[string, () => void]>([
  [
    'a master of another cluster',
    () => master(listOf(newHost, '10.0.0.5', '10.0.0.6'), 'dcos-exhibitor.service'),
  ],
  ['the only master of another cluster', () => master(listOf(newHost), 'dcos-exhibitor.service')],
  [
    'a master of a cluster that still lists one of our addresses',
    () => master(listOf('10.0.0.1', newHost, '10.0.0.6'), 'dcos-exhibitor.service'),
  ],
  ['a master without a static list', () => master('', 'dcos-mesos-master.service')],
  ['an agent', () => master(describeEnsemble(ours), 'dcos-mesos-slave-public.service')],
  [
    'a stopped master of another cluster that starts after a reboot',
    () => {
      master(listOf(newHost));
      host.put('/enabled', '');
    },
  ],
  [
    'a master of this cluster, which the cluster file lacks',
    () => {
      master(formerList, 'dcos-exhibitor.service');
      listOfMasters = formerList;
    },
  ],
])('%s gets no command that stops or deletes', async (_, make) => {
  make();
  const found = await find();
  expect(found).toMatchObject([{ kind: 'in-use', address: newHost }]);
  expect(JSON.stringify(found)).not.toMatch(/\brm\b|systemctl stop|delete/);
});

test('a host that does not exist yet is unknown', async () => {
  expect(await find('1.9.10', '10.0.0.9')).toEqual([
    { kind: 'unknown', address: '10.0.0.9', reason: 'no route' },
  ]);
});

/** What `plan` returns for the replacement of the third master. No port of these hosts is asked. */
async function planFor(address: string) {
  const parsed = parseDcosFile(JSON.stringify(testCluster), 'succession.yaml');
  const opened = parsed.ok ? await parsed.value.open(signal) : parsed;
  if (!opened.ok) return expect.fail(JSON.stringify(opened));
  const real = opened.value.through?.(() => transport);
  if (real === undefined) throw new Error('DC/OS has a transport');
  const cluster: LiveCluster = {
    ...real,
    agents: null,
    // No server listens there, so the lock is unknown.
    reach: { dial: () => '127.0.0.1', clientPort: () => 1 },
    withHosts: async () => cluster,
    platformFor: () => ({
      ...real.platformFor([]),
      examine: async (request, stop) => ({
        ...examined(request),
        used: (await real.platformFor([]).examine({ ...request, members: [] }, stop)).used,
      }),
      observeService: async (member) => ({
        port: 'open',
        zxid: '0x100000001',
        epoch: 1,
        serverId: null,
        syncedFollowers: null,
        ensemble: null,
        evidence: '',
        version: '3.4.8',
        leaderUptimeMs: null,
        digestMismatches: null,
        address: member,
        mode: member === '10.0.0.1' ? 'leader' : 'follower',
        ...(member === address ? { port: 'refused', mode: null, version: null } : {}),
      }),
    }),
  };
  const schema = z.object({ ...commonFields, ...changeFields });
  return operate(
    schema,
    { home: host.folder, replace: [`10.0.0.3=${address}`] },
    {},
    async (context, request) => {
      const named = { file: 'succession.yaml', cluster };
      return (await planLive(context, { ...request, platform: 'dcos' }, named, 'apply')).planned;
    },
  );
}

test('plan names the paths of a used host, and still plans for a host that does not exist yet', async () => {
  master(formerList);
  expect(await planFor(newHost)).toMatchObject({
    kind: 'planned',
    notes: [expect.stringMatching(/^10\.0\.0\.4 .*dcos\.target\.wants, \/var\/lib\/dcos\/exhibitor\./)],
  });
  expect(await planFor('10.0.0.9')).toMatchObject({
    kind: 'planned',
    notReady: ["10.0.0.9 can't be observed: no route"],
  });
});
