// Each fault of a new host ends a run before its first change. The host runs the stand-in of `dcos_install.sh`, which checks
// like the real one.

import { mkdirSync, symlinkSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { describeEnsemble, sortedEnsemble } from '../../../../src/model/ensemble.js';
import type { HostProblem } from '../../../../src/engine/contract/host-problem.js';
import type { Transport } from '../../../../src/remote/transport.js';
import { checkHosts, newMembersOf } from '../../../../src/platforms/dcos/examine/check-hosts.js';
import { preflightOf } from '../../../../src/platforms/dcos/examine/check-subject.js';
import { dcosInstallScript } from '../../../../tools/dcos-lab/stand-ins/installer/install-script.js';
import { dcosRetry, settingsOf } from '../../../../tools/dcos-lab/stand-ins/installer/settings.js';
import { type FakeHost, fakeHost, underFolder } from '../../../support/dcos/fake-host.js';
import { testCluster, testTask } from '../../../support/dcos/task-context.js';
import { listening } from '../../../support/network/local-servers.js';

const newHost = '10.0.0.4';
const from = sortedEnsemble(testCluster.masters);
const base64 = (text: string): string => Buffer.from(text).toString('base64');

let host: FakeHost;
beforeEach(() => {
  host = fakeHost();
});
afterEach(() => host.end());

/** The faults of all hosts before the fake host gets a master at the address `installed`. All other hosts are well. */
async function check(
  version: string,
  installed = newHost,
  ipDetect = `echo ${installed}`,
): Promise<readonly HostProblem[]> {
  const given = new Map([['master_list', JSON.stringify(testCluster.masters)]]);
  const settings = settingsOf(given, { version, variant: 'open', ipDetect: '', retry: dcosRetry });
  const generation = { settings, packageIds: [], packageListId: '', generatedAt: 'now' };
  const script = underFolder(host.folder, dcosInstallScript(generation)).replace('$EUID', '0');
  const server = createServer((_, response) => response.end(script));
  const url = `http://127.0.0.1:${await listening(server)}`;
  const config = `bootstrap_url: ${url}\nmaster_discovery: static\nmaster_list: ${JSON.stringify(testCluster.masters)}\n`;
  const answers = (address: string, command: string): string => {
    if (command.includes('say now')) return `now=${Date.now()}`;
    if (address === testCluster.bootstrap.address)
      return `text:${base64(config)}\ndetect_ip:${base64(ipDetect)}\nhasGenerator=yes\ndocker=0\nfreeKib=9999999\noldUpgrades=0`;
    const list = `serversSpec=${describeEnsemble(from)}\nmasters:${base64(JSON.stringify(testCluster.masters))}`;
    return `root=yes\ndockerFault=\nversion=${version}\n${list}\nroles=master\nisInterrupted=no\nsynchronised=yes`;
  };
  const transport: Transport = {
    run: (address, command, options) =>
      address === installed && !command.includes('say version')
        ? host.run(address, command, options)
        : Promise.resolve({ kind: 'exited', status: 0, stdout: answers(address, command), stderr: '' }),
    close: () => Promise.resolve(),
  };
  const cluster = { ...testCluster, dcos: { ...testCluster.dcos, version } };
  const stage = { number: 1, from, ensemble: from, fresh: [installed] };
  const plan = { from, down: [], stages: [stage] };
  const { problems } = await checkHosts(preflightOf({ cluster, transport }, plan, testTask().context));
  server.close();
  return problems;
}

/** A line of `/proc/net/tcp`. Its inode is the port. */
function socket(port: number, state: 'listens' | 'time-wait'): string {
  const hex = port.toString(16).toUpperCase().padStart(4, '0');
  return `   0: 00000000:${hex} 00000000:0000 ${state === 'listens' ? '0A' : '06'} 00000000:00000000 00:00000000 00000000     0        0 ${port} 1\n`;
}

/** A process that has the socket. */
function owner(pid: number, unit: string, port: number): void {
  host.put(`/proc/${pid}/cgroup`, `1:name=systemd:/system.slice/${unit}\n`);
  mkdirSync(join(host.folder, `proc/${pid}/fd`), { recursive: true });
  symlinkSync(`socket:[${port}]`, join(host.folder, `proc/${pid}/fd/7`));
}

/** As Docker 20.10 prints it. */
const newDocker = `Client:
 Version:           20.10.24

Server:
 Engine:
  Version:          20.10.24
 containerd:
  Version:          1.6.20
 runc:
  Version:          1.1.5
 docker-init:
  Version:          0.19.0
`;

interface Fault {
  readonly name: string;
  readonly cause: () => void;
  readonly seen: RegExp;
  readonly remedy: RegExp;
  /** DC/OS 1.11 and later accept it. */
  readonly isOld?: true;
}

const oldDocker = `case $1 in
  info) echo 'Storage Driver: devicemapper'; echo 'Data file: /dev/loop0' ;;
  version) [ "$#" -gt 1 ] && echo 17.3 17.3 || printf 'Client:\\n Version: 17.3\\nServer:\\n Version: 17.3\\n' ;;
esac`;

const faults: readonly Fault[] = [
  {
    name: 'SELinux',
    cause: () => {
      host.program('getenforce', 'echo Enforcing');
      host.program('sestatus', 'echo "Loaded policy name:             mls"');
    },
    seen: /SELinux/,
    remedy: /setenforce 0/,
  },
  { name: 'no ipset', cause: () => host.program('ipset', null), seen: /ipset/, remedy: /install/ },
  { name: 'no unzip', cause: () => host.program('unzip', null), seen: /unzip/, remedy: /install/ },
  {
    name: 'no group nogroup',
    cause: () => host.program('getent', 'exit 2'),
    seen: /'nogroup'/,
    remedy: /groupadd nogroup/,
    isOld: true,
  },
  {
    name: 'the storage driver of Docker',
    cause: () => host.program('docker', oldDocker),
    seen: /devicemapper, \/dev\/loop0/,
    remedy: /overlay2/,
  },
  {
    name: 'a used port that dcos_install.sh finds',
    cause: () => host.put('/proc/net/tcp', socket(80, 'listens')),
    seen: /port 80$/,
    remedy: /stop/,
  },
  {
    name: 'used ports that dcos_install.sh does not find',
    cause: () => host.put('/proc/net/tcp', [443, 3888, 22].map((port) => socket(port, 'listens')).join('')),
    seen: /port 443, 3888$/,
    remedy: /stop/,
  },
  {
    name: 'a full disk',
    cause: () => host.program('df', 'echo h; echo /dev/sda1 9 9 2048000 9% /opt'),
    seen: /\/opt has 2000 MiB/,
    remedy: /space/,
  },
  {
    name: 'a folder in which no program can run',
    cause: () => host.program('chmod', ':'),
    seen: /program/,
    remedy: /noexec/,
  },
  {
    name: 'a clock without synchronisation',
    cause: () => host.program('timedatectl', 'echo "     NTP enabled: no"; echo "NTP synchronized: no"'),
    seen: /not synchronised/,
    remedy: /NTP/,
  },
  {
    name: 'a wrong clock',
    cause: () => host.program('date', `echo ${Date.now() + 3_600_000}`),
    seen: /clock .* ahead/,
    remedy: /NTP/,
  },
  {
    name: 'name servers that only a running DC/OS provides',
    cause: () => host.put('/etc/resolv.conf', 'search a\nnameserver 198.51.100.1\n'),
    seen: /198\.51\.100\.1/,
    remedy: /resolv\.conf/,
  },
];

test.each(['1.9.10', '1.10.11', '1.11.12', '1.13.9', '2.1.2'])(
  'a new master of %s without faults is accepted, also with closed connections',
  async (version) => {
    host.put('/proc/net/tcp', socket(2181, 'time-wait'));
    expect(await check(version)).toEqual([]);
  },
);

describe.each(['1.9.10', '2.1.2'])('a new master of %s is refused with', (version) => {
  test.each(faults.filter((fault) => version === '1.9.10' || fault.isOld !== true))(
    '$name',
    async ({ cause, seen, remedy }) => {
      cause();
      expect(await check(version)).toEqual([
        {
          kind: 'fault',
          host: newHost,
          seen: expect.stringMatching(seen) as string,
          remedy: expect.stringMatching(remedy) as string,
        },
      ]);
    },
  );
});

test('DC/OS 1.9 misreads Docker 20.10, and 1.11 refuses only an old Docker', async () => {
  host.put('/docker-version', newDocker);
  host.program(
    'docker',
    `case "$*" in version) cat '${host.folder}/docker-version' ;; version*) echo 20.10.24 1.5.0 ;; esac`,
  );
  const [old, later] = [await check('1.9.10'), await check('1.11.12')];
  expect([old, later].map((all) => all.map(({ seen }) => seen))).toEqual([
    [expect.stringContaining('(0.19.0)')],
    [expect.stringContaining('(1.5.0)')],
  ]);
  expect(old[0]?.remedy).toMatch(/Docker version/);
});

test('DC/OS 1.9 refuses an empty /opt/mesosphere, 1.11 does not', async () => {
  mkdirSync(join(host.folder, 'opt/mesosphere'), { recursive: true });
  expect(await check('1.9.10')).toMatchObject([
    { host: newHost, remedy: expect.stringContaining('empty') as string },
  ]);
  expect(await check('1.11.12')).toEqual([]);
});

/** An `ip-detect` for bash only. */
function bashScript(address: string): string {
  return `#!/usr/bin/env bash\nset -o nounset -o errexit\nlist=(${address} x); echo "\${list[0]}"\n`;
}

test("the bootstrap node's ip-detect runs with its own interpreter, and must print the address", async () => {
  expect(await check('1.9.10', newHost, bashScript(newHost))).toEqual([]);
  expect(await check('1.9.10', newHost, bashScript('172.17.0.1'))).toMatchObject([
    { host: newHost, seen: expect.stringMatching(/ip-detect .*'172\.17\.0\.1'.* 10\.0\.0\.4/) as string },
  ]);
});

test('a host without access to the bootstrap node is refused', async () => {
  host.program('curl', 'exit 7');
  expect(await check('1.9.10')).toMatchObject([
    { host: newHost, seen: expect.stringContaining('connection refused') as string },
  ]);
});

test('a dead master that is rebuilt at its address is a new member', () => {
  const stage = { number: 1, from, ensemble: from, fresh: ['10.0.0.2'] };
  expect(newMembersOf({ from, down: ['10.0.0.2'], stages: [stage] })).toEqual(['10.0.0.2']);
  expect(newMembersOf({ from, down: [], stages: [stage] })).toEqual([]);
});

describe('a living master that the run rebuilds', () => {
  const [first = ''] = testCluster.masters;
  beforeEach(() => {
    host.put('/opt/mesosphere/active/x', '');
    host.put('/etc/resolv.conf', 'nameserver 198.51.100.1\n');
    host.put('/proc/net/tcp', socket(80, 'listens') + socket(2181, 'time-wait') + socket(8181, 'listens'));
    owner(71, 'dcos-adminrouter.service', 80);
    owner(72, 'dcos-exhibitor.service', 8181);
  });

  test('must not have another program at a port of DC/OS', async () => {
    host.put('/proc/net/tcp', socket(80, 'listens') + socket(8181, 'listens') + socket(3888, 'listens'));
    owner(73, 'docker.service', 3888);
    expect(await check('1.9.10', first)).toMatchObject([
      { host: first, seen: expect.stringMatching(/port 3888$/) as string },
    ]);
  });

  test('can have a DC/OS with its ports and name servers', async () => {
    expect(await check('1.9.10', first)).toEqual([]);
  });

  test('passes the other checks of dcos_install.sh before it is stopped', async () => {
    host.program('unzip', null);
    expect(await check('1.9.10', first)).toMatchObject([
      { host: first, seen: expect.stringContaining('unzip') as string },
    ]);
  });
});
