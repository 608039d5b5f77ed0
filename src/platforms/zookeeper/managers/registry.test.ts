import { expect, test } from 'vitest';
import { serverProcess } from '../../../../test/support/zookeeper/server-process.js';
import { commandsSchema } from '../cluster-file/host-keys.js';
import { manualStartOf } from './by-hand.js';
import { commandsFor, detectService } from './registry.js';

/** A container that a run can change. */
const official = {
  isContainer: true,
  container: 'docker|zk|always|host||/data=/var/lib/docker/volumes/4f9a/_data',
};
const limited = (prevents: readonly string[], words: string) => ({
  kind: 'known',
  limits: [{ prevents, reason: expect.stringContaining(words) as string }],
});
const unit = '0::/system.slice/zookeeper.service';
/** A container with all files on the host, as `docker run --rm` in a unit creates it. */
const ofUnit = {
  isContainer: true,
  container: 'docker|zk|no|host||/conf=/srv/zk/conf|/data=/srv/zk/data',
  containerStarter: 'unit zk.service',
  configuration: '/conf/zoo.cfg',
};

const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const kafka = {
  arguments: ['java', '-Xmx512M', '-cp', 'bin/../libs/*', mainClass, 'config/zookeeper.properties'],
  output: '/opt/kafka/logs/zookeeper.out',
};

const byScript = {
  description: '/opt/zookeeper/bin/zkServer.sh, by hand. After a reboot, nothing starts it',
};
const byDocker = { description: 'docker, as the container zk' };

