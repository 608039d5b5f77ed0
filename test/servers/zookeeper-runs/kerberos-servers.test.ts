// Replaces a member of an ensemble whose servers authenticate each other and all clients with Kerberos, against a real key server. A
// member accepts only hosts on the server list that it started with.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { appendFile, chmod, mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { orderServer, waitServing } from '../../../src/lab/processes/lab.js';
import type { Address } from '../../../src/model/ensemble.js';
import {
  type Cluster,
  renderClusterFile,
} from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { reportSchema } from '../../../src/output/report/report.js';
import { dialAddress } from '../../../src/servers/host/cluster-spec.js';
import { cases, sweep } from '../../support/all-cases.js';
import { begin, run } from '../../support/commands/command.js';
import { type KerberosRealm, startRealm } from '../../support/network/kerberos-realm.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { zooCfgOf } from '../../support/zookeeper/observer.js';

const members: readonly Address[] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const spares = ['10.0.0.4', '10.0.0.5', '10.0.0.6', '10.0.0.7'] as const;
const [newMember, observer, another, last] = spares;
let folder: string;
let realm: KerberosRealm;
let lab: TestLab;

const settings = [
  'quorum.auth.enableSasl=true',
  'quorum.auth.learnerRequireSasl=true',
  'quorum.auth.serverRequireSasl=true',
  'quorum.auth.kerberos.servicePrincipal=zookeeper/_HOST',
  'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
  'sessionRequireClientSASLAuth=true',
  '',
];

/** The keys of a host, as an operator installs them. */
async function installKeys(address: Address): Promise<void> {
  const home = dirname(dirname(zooCfgOf(lab.lab, address)));
  const principal = `zookeeper/${dialAddress(lab.lab.cluster, address)}`;
  await realm.keytab(join(home, 'server.keytab'), principal);
  const login = `com.sun.security.auth.module.Krb5LoginModule required
  useKeyTab=true storeKey=true keyTab="${join(home, 'server.keytab')}" principal="${principal}";`;
  const sections = ['Server', 'QuorumServer', 'QuorumLearner'];
  await writeFile(join(home, 'jaas.conf'), sections.map((name) => `${name} { ${login} };\n`).join(''));
}

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-kerberos-'));
  realm = await startRealm(folder, '127.201.8.101');
  process.env['KRB5_CONFIG'] = realm.configurationFile;
  await realm.keytab(join(folder, 'operator.keytab'), 'operator');
  // Each server of the lab runs in its own folder. Its keys are there.
  const java = execFileSync('sh', ['-c', 'command -v java'], { encoding: 'utf8' }).trim();
  await mkdir(join(folder, 'bin'));
  await writeFile(
    join(folder, 'bin/java'),
    `#!/bin/sh
[ ! -e jaas.conf ] || set -- -Djava.security.auth.login.config="$PWD/jaas.conf" -Djava.security.krb5.conf=${realm.configurationFile} "$@"
exec ${java} "$@"
`,
  );
  await chmod(join(folder, 'bin/java'), 0o755);
  process.env['JAVA_HOME'] = folder;
});
afterAll(async () => {
  await realm.end();
  await rm(folder, { recursive: true });
});

async function startSecured(reconfig: boolean): Promise<void> {
  lab = await testLab(members, spares, '3.8', 300, { reconfig, idPolicy: 'explicit' });
  const kerberos = {
    principal: 'operator',
    service: 'zookeeper',
    keytabFile: join(folder, 'operator.keytab'),
  };
  const cluster: Cluster = { ...lab.lab.cluster, idPolicy: 'explicit', security: { kerberos } };
  await writeFile(lab.lab.clusterFile, renderClusterFile(cluster));
  for (const address of [...members, ...spares]) await installKeys(address);
  await Promise.all(members.map((address) => orderServer(lab.lab.directory, 'kill', address)));
  for (const address of members) await appendFile(zooCfgOf(lab.lab, address), settings.join('\n'));
  await Promise.all(members.map((address) => orderServer(lab.lab.directory, 'start', address)));
  expect(await waitServing(cluster, members)).toEqual([]);
}

async function apply(...change: readonly string[]): Promise<void> {
  await finishes(...(await lab.plan(...change)));
}

async function finishes(...command: readonly string[]): Promise<void> {
  const end = await run(lab.home, ...command, '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
}

describe.each(
  cases([{ method: 'reconfiguration', reconfig: true }], [{ method: 'restarts', reconfig: false }]),
)('by $method', ({ reconfig }) => {
  beforeAll(() => startSecured(reconfig));
  afterAll(() => lab.end());

  test('a member is replaced without work by hand, and no write is lost', async () => {
    await apply('--replace', `10.0.0.2=${newMember}`);
    expect(await readFile(zooCfgOf(lab.lab, newMember), 'utf8')).not.toContain('observer');
  });

  if (!reconfig)
    test('a member is rebuilt with a seed: its host is on the list', sweep, async () => {
      const end = await run(lab.home, ...(await lab.plan('--rebuild', '10.0.0.1')), '-o', 'json');
      expect(end.status, end.err).toBe(0);
      expect(end.err).toContain('started a second server');
    });

  test('an observer is added', sweep, async () => {
    await apply('--add-observer', observer);
  });

  if (!reconfig)
    test('the observer, which has all data, replaces a member', sweep, async () => {
      await apply('--replace', `10.0.0.1=${observer}`);
    });

  if (reconfig)
    test('a member that was removed returns by a rollback', sweep, async () => {
      const running = begin(lab.home, await lab.plan('--replace', `10.0.0.1=${another}`));
      await running.says('stop 10.0.0.1');
      running.child.kill('SIGKILL');
      await running.end;
      const end = await run(lab.home, 'rollback', '-o', 'json');
      expect(end.status, end.err).toBe(0);
      const report = reportSchema.parse(JSON.parse(end.out));
      expect(report).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
      // Before it is on the list, the others refuse it. The kill can come before its stop.
      const undone = report.stages
        .at(-1)
        ?.steps.flatMap(({ kind, host }) => (host === '10.0.0.1' ? [kind] : []));
      expect(undone?.[0]).toBe('add');
    });

  if (reconfig)
    test('a member that is down is replaced', sweep, async () => {
      await orderServer(lab.lab.directory, 'kill', '10.0.0.3');
      const applies = await lab.plan('--replace', `10.0.0.3=${last}`);
      // The two members that are left restart one after the other.
      await finishes(...applies, '--confirm', 'test');
    });
});
