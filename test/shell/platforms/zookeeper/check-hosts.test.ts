import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { listening } from '../../../support/network/local-servers.js';
import type { Cluster } from '../../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { zookeeperPlatform } from '../../../../src/platforms/zookeeper/platform.js';
import { localTransport } from '../../../../src/remote/local.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { edits, planFrom, zookeeperRequest } from '../../../support/run-model/plan-request.js';
import { fakeCluster, type FakeCluster, put } from '../../../support/zookeeper/fake-host.js';

const never = new AbortController().signal;
const newMember = '10.0.0.3';
const zooCfg =
  'tickTime=2000\nclientPortAddress=127.0.0.1\nclientPort=1\nserver.1=127.0.0.1:2:3\nserver.2=127.0.0.2:2:3\n';

let fake: FakeCluster | undefined;
afterEach(() => {
  vi.unstubAllEnvs();
  fake?.remove();
});

/** Two healthy members, and a host that will replace the second one. */
function setUp(changes: Parameters<typeof fakeCluster>[0] = {}, text = zooCfg): FakeCluster {
  fake = fakeCluster(changes);
  for (const [index, address] of ['10.0.0.1', '10.0.0.2'].entries()) {
    put(join(fake.home(address), 'conf/zoo.cfg'), text);
    put(join(fake.home(address), 'data/myid'), `${index + 1}\n`);
    put(join(fake.home(address), 'run'), `${process.pid}\n`);
  }
  return fake;
}

/** One line for each fault: the host and what was found. */
async function faultsOf(cluster: Cluster): Promise<readonly string[]> {
  const faults = await check(cluster);
  return faults.map(({ host, seen }) => `${host}: ${seen}`);
}

/** A member, as the planner sees it. */
function observedMember(cluster: Cluster): Promise<object> {
  return zookeeperPlatform(cluster, localTransport()).observeHost('10.0.0.1', never);
}

function check(cluster: Cluster, transport = localTransport()) {
  const plan = planFrom({
    ...zookeeperRequest,
    current: cluster.ensemble,
    change: edits({ replace: [{ old: '10.0.0.2', new: newMember }] }),
    leader: '10.0.0.1',
  });
  const platform = zookeeperPlatform(cluster, transport);
  return platform.examine({ depth: 'hosts', members: [], plan }, never).then(({ problems }) => problems);
}

test('hosts without a problem have no fault', async () => {
  expect(await faultsOf(setUp().cluster)).toEqual([]);
});

