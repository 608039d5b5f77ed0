// Reads a host on which no server runs. Its folders are below a temporary one, and its programs are stand-ins.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { detectService, serviceManagers } from '../../../../src/platforms/zookeeper/managers/registry.js';
import { localTransport } from '../../../../src/remote/local.js';
import { memberOn } from '../../../../src/servers/member/discover/found-member.js';
import { readServers } from '../../../../src/servers/member/discover/read-servers.js';
import { standInProgram } from '../../../support/stand-in-program.js';

/** By their paths on the host. In a text, `@` stands for the root of the host. */
type Files = Readonly<Record<string, string>>;

const systemFolders =
  /(?<![\w/.}*-])\/(?:etc\/(?!kafka)|opt\/(?!bitnami)|var\/|run\/|service\/|usr\/(?:lib|local|hdp|share)\/|lib\/|proc\/\[)/g;
const list = 'clientPort=2181\nserver.1=zk1:2888:3888\nserver.2=zk2:2888:3888\nserver.3=zk3:2888:3888\n';
const start = '@/srv/zk/bin/zkServer.sh start-foreground';

/** A release in a folder in which nobody would look for it. */
const release: Files = {
  '/srv/zk/conf/zoo.cfg': `dataDir=@/srv/data\n${list}`,
  '/srv/zk/lib/zookeeper-3.8.4.jar': '',
  '/srv/data/myid': '2\n',
  '/srv/data/version-2/snapshot.0': '',
};
const systemd: Files = { '/run/systemd/system/.exists': '' };
const dockerd: Files = { '/proc/9/comm': 'dockerd\n' };

/** The files below /containers/NAME are what the engine knows: `line`, `words`, `image`, and the container's `root`. */
const engine = `id_of() { printf %s "$1" | sha256sum | cut -c 1-64; }
for last; do :; done
for name in $(ls @/containers 2>/dev/null); do [ "$(id_of "$name")" != "$last" ] || known=@/containers/$name; done
case "$*" in
  ps*) for name in $(ls @/containers); do echo "$(id_of "$name") $name image"; done ;;
  cp*) name=\${2%%:*}; path=\${2#*:}; tar -cf - -C "@/containers/$name/root\${path%/*}" "\${path##*/}" ;;
  volume*) echo "@/volumes/$last" ;;
  *'{{.Id}}'*) [ -d "@/containers/$last" ] && id_of "$last" ;;
  *PortBindings*) cat "$known/line" ;;
  *.Args*) awk 1 "$known/image" "$known/words" ;;
esac`;

function container(name: string, changes: Files = {}): Files {
  const files = {
    line: `/${name}|always|host||/data=@/volumes/${name}`,
    words: 'zkServer.sh\nZOO_MY_ID=2\n',
    image: 'zookeeper:latest /apache-zookeeper-3.9.3-bin',
    'root/conf/zoo.cfg': `dataDir=/data\n${list}`,
    ...changes,
  };
  return {
    ...Object.fromEntries(Object.entries(files).map(([path, text]) => [`/containers/${name}/${path}`, text])),
    [`/volumes/${name}/myid`]: '2\n',
    [`/volumes/${name}/version-2/snapshot.0`]: '',
  };
}

function runUnit(options: string): Files {
  const command = `/usr/bin/docker run --rm --name=zk --net host ${options} zookeeper:3.8.4`;
  return {
    ...systemd,
    ...dockerd,
    '/etc/systemd/system/zk.service': `ExecStart=${command}\n`,
    '/ExecStart': `ExecStart={ path=/usr/bin/docker ; argv[]=${command} ; ignore_errors=no ; pid=0 }\n`,
  };
}

/** What discovery makes of the host zk2. `docker`: the script of that program. */
async function readingOf(files: Files, { docker = engine, named = '' } = {}) {
  const root = mkdtempSync(join(tmpdir(), 'succession-stopped-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const placed = (text: string): string => text.replaceAll('@/', `${root}/`);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(root + path), { recursive: true });
    writeFileSync(root + path, placed(text), { mode: 0o755 });
  }
  const programs = {
    docker,
    podman: ':',
    sudo: 'false',
    sv: ':',
    supervisorctl: 'cat @/avail',
    // As in a crash loop, a unit has started the next process meanwhile.
    systemctl:
      'case "$*" in "show -p ExecStart "*) cat @/ExecStart ;; *MainPID*) echo MainPID=77 ;; *WantedBy*) cat @/WantedBy ;; esac 2>/dev/null; :',
  };
  for (const [name, script] of Object.entries(programs)) standInProgram(name, placed(script));
  const local = localTransport();
  const run: typeof local.run = (host, script, options) =>
    local.run(host, script.replaceAll(systemFolders, `${root}$&`), options);
  const client = { transport: { ...local, run }, signal: new AbortController().signal };
  const configuration = named === '' ? undefined : placed(named);
  const reading = memberOn(await readServers(client, 'zk2', serviceManagers, configuration), configuration);
  const plain = (text: string): string => text.replaceAll(root, '');
  if (reading.kind === 'none') return { missing: plain(`${reading.reason}: ${reading.remedy}`) };
  const { server, id } = reading.member;
  const service = detectService(server);
  return {
    id,
    configuration: plain(server.configuration),
    version: server.version,
    hasData: server.dataSince > 0,
    by: service.kind === 'known' ? plain(service.description) : service.kind,
    start: service.kind === 'known' ? plain(service.commands(server.configuration).start) : '',
  };
}

const inRelease = { id: 2, configuration: '/srv/zk/conf/zoo.cfg', version: '3.8.4', hasData: true };
const inContainer = { id: 2, configuration: '/conf/zoo.cfg', hasData: true };

test.each<[string, Files]>([
  ['the systemd unit zk.service', { ...systemd, '/etc/systemd/system/zk.service': `ExecStart=${start}\n` }],
  [
    'the systemd unit zookeeper.service',
    {
      ...systemd,
      '/etc/systemd/system/zookeeper.service': 'ExecStart=/srv/start\n',
      '/etc/systemd/system/zookeeper.service.d/own.conf': 'EnvironmentFile=-@/srv/variables\n',
      '/srv/variables': 'ZOOCFGDIR="@/srv/zk/conf"\n',
    },
  ],
  ['/etc/init.d/zookeeper', { '/etc/init.d/zookeeper': `# zookeeper\n${start}\n` }],
  [
    'OpenRC, as the service zookeeper',
    {
      '/run/openrc/softlevel': '',
      '/etc/init.d/zookeeper': '#!/sbin/openrc-run\nname=zookeeper\n',
      '/etc/conf.d/zookeeper': 'settings=@/srv/zk/conf/zoo.cfg\n',
    },
  ],
  ['runit, from /etc/service/zk', { '/etc/service/zk/run': `exec ${start}\n` }],
  ['unknown', { '/etc/cron.d/zk': `@reboot root ${start}\n` }],
])('the zoo.cfg and the jars are those that the service names: %s', async (by, files) => {
  expect(await readingOf({ ...release, ...files })).toMatchObject({ ...inRelease, by });
});

test('a program of supervisord is found in its group, by the settings that supervisord runs with', async () => {
  const reading = await readingOf({
    ...release,
    '/proc/8/cmdline': '/usr/bin/python3\0/usr/bin/supervisord\0-c\0@/srv/own.conf\0',
    '/srv/own.conf': '[include]\nfiles = programs/*.ini\n',
    '/srv/programs/all.ini': `[program:web]\ncommand=web\n[program:zk]\ncommand=${start}\n`,
    '/avail': 'data:zk   in use\nweb   in use\n',
  });
  expect(reading).toMatchObject({ ...inRelease, by: 'supervisord, as data:zk' });
  expect(reading.start).toContain('supervisorctl -c /srv/own.conf start data:zk');
});

test.each<[string, Files, string]>([
  ['/conf/zoo.cfg', {}, '3.9.3'],
  ['/conf/zoo.cfg', { image: 'registry.invalid/zookeeper:3.7.2-jre /' }, '3.7.2'],
  ['/conf/zoo.cfg', { image: 'confluentinc/cp-zookeeper:3.3.1 /' }, ''],
  [
    '/opt/bitnami/zookeeper/conf/zoo.cfg',
    {
      image: 'bitnami/zookeeper /',
      words: 'APP_VERSION=3.9.2\n',
      'root/conf/zoo.cfg': '',
      'root/opt/bitnami/zookeeper/conf/zoo.cfg': `dataDir=/data\n${list}`,
    },
    '3.9.2',
  ],
])('a stopped container with %s and %j has the version "%s"', async (configuration, changes, version) => {
  expect(await readingOf({ ...dockerd, ...container('zk', changes) })).toMatchObject({
    ...inContainer,
    configuration,
    version,
    by: 'docker, as the container zk',
  });
});

test.each([
  '-v @/srv/conf:/conf:ro -v zk:/data',
  '--mount type=bind,source=@/srv/conf,target=/conf --volume=@/volumes/zk/:/data/',
])('the container that a unit creates is known from %s', async (options) => {
  const files = {
    '/srv/conf/zoo.cfg': `dataDir=/data\n${list}`,
    '/volumes/zk/myid': '2\n',
    '/volumes/zk/version-2/snapshot.0': '',
  };
  expect(await readingOf({ ...runUnit(options), ...files })).toMatchObject({
    ...inContainer,
    version: '3.8.4',
    by: 'the systemd unit zk.service',
  });
});

describe('a container that is removed between two questions', () => {
  const docker = `case "$*" in *.Args*) echo 'Error: No such container' >&2; exit 1 ;; esac\n${engine}`;
  const removed = {
    ...dockerd,
    ...container('zk', { line: '/zk|no|host||/conf=@/srv/conf|/data=@/volumes/zk' }),
    '/srv/conf/zoo.cfg': `dataDir=/data\n${list}`,
  };

  test('is known from the command of its unit', async () => {
    const unit = runUnit('-v @/srv/conf:/conf -v zk:/data');
    expect(await readingOf({ ...removed, ...unit }, { docker })).toMatchObject({
      ...inContainer,
      version: '3.8.4',
      by: 'the systemd unit zk.service',
    });
  });

  test('is not described without a unit', async () => {
    expect((await readingOf(removed, { docker })).missing).toMatch(/no service or container/);
  });
});

describe('beside a stopped container', () => {
  const stopped = { ...dockerd, ...container('zk') };
  const unit = { ...systemd, ...release, '/etc/systemd/system/zk.service': `ExecStart=${start}\n` };

  test('a zoo.cfg without a service and without data is a leftover', async () => {
    const leftover = { '/etc/zookeeper/conf/zoo.cfg': `dataDir=@/nowhere\n${list}` };
    expect(await readingOf({ ...stopped, ...leftover })).toMatchObject(inContainer);
  });

  test('an enabled unit with data is the server', async () => {
    const enabled = { ...unit, '/WantedBy': 'WantedBy=multi-user.target\n' };
    expect(await readingOf({ ...stopped, ...enabled })).toMatchObject(inRelease);
  });

  test('a disabled unit with data can be the server, so --zoo-cfg decides', async () => {
    expect((await readingOf({ ...stopped, ...unit })).missing).toMatch(/and the container zk: .*--zoo-cfg/);
    expect(await readingOf({ ...stopped, ...unit }, { named: '@/srv/zk/conf/zoo.cfg' })).toMatchObject(
      inRelease,
    );
  });
});

test.each<[RegExp, Files, string?]>([
  [/no service or container.*--zoo-cfg FILE/, {}],
  [/\/etc\/init.d\/zookeeper names no zoo.cfg.*--zoo-cfg FILE/, { '/etc/init.d/zookeeper': 'start' }],
  [/in the container zk.*docker start zk/, { ...dockerd, ...container('zk', { 'root/conf/zoo.cfg': '' }) }],
  [/zk.service creates its container.*systemctl start zk.service/, runUnit('-v zk:/data')],
  [/docker ps` has failed.*--sudo/, dockerd, 'false'],
  [/Docker does not run.*systemctl start docker/, { '/var/lib/docker/id': '', ...container('zk') }],
])('without a zoo.cfg, the operator learns what is missing: %s', async (words, files, docker = engine) => {
  expect((await readingOf(files, { docker })).missing).toMatch(words);
});