test.each([
  [
    'systemd',
    { groups: unit, mainPid: '141' },
    { description: 'the systemd unit zookeeper.service', container: null },
  ],
  [
    'systemd on CentOS 7, with control groups of version 1',
    { groups: '9:cpu:/ 1:name=systemd:/system.slice/zookeeper-server.service', mainPid: '141' },
    { description: 'the systemd unit zookeeper-server.service', container: null },
  ],
  [
    'systemd with a template, and a shell around the server',
    {
      groups: '0::/system.slice/system-zookeeper.slice/zookeeper@2.service',
      mainPid: '140',
      ancestors: ['140 / bash /opt/zookeeper/bin/zkServer.sh start-foreground '],
    },
    { description: 'the systemd unit zookeeper@2.service', container: null },
  ],
  [
    'a unit whose script has ended',
    { groups: unit, mainPid: '0' },
    { description: 'the systemd unit zookeeper.service', container: null },
  ],
  [
    "Confluent's unit, whose script becomes the server",
    {
      groups: '0::/system.slice/confluent-zookeeper.service',
      mainPid: '141',
      arguments: ['java', '-Dkafka.logs.dir=/var/log/kafka'],
      configuration: '/etc/kafka/zookeeper.properties',
      zkServer: '',
    },
    { description: 'the systemd unit confluent-zookeeper.service', container: null },
  ],
  [
    "Bigtop's unit, which does not find its process id",
    { groups: '0::/system.slice/zookeeper-server.service', mainPid: '0' },
    { description: 'the systemd unit zookeeper-server.service', container: null },
  ],
  [
    "Bigtop's older script, whose su moves the server to a session",
    {
      groups: '1:name=systemd:/user.slice/user-995.slice/session-c2.scope',
      zkServer: '/usr/lib/zookeeper/bin/zkServer.sh',
      startsAtBoot: ['zookeeper-server.service'],
    },
    {
      description:
        '/usr/lib/zookeeper/bin/zkServer.sh, by hand. After a reboot, zookeeper-server.service starts it',
    },
  ],
  [
    "the script of Debian's zookeeperd, which systemd runs as a unit",
    { groups: unit, mainPid: '0', serviceFile: '/etc/init.d/zookeeper' },
    { description: 'the systemd unit zookeeper.service', container: null },
  ],
  [
    'an operator over SSH, where sshd has no sessions',
    { groups: '0::/system.slice/ssh.service', mainPid: '612' },
    byScript,
  ],
  ['rc.local', { groups: '0::/system.slice/rc-local.service', mainPid: '0' }, byScript],
  [
    'supervisord',
    {
      groups: '0::/system.slice/supervisor.service',
      mainPid: '88',
      environment: ['SUPERVISOR_PROCESS_NAME=zk', 'SUPERVISOR_GROUP_NAME=stores'],
      ancestors: ['88 / /usr/bin/python3 /usr/bin/supervisord -n -c /etc/supervisor/supervisord.conf '],
    },
    { description: 'supervisord, as stores:zk' },
  ],
  [
    'runit',
    { ancestors: ['70 /etc/sv/zookeeper runsv zookeeper ', '9 /etc/service runsvdir -P /etc/service '] },
    { description: 'runit, from /etc/sv/zookeeper' },
  ],
  [
    'a script in /etc/init.d',
    { initScripts: ['/etc/init.d/zookeeper'] },
    { description: '/etc/init.d/zookeeper' },
  ],
  [
    'a container',
    { isContainer: true, groups: `0::/system.slice/docker-${'4f9a'.repeat(16)}.scope` },
    { kind: 'unknown' },
  ],
  [
    'Docker, as in the official image',
    official,
    { ...byDocker, container: { program: 'docker', name: 'zk', restart: 'always' } },
  ],
  [
    'Docker, with published ports',
    {
      isContainer: true,
      container: 'docker|zk|no|bridge|2181/tcp=2181 2888/tcp=2888 3888/tcp=3888 |/data=/srv/zk/data',
    },
    byDocker,
  ],
  [
    'Docker, with another client port on the host',
    {
      isContainer: true,
      container: 'docker|zk|no|bridge|2181/tcp=12181 2888/tcp=2888 3888/tcp=3888 |/data=/srv/zk/data',
    },
    limited(['own-host'], 'own ports'),
  ],
  [
    'Docker, without a volume for the data',
    { isContainer: true, container: 'docker|zk|always|host||/conf=/srv/zk/conf' },
    { kind: 'unknown' },
  ],
  [
    'an image that writes its settings again at each start',
    { ...official, environment: ['ZOOKEEPER_SERVER_ID=1', 'ZOOKEEPER_SERVERS=zk1:2888:3888;zk2:2888:3888'] },
    limited(['server-list', 'settings'], 'ZOOKEEPER_SERVER_ID and ZOOKEEPER_SERVERS'),
  ],
  [
    'such an image with a single server',
    {
      ...official,
      configuration: '/etc/kafka/zookeeper.properties',
      environment: ['ZOOKEEPER_CLIENT_PORT=2181'],
    },
    limited(['server-list', 'settings'], 'ZOOKEEPER_CLIENT_PORT'),
  ],
  [
    'an image that writes only missing files',
    {
      ...official,
      environment: ['ZOO_MY_ID=1', 'ZOO_SERVERS=server.1=zk1:2888:3888;2181', 'ZOO_PEER_TYPE='],
    },
    byDocker,
  ],
  [
    'a unit that creates the container at each start',
    ofUnit,
    {
      description: 'the systemd unit zk.service',
      container: { name: 'zk', mounts: ['/conf=/srv/zk/conf', '/data=/srv/zk/data'] },
    },
  ],
  [
    'such a unit, and zoo.cfg in the image',
    { ...ofUnit, container: 'docker|zk|no|host||/data=/srv/zk/data' },
    limited(['server-list', 'settings'], 'the unit zk.service'),
  ],
  [
    'such a unit, and data in a volume without a name',
    {
      ...ofUnit,
      container: `docker|zk|no|host||/conf=/srv/zk|/data=/var/lib/docker/volumes/${'4f9a'.repeat(16)}/_data`,
    },
    { kind: 'unknown', reason: expect.stringContaining('/data') as string },
  ],
  [
    'such a unit, and a restart policy',
    { ...ofUnit, container: 'docker|zk|always|host||/conf=/srv/zk/conf|/data=/srv/zk/data' },
    { kind: 'unknown', reason: expect.stringContaining('the unit zk.service') as string },
  ],
  [
    'a unit with Docker Compose',
    { ...official, containerStarter: 'compose zk.service' },
    { kind: 'unknown', reason: expect.stringContaining('the unit zk.service') as string },
  ],
  [
    'a container that is deleted when it stops',
    { ...official, containerStarter: 'removed' },
    { kind: 'unknown', remedy: expect.stringContaining('--rm') as string },
  ],
  [
    'Docker Swarm',
    { ...official, containerStarter: 'again Docker Swarm' },
    { kind: 'unknown', reason: expect.stringContaining('Docker Swarm') as string },
  ],
  [
    'Kubernetes with containerd',
    { isContainer: true, groups: '0::/kubepods.slice/kubepods-pod4f9a.slice/cri-containerd-4f9a.scope' },
    { kind: 'unknown', reason: expect.stringContaining('Kubernetes') as string },
  ],
  ['zkServer.sh, seen by an account that can read little', { folder: '' }, { kind: 'unknown' }],
  [
    "Kafka's zookeeper-server-start.sh -daemon",
    kafka,
    { description: 'java, by hand. After a reboot, nothing starts it' },
  ],
  [
    's6',
    { ...kafka, ancestors: ['70 /run/service/zookeeper /usr/bin/s6-supervise zookeeper '] },
    { kind: 'unknown', reason: 's6-supervise starts it again when it stops' },
  ],
  [
    'daemontools with zkServer.sh',
    { ancestors: ['70 /service supervise zookeeper '] },
    { kind: 'unknown', reason: 'supervise starts it again when it stops' },
  ],
  ['a program of its own', { arguments: ['java'] }, { kind: 'unknown' }],
])('finds what starts a server: %s', (_, changes, expected) => {
  const service = detectService(serverProcess(changes));
  const { limits = [] } = commandsFor(service, '/zoo.cfg');
  expect({ ...service, limits }).toMatchObject({ limits: [], ...expected });
  // Commands are templates: `${name}` in their shell would make the cluster file invalid.
  expect(commandsSchema.safeParse(commandsFor(service, '/zoo.cfg')).error).toBeUndefined();
});

