// The transport runs every search on this machine. Each host is a subfolder of a temporary folder.

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { testCluster, testTask } from '../../../../../test/support/dcos/task-context.js';
import { type RequestJson, parseBody } from '../../../../clients/http.js';
import { localTransport } from '../../../../remote/local.js';
import type { Transport } from '../../../../remote/transport.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { addressesNamedIn, dnsFindings } from './audit-findings.js';
import { auditCluster, auditTask } from './audit-cluster.js';

const cluster = {
  ...testCluster,
  name: 'one',
  bootstrap: { address: '10.0.0.9', directory: '/root/dcos', generator: 'generate.sh' },
  masters: ['10.0.0.1', '10.0.0.2', '10.0.0.3'],
  agents: { private: [], public: [] },
};

const config = `bootstrap_url: http://10.0.0.9
master_list:
- 10.0.0.1
- 10.0.0.2
- 10.0.0.3
resolvers:
- 10.0.0.3
`;

const files: Readonly<Record<string, string>> = {
  '10.0.0.1/etc/hosts': '127.0.0.1 localhost\n10.0.0.3 old-master # password=sesame\n10.0.0.30 other\n',
  '10.0.0.2/etc/network': 'Address=10.0.0.2\n',
  '10.0.0.2/etc/resolv.conf': 'nameserver 10.0.0.3\n',
  '10.0.0.3/etc/network': 'Address=10.0.0.3\nGateway=10.0.0.1\n',
  '10.0.1.1/opt/mesosphere/packages/dcos-config--setup_1/etc/master_list': '["10.0.0.3"]',
  '10.0.1.1/opt/mesosphere/packages/mesos--1/etc/edited': 'zk=10.0.0.3:2181\n',
  '10.0.1.1/opt/mesosphere/packages/mesos--1/lib/not-searched': '10.0.0.3\n',
  '10.0.1.1/etc/data': '\u000010.0.0.3\n',
  '10.0.0.9/root/dcos/genconf/config.yaml': config,
  '10.0.0.9/root/dcos/genconf/ip-detect': '#!/bin/sh\nip route get 10.0.0.3\n',
  '10.0.0.9/root/dcos/genconf/config.yaml.succession-r1-1': config,
  '10.0.0.9/root/dcos/genconf/serve/upgrade/ab/dcos_node_upgrade.sh': '10.0.0.3 dcos-config--setup_ab',
  '10.0.0.9/root/dcos/genconf/serve/upgrade/cd/dcos_node_upgrade.sh': 'dcos-config--setup_cd',
  '10.0.0.9/root/dcos/genconf/serve/dcos_install.sh': 'dcos-config--setup_cd',
};

let root: string;

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), 'audit-'));
  for (const [path, content] of Object.entries(files)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content);
  }
});

afterAll(async () => {
  await rm(root, { recursive: true, force: true });
});

/** `apps`: Marathon's answer, and its HTTP status in the last line. */
function transport(apps: string, pods = '[]\n200'): Transport {
  const local = localTransport();
  return {
    ...local,
    run: (host, command, options) => {
      const list = /\/v2\/(apps|pods)/.exec(command)?.[1];
      if (list !== undefined) {
        const stdout = list === 'apps' ? apps : pods;
        return Promise.resolve({ kind: 'exited', status: 0, stdout, stderr: '' });
      }
      const inside = command.replaceAll(/(?<![\w.*])\/(etc|opt|var|root)\b/g, `${join(root, host)}/$1`);
      return local.run(host, inside, options);
    },
  };
}

const noApps = '{"apps":[]}\n200';
const signal = new AbortController().signal;
/** Mesos lists the agent, which the cluster file does not. */
const askMesos: RequestJson = async (url, schema) => {
  const slaves = [{ id: 'a', hostname: '10.0.1.1', active: true }];
  return parseBody(
    JSON.stringify(
      url.endsWith('/slaves') ? { slaves } : { 'master/elected': 1, 'registrar/registry_size_bytes': 1 },
    ),
    schema,
  );
};
const noToken: MesosAccess = { clientThrough: () => askMesos, loginFailure: () => Promise.resolve(null) };

async function found(addresses: readonly string[], apps = noApps): Promise<readonly string[]> {
  const { findings } = await auditCluster({ cluster, transport: transport(apps), signal }, addresses, {
    access: noToken,
  });
  return findings.map(
    ({ rule, subject, address }) =>
      `${rule} ${subject.replaceAll(`${root}/`, '').replace(/^([\d.]+):\1/, '$1:')} ${address ?? '-'}`,
  );
}

