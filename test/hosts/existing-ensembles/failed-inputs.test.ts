// Inputs that once had a wrong result, on real hosts with the files, names and commands of each input. Their list:
// `test/fixtures/failed-inputs/README.md`.
// @module-tag sweep

import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { whyNoHosts } from '../../../tools/dcos-lab/lab/requirements.js';
import { type HostsLab, hostsLab } from '../../support/dcos-lab/hosts-lab.js';
import { type Jars, jarsOf, waitServing } from '../../support/existing-ensembles/ensemble.js';
import {
  addLines,
  type InputServers,
  nameHosts,
  type NamedHosts,
  startInput,
  stopServers,
} from '../../support/existing-ensembles/named-hosts.js';
import { certificatesIn } from '../../support/network/certificates.js';

/** The key store and the trust store that the inputs name, as shell commands. `folder` also gets the files of the operator. */
function stores(folder: string): string {
  const made = certificatesIn(folder);
  made.authority('ca');
  made.certificate('server', ['1', '2', '3', '4', '5'].map((one) => `DNS:zk${one}`).join(','));
  made.certificate('operator', 'DNS:operator');
  made.openssl('pkcs12 -export -in server.pem -inkey server.key -out ks.p12 -passout pass:changeit');
  const trust = '-importcert -noprompt -alias ca -file ca.pem -keystore ts.p12 -storepass changeit';
  execFileSync('keytool', trust.split(' '), { cwd: folder, stdio: 'pipe' });
  const write = (name: string): string =>
    `echo ${readFileSync(join(folder, name), 'base64')} | base64 -d >/etc/zookeeper/${name}`;
  return ['ks.p12', 'ts.p12', 'operator.pem', 'operator.key'].map(write).join('\n');
}

const askWithCertificate =
  'printf srvr | timeout 10 openssl s_client -quiet -cert /etc/zookeeper/operator.pem -key /etc/zookeeper/operator.key -connect 127.0.0.1:2182';

const lacking = whyNoHosts();
/** Three ensembles with a new member and a further host, for three tests at a time. */
const addresses = ['1', '2', '3'].map((ten) =>
  ['1', '2', '3', '4', '5'].map((one) => `10.77.1.${ten}${one}`),
);
vi.setConfig({ maxConcurrency: addresses.length });