test.each([
  [
    'the settings of supervisord',
    {
      environment: ['SUPERVISOR_PROCESS_NAME=zk'],
      ancestors: ['88 / /usr/bin/python3 /usr/bin/supervisord -n -c /etc/supervisor/supervisord.conf '],
    },
    'supervisorctl -c /etc/supervisor/supervisord.conf start zk:zk',
  ],
  ['the arguments of a command line', kafka, `java -Xmx512M -cp '\\''bin/../libs/*'\\'' ${mainClass}`],
  ['the output file of a command line', kafka, `output=${kafka.output}`],
])('the start command has %s', (_, changes, words) => {
  expect(commandsFor(detectService(serverProcess(changes)), '/zoo.cfg').start).toContain(words);
});

test.each(['ssl.keyStore.password', 'DigestAuthenticationProvider.superDigest'])(
  'a command line with a password is never copied: %s',
  (key) => {
    const option = `-Dzookeeper.${key}`;
    const manager = detectService(
      serverProcess({ arguments: ['java', `${option}=x7`, mainClass, 'zoo.cfg'] }),
    );
    expect(manager).toMatchObject({ kind: 'unknown', reason: `${option} of the server holds a password` });
  },
);

test('a server that was started by hand keeps its environment, without repeated Java options', () => {
  const environment = [
    'JAVA_HOME=/opt/java',
    'SERVER_JVMFLAGS=-Xmx1000m -Xmx1000m -Dx=1 ',
    'ZOOCFGDIR=/elsewhere',
  ];
  expect(manualStartOf(serverProcess({ environment }))).toMatchObject({
    environment: ['JAVA_HOME=/opt/java', 'SERVER_JVMFLAGS=-Xmx1000m -Dx=1'],
  });
});

test('a server that was started by hand keeps all variables that Java and the scripts can need', () => {
  const kept = [
    'JAVA_TOOL_OPTIONS=-Djava.security.auth.login.config=/etc/zookeeper/jaas.conf',
    '_JAVA_OPTIONS=-Xmx1g',
    'LD_LIBRARY_PATH=/opt/lib',
    'PATH=/opt/java/bin:/usr/bin',
  ];
  const environment = [
    ...kept,
    'CLASSPATH=/conf:/a.jar:/conf:/a.jar:/b.jar',
    'AWS_SECRET_ACCESS_KEY=x7',
    'https_proxy=http://user:x7@proxy:3128',
    'DATABASE_URL=postgres://user:x7@db/app',
    'GITHUB_PAT=x7',
    'BASH_FUNC_which%%=() { :; }',
  ];
  const manager = manualStartOf(serverProcess({ environment }));
  expect(manager).toMatchObject({ environment: [...kept, 'CLASSPATH=/conf:/a.jar:/b.jar'] });
  const javaEnv = 'SERVER_JVMFLAGS="-Dkey=${AWS_SECRET_ACCESS_KEY}"';
  expect(detectService(serverProcess({ environment, javaEnv }))).toMatchObject({ kind: 'unknown' });
});