describe('auditCluster', () => {
  test('finds the file and the line, but not in files that DC/OS writes', async () => {
    expect(await found(['10.0.0.3'])).toEqual([
      'address-in-file 10.0.0.1:/etc/hosts:2 10.0.0.3',
      'address-in-file 10.0.1.1:/opt/mesosphere/packages/mesos--1/etc/edited:1 10.0.0.3',
      'address-in-genconf 10.0.0.9:/root/dcos/genconf/config.yaml:7 10.0.0.3',
      'address-in-genconf 10.0.0.9:/root/dcos/genconf/ip-detect:2 10.0.0.3',
      'old-upgrade-scripts 10.0.0.9:/root/dcos/genconf/serve/upgrade -',
    ]);
  });

  test('does not count the upgrade script that is in use', async () => {
    const hosts = { cluster, transport: transport(noApps), signal };
    const { findings } = await auditCluster(hosts, ['10.0.0.3'], { access: noToken });
    expect(findings.find(({ rule }) => rule === 'old-upgrade-scripts')?.message).toContain(
      ' 1 upgrade script ',
    );
  });

  test('searches every master for the other ones when all addresses are given', async () => {
    const all = await found(cluster.masters);
    expect(all).toContain('address-in-file 10.0.0.3:/etc/network:2 10.0.0.1');
    expect(all.join('\n')).not.toContain('10.0.0.2:/etc/network');
  });

  test('reports hosts that do not answer, and refuses the run', async () => {
    expect(await found(['10.0.0.3'], 'Unauthorized\n401')).toContain('not-searched Marathon apps -');
    const context = { signal, say: () => undefined } as unknown as Parameters<
      ReturnType<typeof auditTask>['check']
    >[0];
    const reading = await auditTask({ cluster, transport: transport(noApps) }, noToken, {
      leaving: ['10.0.0.3'],
    }).check(context);
    expect(reading).toMatchObject({ kind: 'refused', failure: { code: 'audit', responsible: 'operator' } });
    expect(JSON.stringify(reading)).not.toContain('sesame');
    expect(
      await auditTask({ cluster, transport: transport(noApps) }, noToken, { leaving: [] }).check(context),
    ).toMatchObject({
      kind: 'done',
    });
  });
});

const marathonApps = JSON.stringify({
  apps: [{ id: '/web', env: { ZK: 'zk://10.0.0.3:2181/x' }, args: ['a', '10.0.0.30'] }, { id: '/ok' }],
});
const marathonPods = JSON.stringify([
  { id: '/shop', containers: [{ environment: { ZK: '10.0.0.3:2181' } }] },
]);

async function inMarathon(
  ...[hosts, addresses, more]: Parameters<typeof auditCluster>
): Promise<readonly string[]> {
  const { findings } = await auditCluster(hosts, addresses, { access: noToken, ...more });
  return findings
    .filter(({ subject }) => subject.startsWith('Marathon'))
    .map(({ rule, subject, address }) => `${rule} ${subject} ${address ?? '-'}`);
}

/** Admin Router of the first master, for requests with a token. */
const askAdminRouter: RequestJson = async (url, schema) => {
  const answers: Readonly<Record<string, string>> = {
    'https://10.0.0.1/service/marathon/v2/apps': marathonApps,
    'https://10.0.0.1/service/marathon/v2/pods': marathonPods,
  };
  return parseBody(answers[url] ?? '', schema);
};

describe("Marathon's apps and pods", () => {
  const expected = [
    'address-in-app Marathon app /web, env.ZK 10.0.0.3',
    'address-in-app Marathon pod /shop, containers.0.environment.ZK 10.0.0.3',
  ];

  test('are searched in every text', async () => {
    const hosts = { cluster, transport: transport(`${marathonApps}\n200`, `${marathonPods}\n200`), signal };
    expect(await inMarathon(hosts, ['10.0.0.3'])).toEqual(expected);
    const unreadable = { ...hosts, transport: transport('<html>\n200') };
    expect(await inMarathon(unreadable, ['10.0.0.3'])).toEqual(['not-searched Marathon apps -']);
  });

  test('are read through Admin Router with a token if the security is strict', async () => {
    const strict = {
      ...cluster,
      dcos: { ...cluster.dcos, variant: 'enterprise', security: 'strict' },
    } as const;
    const hosts = { cluster: strict, transport: transport('\n401', '\n401'), signal };
    const access = { ...noToken, clientThrough: () => askAdminRouter };
    expect(await inMarathon(hosts, ['10.0.0.3'], { access })).toEqual(expected);
  });
});