describe.skipIf(lacking !== null)(`on real hosts${lacking === null ? '' : ` (${lacking.reason})`}`, () => {
  let lab: HostsLab;
  let groups: NamedHosts[];
  let debian: Jars;
  let secured: InputServers;

  beforeAll(async () => {
    debian = await jarsOf('3.8');
    const withTls = await jarsOf('3.9.3');
    const file = {
      schema: 'succession.hosts-lab/1',
      name: 'inputs',
      dcos: { version: '1.9.10', variant: 'open' },
      bootstrap: '10.77.1.10',
      masters: addresses.flat(),
      shared: [debian, withTls].map(({ here, there }) => ({ here, there })),
    };
    lab = await hostsLab(file, '--bare');
    groups = await Promise.all(addresses.map((group) => nameHosts(lab, group)));
    secured = { ...withTls, prepare: stores(lab.home) };
  });

  afterAll(() => lab?.end());

  interface Started {
    readonly hosts: NamedHosts;
    readonly file: string;
  }

  /** Starts the servers of an input on free hosts. */
  async function onHosts(
    input: string,
    servers: InputServers,
    use: (started: Started) => Promise<void>,
  ): Promise<void> {
    const hosts = groups.pop();
    if (hosts === undefined) throw new Error('no free hosts');
    try {
      const { file, cluster } = await startInput(hosts, input, servers);
      const serves = input === 'tls-only' ? waitServing(askWithCertificate) : waitServing();
      await Promise.all(
        [...cluster.ensemble, ...(servers.observers ?? [])].map(({ address }) => hosts.on(address, serves)),
      );
      await use({ hosts, file });
    } finally {
      await stopServers(hosts);
      groups.push(hosts);
    }
  }

  async function expectHealthy({ hosts, file }: Started): Promise<void> {
    const { status, out, err } = await hosts.cli('status', '--cluster', file);
    expect(status, out + err).toBe(0);
  }

  async function replace({ hosts, file }: Started, newMember = 'zk4'): Promise<void> {
    const change = ['--replace', `zk2=${newMember}`, '--yes', '--output', 'json'];
    const end = await hosts.cli('apply', '--cluster', file, ...change);
    expect(end.status, end.err).toBe(0);
    expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  }

  const zooCfg = '/etc/zookeeper/conf/zoo.cfg';

  /** `files`: a line that each host has at the end. */
  const replacements = [
    {
      input: 'list-not-in-zoo-cfg',
      expected: 'the members get the new list in the file of their own',
      files: ['zk1', 'zk3', 'zk4'].map((host) => [
        host,
        `${zooCfg}.dynamic`,
        'server.2=zk4:2888:3888:participant;2181',
      ]),
    },
    {
      input: 'server-0',
      expected: 'a member with an id after 0 is replaced',
      files: [
        ['zk3', zooCfg, 'server.1=zk4:2888:3888'],
        ['zk4', '/var/lib/zookeeper/myid', '1'],
      ],
    },
    {
      input: 'own-line-wildcard',
      expected: 'the wildcards stay, and the new member listens at all addresses',
      files: [
        ['zk1', zooCfg, 'server.1=0.0.0.0:2888:3888'],
        ['zk1', zooCfg, 'server.2=zk4:2888:3888'],
        ['zk4', zooCfg, 'quorumListenOnAllIPs=true'],
      ],
    },
    {
      input: 'newcomer-lacks-settings',
      expected: 'the new member speaks TLS with the others',
      files: [['zk4', zooCfg, 'sslQuorum=true']],
    },
  ];
  // `new-member-files.test.ts` reads them without hosts, and ensembles of `matrix.test.ts` have wildcards and TLS.
  test.concurrent.each(replacements)('$input: $expected', ({ input, files }) =>
    onHosts(input, input === 'newcomer-lacks-settings' ? secured : debian, async (started) => {
      await expectHealthy(started);
      await replace(started);
      for (const [host = '', path = '', line] of files)
        expect((await started.hosts.on(host, `cat ${path}`)).split('\n')).toContain(line);
    }),
  );

  test.concurrent('observer-lost: the observer gets the new list and serves', () =>
    onHosts('observer-lost', { ...debian, observers: [{ id: 4, address: 'zk4' }] }, async (started) => {
      await expectHealthy(started);
      await replace(started, 'zk5');
      const { hosts, file } = started;
      for (const host of ['zk4', 'zk5'])
        expect(await hosts.on(host, `cat ${zooCfg}`)).toMatch(
          /^server\.2=zk5:[^]*^server\.4=zk4:.*:observer$/m,
        );
      expect(await hosts.cli('status', '--cluster', file)).toMatchObject({
        status: 0,
        out: expect.stringMatching(/^.*zk4.*observer/m) as string,
      });
    }),
  );

  // `secured.test.ts` has such members on this machine.
  test.concurrent('tls-only: status names the missing setting, and with it a member is replaced', () =>
    onHosts('tls-only', secured, async (started) => {
      const { hosts, file } = started;
      expect((await hosts.cli('status', '--cluster', file)).out).toMatch(
        /speaks TLS[^]*security\.authorityFile/,
      );
      addLines(
        file,
        'security:',
        `  authorityFile: ${lab.home}/ca.pem`,
        `  certificateFile: ${lab.home}/operator.pem`,
        `  keyFile: ${lab.home}/operator.key`,
      );
      await expectHealthy(started);
      await replace(started);
    }),
  );

  test.concurrent('acl-locked-root: the run uses the credentials of the super user', () => {
    const digest = createHash('sha1').update('super:secret-of-super').digest('base64');
    const javaOptions = `-Dzookeeper.DigestAuthenticationProvider.superDigest=super:${digest}`;
    return onHosts('acl-locked-root', { ...debian, javaOptions }, async (started) => {
      const { hosts } = started;
      writeFileSync(join(hosts.home, 'super'), 'super:secret-of-super\n', { mode: 0o600 });
      await expectHealthy(started);
      const client = `java -cp /etc/zookeeper/conf:${debian.classPath} org.apache.zookeeper.ZooKeeperMain -server zk1`;
      await hosts.on('zk1', `${client} setAcl / world:anyone:r`);
      await replace(started);
    });
  });

  test.concurrent('data-folder-owned-by-root: the new folder belongs to the account of the server', () =>
    onHosts('data-folder-owned-by-root', debian, async (started) => {
      await expectHealthy(started);
      await replace(started);
      expect(await started.hosts.on('zk4', 'stat -c %U /var/lib/zookeeper/data')).toBe('zookeeper\n');
    }),
  );

  test.concurrent(
    'rollback-dead-end: a rollback stops the new member that never serves, and can be repeated',
    () =>
      onHosts('newcomer-lacks-settings', secured, async (started) => {
        await expectHealthy(started);
        const { hosts, file } = started;
        const apply = hosts.begin('apply', '--cluster', file, '--replace', 'zk2=zk4', '--yes');
        await apply.says('stop zk2');
        // The others can't reach it any more.
        await hosts.on(
          'zk4',
          `nft add table inet closed
nft add chain inet closed in '{ type filter hook input priority 0; }'
nft add rule inet closed in tcp dport '{ 2888, 3888 }' drop`,
        );
        await apply.says('waiting for zk4 to serve');
        apply.child.kill('SIGTERM');
        expect(await apply.end).toMatchObject({ status: 4 });
        expect(await hosts.cli('rollback')).toMatchObject({ status: 0 });
        expect(await hosts.on('zk4', '/etc/zookeeper/service status || echo stopped')).toBe('stopped\n');
        expect(await hosts.cli('status', '--cluster', file)).toMatchObject({
          status: 0,
          out: expect.stringContaining('zk2') as string,
        });
        expect(await hosts.cli('rollback')).toMatchObject({
          status: 0,
          err: expect.stringContaining('already finished') as string,
        });
      }),
  );
});