test.each([
  ['without java.env', ''],
  ['with another password in java.env', 'SERVER_JVMFLAGS="-Dzookeeper.ssl.keyStore.password=y8"'],
  ['with a comment in java.env', '# SERVER_JVMFLAGS="-Dzookeeper.ssl.keyStore.password=x7"'],
  ['with the same password for clients', 'CLIENT_JVMFLAGS="-Dzookeeper.ssl.keyStore.password=x7"'],
])('a password in the environment is never copied: %s', (_, javaEnv) => {
  const environment = ['JVMFLAGS=-Dzookeeper.ssl.keyStore.password=x7'];
  const manager = detectService(serverProcess({ environment, javaEnv }));
  expect(manager.kind).toBe('unknown');
  expect(JSON.stringify(manager)).not.toContain('x7');
});

test.each([
  'export JVMFLAGS="-Dzookeeper.ssl.keyStore.password=y8"',
  'JVMFLAGS="$JVMFLAGS -Dzookeeper.ssl.keyStore.password=y8"',
  'JVMFLAGS=-Dy=2',
])('a password that java.env has changed or removed does not forbid a restart: %s', (javaEnv) => {
  const environment = ['JVMFLAGS=-Dx=1 -Dzookeeper.ssl.keyStore.password=x7'];
  expect(manualStartOf(serverProcess({ environment, javaEnv }))).toMatchObject({
    environment: ['JVMFLAGS=-Dx=1'],
  });
});

test.each([
  'ZK_KEYSTORE_PASS=x7',
  'JVMFLAGS=-Xmx1g -Dmy.passphrase=x7',
  'ZOO_API_KEY=x7',
  'JAVA_TOOL_OPTIONS=-Dproxy=http://user:x7@proxy:3128',
])('a variable or option with another name for a password is never copied: %s', (variable) => {
  const manager = detectService(serverProcess({ environment: [variable] }));
  expect(manager.kind).toBe('unknown');
  expect(JSON.stringify(manager)).not.toContain('x7');
});

test.each([
  'export SERVER_JVMFLAGS="-Dx=1 -Dzookeeper.ssl.keyStore.password=x7 $SERVER_JVMFLAGS"',
  'SERVER_JVMFLAGS=-Dzookeeper.ssl.keyStore.password=x7\nJVMFLAGS="$JVMFLAGS -Dx=1"',
  `SERVER_JVMFLAGS="-Dx=1 -Dzookeeper.ssl.keyStore.password=$(cat /etc/zookeeper/password)"`,
])('options that java.env sets at each start are left out: %s', (javaEnv) => {
  const environment = ['SERVER_JVMFLAGS=-Xmx1000m -Dx=1 -Dzookeeper.ssl.keyStore.password=x7 -Dy=2'];
  expect(manualStartOf(serverProcess({ environment, javaEnv }))).toMatchObject({
    environment: ['SERVER_JVMFLAGS=-Xmx1000m -Dy=2'],
  });
});

test.each([
  '-Djava.security.auth.login.config=/etc/secrets/jaas.conf',
  '-Dzookeeper.ssl.keyStore.passwordPath=/etc/zookeeper/password',
  '-Dcom.sun.management.jmxremote.password.file=/etc/zookeeper/jmx',
  '-Dzookeeper.digest.enabled=false',
  '-Dzookeeper.ssl.keyStore.location=/etc/zookeeper/keys.p12',
  '-Dexample.privateKey=/etc/zookeeper/key.pem',
])('an option without a secret value is kept: %s', (option) => {
  const environment = [`SERVER_JVMFLAGS=${option}`];
  expect(manualStartOf(serverProcess({ environment }))).toMatchObject({ kind: 'zkServer.sh', environment });
});
