import { expect, test } from 'vitest';
import { foundEnsemble, serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import { hostWith } from '../../../servers/host/cluster-spec.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { parseGivenFile } from '../cluster-file/given-file.js';
import { hostView } from '../managers/host-view.js';
import { contradictions } from '../examine/file-problems.js';
import { resolvedCluster } from './complete-cluster.js';
import { serversOf, witnesses } from './listed-servers.js';
import { type FoundMember, memberOn } from '../../../servers/member/discover/found-member.js';
import type { ServerProcess } from '../../../servers/member/discover/server-process.js';

const list = 'server.1=zk1:2888:3888\nserver.2=zk2:2889:3889\nserver.3=zk3:2888:3888\n';

/** The cluster of these servers, on zk1, zk2 and so on. */
function clusterWith(...servers: readonly Partial<ServerProcess>[]): {
  readonly cluster: Cluster;
  readonly members: readonly FoundMember[];
} {
  const file = 'schema: succession.cluster/1\nname: zk\nplatform: zookeeper\nensemble: [zk1]\n';
  const given = parseGivenFile(
    servers.some((server) => server.ownNetwork !== undefined) ? `${file}transport: local\n` : file,
    'succession.yaml',
  );
  const members = servers.map((changes, index) => {
    const found = memberOn({
      kind: 'read',
      address: changes.text?.includes('server.1=127.') === true ? `127.0.0.${index + 1}` : `zk${index + 1}`,
      account: 'root',
      sudo: 'no',
      servers: [serverProcess({ myid: `${index + 1}`, ...changes })],
    });
    if (found.kind !== 'member') throw new Error(found.reason);
    return found.member;
  });
  const [model] = members;
  if (!given.ok || model === undefined) throw new Error('no cluster');
  const found = foundEnsemble(members);
  const cluster = resolvedCluster(given.value, found, model);
  if (!cluster.ok) throw new Error(cluster.faults.map((fault) => fault.message).join('\n'));
  return { cluster: cluster.value, members };
}

test('each member has its own ports, also one that does not answer', () => {
  const { cluster } = clusterWith({ text: `clientPort=2181\n${list}` }, { text: `clientPort=2182\n${list}` });
  const usual = { clientPort: 2181, quorumPort: 2888, electionPort: 3888 };
  expect(hostView(cluster, 'zk1')?.ports).toEqual(usual);
  expect(hostView(cluster, 'zk2')?.ports).toEqual({ clientPort: 2182, quorumPort: 2889, electionPort: 3889 });
  expect(hostView(cluster, 'zk3')?.ports).toEqual(usual);
});

test.each(['/srv/pulsar/data/log', 'data/log', './data//log/'])('the log folder can be %s', (written) => {
  const text = `dataDir=data/zookeeper\ndataLogDir=${written}\n${list}`;
  const { cluster, members } = clusterWith({
    text,
    folder: '/srv/pulsar',
    data: '/srv/pulsar/data/zookeeper',
  });
  const host = hostView(cluster, 'zk1');
  expect(host?.dataLogDirectory).toMatch(/^\/srv\/pulsar\/data\/log\/?$/);
  if (host === undefined) return;
  const files = { zooCfg: { path: host.configurationPath, text }, dynamic: null, serverId: 1 };
  expect(members).toHaveLength(1);
  expect(contradictions(cluster, { stages: [] }, { host, files })).toEqual([]);
});

test('a container that a run can’t change is still observed', () => {
  const { cluster } = clusterWith({
    text: list,
    isContainer: true,
    container: 'docker|zk|always|host||/logs=/srv/logs',
  });
  expect(hostView(cluster, 'zk1')).toMatchObject({
    container: { program: 'docker', name: 'zk' },
    commands: {
      start: 'exit 2',
      running: expect.stringContaining('docker container inspect') as string,
      unknown: { reason: expect.stringContaining('/data') as string },
    },
  });
});

test('a container that writes its settings at each start can restart, and keeps its limit', () => {
  const { cluster } = clusterWith({
    text: list,
    isContainer: true,
    container: 'docker|zk|always|host||/data=/srv/data',
    environment: ['ZOOKEEPER_SERVER_ID=1'],
  });
  expect(hostView(cluster, 'zk1')?.commands).toMatchObject({
    start: 'docker start zk',
    limits: [
      {
        prevents: ['server-list', 'settings'],
        reason: expect.stringContaining('ZOOKEEPER_SERVER_ID') as string,
      },
    ],
  });
});

test('containers with networks of their own are reached at their addresses', () => {
  const { cluster } = clusterWith(
    { text: list, isContainer: true, ownNetwork: '172.18.0.2' },
    { text: list, isContainer: true, ownNetwork: '172.18.0.3' },
  );
  expect(hostView(cluster, 'zk2')?.dial).toBe('172.18.0.3');
  expect(hostWith(cluster, 'zk2')?.address).toBe('zk2');
});

test('a relative dynamicConfigFile begins in the folder in which the server starts', () => {
  const text = 'clientPort=2181\ndynamicConfigFile=conf/list\n';
  const dynamic = { text, dynamicName: '/srv/zk/conf/list', dynamic: list };
  const { cluster } = clusterWith({ ...dynamic, folder: '/srv/zk' }, { ...dynamic, folder: '/srv/other' });
  expect(hostView(cluster, 'zk1')?.workingDirectory).toBe('/srv/zk');
  expect(hostView(cluster, 'zk2')?.workingDirectory).toBe('/srv/other');
});

test('a clientPort for the own machine only leaves the secureClientPort to others', () => {
  const text = `clientPort=12181\nclientPortAddress=127.0.0.1\nsecureClientPort=2281\n${list}`;
  const { cluster } = clusterWith({ text }, { text });
  const host = hostView(cluster, 'zk1');
  expect(host?.ports.clientPort).toBe(2281);
  if (host === undefined) return;
  const files = { zooCfg: { path: host.configurationPath, text }, dynamic: null, serverId: 1 };
  const [fault] = contradictions(cluster, { stages: [] }, { host, files });
  expect(fault?.remedy).toContain('security.authorityFile');
});

test('servers that elect over UDP need no election port', () => {
  const text = 'clientPort=2181\nelectionAlg=0\nserver.1=zk1:2888\nserver.2=zk2:2888\n';
  const { cluster } = clusterWith({ text, version: '3.4.14' });
  expect(cluster.ensemble).toHaveLength(2);
  expect(hostView(cluster, 'zk2')?.ports).toEqual({ clientPort: 2181, quorumPort: 2888, electionPort: 2888 });
});

test('a stopped member on the same machine does not get the commands of a running one', () => {
  const { cluster } = clusterWith({
    text: [1, 2].map((id) => `server.${id}=127.0.0.${id}:2888:3888`).join('\n'),
  });
  const commandsOf = (address: string) => hostView(cluster, address)?.commands;
  expect(commandsOf('127.0.0.1')?.unknown).toBeUndefined();
  expect(commandsOf('127.0.0.2')).toMatchObject({ running: 'exit 1', stop: 'exit 2' });
});

test('the seed of an unfinished rebuild does not take its host off the members', () => {
  const seed = `${list.replace('server.1=zk1:2888:3888', 'server.200=zk1:2888:3888:observer')}peerType=observer\n`;
  const readings = [seed, list, list].map((text, index) =>
    memberOn({
      kind: 'read',
      address: `zk${index + 1}`,
      account: 'root',
      sudo: 'no',
      servers: [serverProcess({ myid: index === 0 ? '200' : `${index + 1}`, text })],
    }),
  );
  const filed = ['zk1', 'zk2', 'zk3'];
  expect(serversOf(witnesses(readings, filed), filed)).toEqual(
    filed.map((address, index) => ({ id: index + 1, address, role: 'participant' })),
  );
});

/** The host `address` of a file with these further lines, if only the first member has answered. */
function viewWith(lines: string, first: string, server: Partial<ServerProcess>, address: string) {
  const file = `schema: succession.cluster/1\nname: zk\nplatform: zookeeper\nensemble: [${first}]\n${lines}`;
  const given = parseGivenFile(file, 'succession.yaml');
  const servers = [serverProcess({ text: `clientPort=2181\nserver.1=${first}:2888:3888\n`, ...server })];
  const found = memberOn({ kind: 'read', address: first, account: 'root', sudo: 'no', servers });
  if (!given.ok || found.kind !== 'member') throw new Error('no member');
  const cluster = resolvedCluster(given.value, foundEnsemble([found.member]), found.member);
  if (!cluster.ok) throw new Error(cluster.faults.map((fault) => fault.message).join('\n'));
  return hostView(cluster.value, address);
}

const commandLine = {
  zkServer: '',
  arguments: ['java', '-Dname={address}', 'org.apache.zookeeper.server.quorum.QuorumPeerMain', 'zoo.cfg'],
};

test.each([
  ['a command line', commandLine],
  ['zkServer.sh', {}],
])('the start by %s gets the path of zoo.cfg with the address filled in', (_, server) => {
  const start = viewWith("paths: { configuration: '/srv/{address}/zoo.cfg' }", 'zk1', server, 'zk1')?.commands
    .start;
  expect(start).toContain('ZOOCFGDIR=/srv/zk1');
  expect(start).not.toMatch(/\/srv\/(?!zk1)/);
  expect(start).not.toContain('-Dname=zk1');
});

test('that start also gets the path with the directory filled in', () => {
  const view = viewWith("paths: { configuration: '{directory}/zoo.cfg' }", 'zk1', commandLine, 'zk1');
  expect(view?.commands.start).toMatch(/QuorumPeerMain \S*\/data\/zoo\.cfg/);
});

const ownPaths = (address: string) =>
  `hosts: [{ address: ${address}, paths: { configuration: /new/zoo.cfg, dataDirectory: /new/data } }]`;

test('a new member with paths of its own is started and found by them', () => {
  const { start, running } = viewWith(ownPaths('zk4'), 'zk1', commandLine, 'zk4')?.commands ?? {};
  for (const command of [start, running]) {
    expect(command).toContain('/new/zoo.cfg');
    expect(command).not.toContain('/opt/zookeeper/conf/zoo.cfg');
  }
});

test('a new member on the same machine does not get the commands of a running one', () => {
  expect(viewWith(ownPaths('127.0.0.4'), '127.0.0.1', commandLine, '127.0.0.4')?.commands).toMatchObject({
    running: 'exit 1',
    stop: 'exit 2',
  });
});