test('does not search a dead master, and reports that', async () => {
  const [dead = ''] = cluster.masters;
  const plain = transport('\n000');
  const without: Transport = {
    ...plain,
    run: (host, command, options) =>
      host === dead
        ? Promise.resolve({ kind: 'unknown', reason: 'no answer' })
        : plain.run(host, command, options),
  };
  const look = async (order: {
    readonly down?: readonly string[];
    readonly blockedBy?: readonly string[];
  }) => {
    const task = auditTask({ cluster, transport: without }, noToken, { leaving: ['10.0.0.3'], ...order });
    return JSON.stringify(await task.check(testTask().context));
  };
  expect(await look({})).toMatch(/10\.0\.0\.1: files: .*no answer/);
  const told = await look({ down: [dead], blockedBy: [dead] });
  expect(told).toContain('10.0.1.1:');
  expect(told).not.toMatch(/10\.0\.0\.1: files|Marathon apps/);
  // Marathon must answer if the dead master does not prevent its start.
  expect(await look({ down: [dead] })).toContain('Marathon apps: ');
  const { findings } = await auditCluster({ cluster, transport: without, signal }, ['10.0.0.3'], {
    access: noToken,
    down: [dead],
  });
  expect(findings).toContainEqual(expect.objectContaining({ subject: '10.0.0.1: files', severity: 'info' }));
});

/** What the findings report about hosts when the script for one of them is changed. */
async function notSearchedWith(change: (script: string) => string): Promise<string> {
  const plain = transport(noApps);
  const changed: Transport = {
    ...plain,
    run: (host, command, options) =>
      plain.run(host, host === '10.0.0.1' ? change(command) : command, options),
  };
  const { findings } = await auditCluster({ cluster, transport: changed, signal }, ['10.0.0.3'], {
    access: noToken,
  });
  return findings
    .filter(({ rule }) => rule === 'not-searched')
    .map(({ subject, message }) => `${subject}: ${message}`)
    .join();
}

describe('an incomplete search', () => {
  test.each<[string, (script: string) => string, RegExp]>([
    ['without grep', (script) => script.replace('-r grep', '-r no-such-grep'), /xargs with 127/],
    ['without find', (script) => script.replace('find /etc', 'no-such-find /etc'), /no-such-find.*not found/],
    ['over nothing', (script) => script.replace('-type f', '-type p'), /there was no file to search/],
    ['that a signal ends', (script) => script.replace('timeout "$limit_s"', 'false'), /did not end/],
  ])('%s is reported', async (_, change, expected) => {
    expect(await notSearchedWith((script) => script)).toBe('');
    const text = await notSearchedWith(change);
    expect(text).toMatch(expected);
    expect(text).toMatch(/^10\.0\.0\.1: files: /);
  });
});

describe('findings', () => {
  test('does not find a part of another address', () => {
    expect(addressesNamedIn('a=10.0.0.1:80', ['10.0.0.1'])).toEqual(['10.0.0.1']);
    expect(addressesNamedIn('to 10.0.0.1.', ['10.0.0.1'])).toEqual(['10.0.0.1']);
    for (const text of ['10.0.0.12', '110.0.0.1', '10.0.0.1.5', '1.10.0.0.1'])
      expect(addressesNamedIn(text, ['10.0.0.1'])).toEqual([]);
  });

  test('accepts a DNS name of a master that leaves', () => {
    expect(dnsFindings('masters', ['10.0.0.2', '10.0.0.3'], ['10.0.0.3'])).toMatchObject([
      { severity: 'info', address: '10.0.0.3' },
    ]);
  });
});

test.each([
  ['dead=10.0.1.1', 'info'],
  ['', 'warning'],
])('an agent that does not answer blocks a run unless it is dead: %s', async (stdout, severity) => {
  const all = transport(noApps);
  const run: Transport['run'] = async (host, command, options) => {
    if (host === '10.0.1.1') return { kind: 'unknown', reason: `single: ${options.isSingle}` };
    const isProbe = command.includes(':5051');
    return isProbe ? { kind: 'exited', status: 0, stdout, stderr: '' } : all.run(host, command, options);
  };
  const hosts = { cluster, transport: { ...all, run }, signal };
  const { findings } = await auditCluster(hosts, ['10.0.0.3'], { access: noToken });
  const finding = findings.find(({ rule }) => rule === 'not-searched');
  expect(finding).toMatchObject({ severity, message: expect.stringContaining('single: true') as unknown });
});

test('a place whose search failed is not listed as searched', async () => {
  const all = transport('Unauthorized\n401');
  const run: Transport['run'] = async (host, command, options) =>
    ['10.0.0.1', cluster.bootstrap.address].includes(host)
      ? { kind: 'unknown', reason: 'no answer' }
      : all.run(host, command, options);
  const hosts = { cluster, transport: { ...all, run }, signal };
  const { searched } = await auditCluster(hosts, ['10.0.0.3'], { access: noToken });
  expect(searched).toEqual([expect.stringContaining(' on 2 of 3 hosts')]);
});