describe('a fault before the first change', () => {
  test.each([
    ['group.1=1\ngroup.2=2\nweight.2=0\n', 'zoo.cfg:6: groups and weights'],
    ['server.3 = 127.0.0.9:x:3\n', 'zoo.cfg:6: ZooKeeper can’t read server.3'],
    ['dataLogDir=/var/log/zk\n', 'dataLogDir is /var/log/zk'],
    ['server.2=127.0.0.2:2888:3888\n', 'server.2 has the ports 2888 and 3888'],
    ['electionAlg=0\n', 'zoo.cfg:6: electionAlg=0 is not supported'],
    ['dynamicConfigFile=/etc/zk/list\n', 'zoo.cfg:4: server.1 must be in /etc/zk/list'],
  ])('the files of the members have %j', async (lines, words) => {
    const faults = await faultsOf(setUp({}, zooCfg + lines).cluster);
    expect(faults).toHaveLength(2);
    for (const fault of faults) expect(fault).toContain(words);
  });

  test('a new member gets no id above 254 where extendedTypesEnabled excludes it', async () => {
    const { cluster } = setUp({}, `${zooCfg}extendedTypesEnabled=true\n`);
    const ensemble = cluster.ensemble.map(({ id, address }) => ({ id: id + 253, address }));
    const faults = await check({ ...cluster, ensemble });
    expect(faults.map(({ seen }) => seen).join('\n')).toContain('255:');
  });

  test('clients are served over TLS only', async () => {
    const { cluster } = setUp({}, zooCfg.replace('clientPort=1\n', 'secureClientPort=2182\n'));
    const [first, second] = await faultsOf(cluster);
    expect(first).toMatch(/^10\.0\.0\.1: .*TLS/);
    expect(second).toMatch(/^10\.0\.0\.2: .*TLS/);
    const secured = { ...cluster, security: { authorityFile: '/ca.pem' } };
    const [{ remedy } = { remedy: '' }] = await check(secured);
    expect(remedy).toContain('zookeeper.clientPort: 2182');
    const zookeeper = { ...cluster.zookeeper, clientPort: 2182 };
    expect(await check({ ...secured, zookeeper })).toEqual([]);
  });

  test('members that use Kerberos do not accept a host that they do not know', async () => {
    const kerberos =
      'quorum.auth.enableSasl=true\nquorum.auth.serverRequireSasl=true\nquorum.auth.kerberos.servicePrincipal=zk/_HOST\n';
    const required = setUp({}, zooCfg + kerberos).cluster;
    expect(await observedMember(required)).toHaveProperty('quorumKerberos', true);
    const faults = await faultsOf(required);
    expect(faults).toHaveLength(2);
    for (const fault of faults) expect(fault).toMatch(/Kerberos.*10\.0\.0\.3 is not on it/);
    fake?.remove();
    const optional = kerberos.replace('serverRequireSasl=true', 'serverRequireSasl=false');
    const tolerant = setUp({}, zooCfg + optional).cluster;
    expect(await observedMember(tolerant)).not.toHaveProperty('quorumKerberos');
    expect(await faultsOf(tolerant)).toEqual([]);
  });

  test('the new member has no key store for quorum TLS', async () => {
    const { cluster, home } = setUp();
    const store = join(home('10.0.0.1'), 'keys/server.p12');
    for (const address of ['10.0.0.1', '10.0.0.2'])
      put(
        join(home(address), 'conf/zoo.cfg'),
        `${zooCfg}sslQuorum=true\nssl.quorum.keyStore.location=${store.replace(home('10.0.0.1'), home(address))}\n`,
      );
    expect(await faultsOf(cluster)).toEqual([
      `${newMember}: there is no ${join(home(newMember), 'keys/server.p12')} (ssl.quorum.keyStore.location)`,
    ]);
    // A copy would have the private key of another server.
    expect((await check(cluster))[0]?.remedy).toBe(`create a key store for ${newMember} there`);
    put(join(home(newMember), 'keys/server.p12'), '');
    expect(await faultsOf(cluster)).toEqual([]);
  });

  test('the new member has no file that a Java option of the members names', async () => {
    const jaas = join(setUp().home('10.0.0.1'), 'jaas.conf');
    const { cluster, home } = fake ?? setUp();
    const option = `-Djava.security.auth.login.config=${jaas}`;
    const server = spawn('sh', ['-c', 'read line', 'server', option, '-Dother=/x'], { stdio: 'pipe' });
    try {
      put(join(home('10.0.0.1'), 'run'), `${server.pid}\n`);
      expect(await faultsOf(cluster)).toEqual([
        `${newMember}: there is no ${jaas.replace(home('10.0.0.1'), home(newMember))} (-Djava.security.auth.login.config)`,
      ]);
      // The start command of all hosts has the option.
      const commands = { ...cluster.commands, start: `java ${option}` };
      expect((await faultsOf({ ...cluster, commands })).join('\n')).not.toContain(home(newMember));
    } finally {
      server.kill();
    }
  });

  test('a file is where the data folder of the new member must be', async () => {
    const { cluster, home } = setUp();
    const data = join(home(newMember), 'data');
    put(data, '');
    expect((await faultsOf(cluster)).join('\n')).toContain(data);
  });

  test('the service command is not installed on the new member', async () => {
    const { cluster, home } = setUp({ commands: { stop: '{directory}/ctl stop' } });
    for (const address of ['10.0.0.1', '10.0.0.2']) put(join(home(address), 'ctl'), '#!/bin/sh\n', 0o755);
    const [fault, ...others] = await faultsOf(cluster);
    expect(fault).toContain(join(home(newMember), 'ctl'));
    expect(others).toEqual([]);
  });

  test('the new member lacks the service that the others have', async () => {
    const ready = `test -e {directory}/conf/zoo.cfg || { printf %s 'there is no unit zookeeper|apt-get install zookeeperd'; exit 1; }`;
    const { cluster } = setUp({ commands: { ready } });
    expect(await check(cluster)).toEqual([
      {
        host: newMember,
        seen: 'there is no unit zookeeper',
        remedy: 'apt-get install zookeeperd',
        kind: 'new-member-fault',
      },
    ]);
  });

  test('nothing starts the new member after a reboot, but a crontab starts the others', async () => {
    const { cluster } = setUp({ commands: { isByHand: true } });
    const crontab = join(mkdtempSync(join(tmpdir(), 'succession-cron-')), 'zk');
    onTestFinished(() => rmSync(dirname(crontab), { recursive: true }));
    put(crontab, '@reboot zk /opt/zookeeper/bin/zkServer.sh start\n');
    // All hosts are this machine.
    const bootFiles = /(?<=start_lines )\/etc\/rc\.local .*/;
    const own = localTransport();
    const transport: Transport = {
      ...own,
      run: (host, script, options) =>
        own.run(host, script.replace(bootFiles, host === '127.0.0.1' ? crontab : '/none'), options),
    };
    expect(await check(cluster, transport)).toEqual([
      {
        host: newMember,
        seen: `does not start ZooKeeper after a reboot, but ${crontab} on 10.0.0.1 does`,
        remedy: expect.any(String) as string,
        kind: 'hint',
      },
    ]);
  });

  test('the service commands are not known', async () => {
    const unknown = { reason: 'it runs in a container', remedy: 'mount a volume there' };
    const faults = await check(setUp({ commands: { unknown } }).cluster);
    expect(faults.map(({ host }) => host).sort()).toEqual(['10.0.0.1', '10.0.0.2', newMember]);
    expect(faults[0]).toMatchObject({ seen: unknown.reason, remedy: unknown.remedy });
  });

  test.each([
    ['a restart', { kind: 'restart', members: [], work: {} }, false],
    ['a rebuild', edits({ rebuild: ['10.0.0.2'] }), false],
    ['a new setting', { kind: 'restart', members: [], work: { settings: { snapCount: '9' } } }, true],
    ['a removal', edits({ remove: ['10.0.0.2'] }), true],
  ] as const)('each start writes zoo.cfg, and the job is %s', async (_, change, isRefused) => {
    const limits = [{ prevents: ['server-list', 'settings'], reason: 'written', remedy: '' }] as const;
    const { cluster } = setUp({ commands: { limits } });
    const current = [...cluster.ensemble, { id: 3, address: newMember }];
    const plan = planFrom({ ...zookeeperRequest, current, change, leader: '10.0.0.1' });
    const { problems } = await zookeeperPlatform(cluster, localTransport()).examine(
      { depth: 'hosts', members: [], plan },
      never,
    );
    expect(problems.some(({ seen }) => seen === 'written')).toBe(isRefused);
  });

  test('sudo does not allow a service command', async () => {
    const { cluster, home } = setUp({
      commands: { stop: 'sudo service zookeeper stop', start: 'sudo true' },
    });
    // Allows `true` only.
    put(join(home(newMember), 'bin/sudo'), '#!/bin/sh\n[ "$*" = "-n -l true" ]\n', 0o755);
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('PATH', `${join(home(newMember), 'bin')}:${process.env['PATH'] ?? ''}`);
    const request = { depth: 'quick', members: ['10.0.0.1', '10.0.0.2'], added: [newMember] } as const;
    const { checks } = await zookeeperPlatform(cluster, localTransport()).examine(request, never);
    const ofMembers = checks.findings.filter(({ code }) => code === 'no-right').map(({ seen }) => seen);
    const faults = [...ofMembers, ...(await faultsOf(cluster))];
    expect(faults).toHaveLength(3);
    for (const fault of faults) expect(fault).toMatch(/'sudo service zookeeper stop' .*password/);
  });

  test('the check of sudo runs no line of a service command', async () => {
    const done = join(mkdtempSync(join(tmpdir(), 'succession-sudo-')), 'done');
    onTestFinished(() => rmSync(dirname(done), { recursive: true }));
    await check(setUp({ commands: { stop: `sudo true\ntouch ${done}` } }).cluster);
    expect(existsSync(done)).toBe(false);
  });

  test('a port of the new member is in use', async () => {
    const server = createServer();
    const port = await listening(server, '127.0.0.3');
    try {
      const faults = await faultsOf(setUp({ clientPort: port }).cluster);
      expect(faults).toEqual([expect.stringMatching(`^${newMember}: .*port ${port}$`)]);
    } finally {
      server.close();
    }
  });

  test('the member that will be rewritten has no zoo.cfg at that path', async () => {
    const { cluster } = setUp();
    const paths = { ...cluster.paths, configuration: '{directory}/elsewhere/zoo.cfg' };
    const [fault, ...others] = await faultsOf({ ...cluster, paths });
    expect(fault).toMatch(/^10\.0\.0\.1: .*elsewhere\/zoo\.cfg/);
    expect(others).toEqual([]);
  });
});
