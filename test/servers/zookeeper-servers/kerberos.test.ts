// SASL with Kerberos, against a real key server and a real server that requires a login from every client.
// @module-tag long

import { execFileSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClientAccess } from '../../../src/clients/zookeeper/access.js';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { kerberosLogin } from '../../../src/servers/host/access/kerberos-login.js';
import { type KerberosRealm, startRealm } from '../../support/network/kerberos-realm.js';
import { distributions, prepareServers, type Servers } from '../../support/zookeeper/zookeeper-servers.js';
import { directConnector } from '../../../src/clients/connector.js';

const address = '127.201.8.1';
let folder: string;
let realm: KerberosRealm;
let servers: Servers;
const at = (name: string): string => join(folder, name);

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-kerberos-'));
  realm = await startRealm(folder, '127.201.8.100');
  process.env['KRB5_CONFIG'] = realm.configurationFile;
  await realm.keytab(at('server.keytab'), `zookeeper/${address}`);
  await realm.keytab(at('operator.keytab'), 'operator');
  await writeFile(
    at('jaas.conf'),
    `Server { com.sun.security.auth.module.Krb5LoginModule required
  useKeyTab=true storeKey=true keyTab="${at('server.keytab')}" principal="zookeeper/${address}"; };
`,
  );
  const distribution = (await distributions()).find(({ version }) => version.startsWith('3.8'));
  if (distribution === undefined) throw new Error('there is no ZooKeeper 3.8');
  const settings = [
    'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    'sessionRequireClientSASLAuth=true',
  ];
  servers = await prepareServers(distribution, [address], settings, [
    `-Djava.security.auth.login.config=${at('jaas.conf')}`,
    `-Djava.security.krb5.conf=${realm.configurationFile}`,
  ]);
  servers.start(address);
  await servers.serving(address);
});
afterAll(async () => {
  await servers.stopAll();
  await realm.end();
  await rm(folder, { recursive: true });
});

function write(keys: Partial<Parameters<typeof kerberosLogin>[0]>): Promise<unknown> {
  const sasl = kerberosLogin({ principal: 'operator', service: 'zookeeper', ...keys });
  const access = (): Promise<ClientAccess> =>
    Promise.resolve({ connector: directConnector, tls: null, digest: null, sasl });
  return withConnection({ address, port: 2181, access }, (connection) =>
    createNode(connection, '/node', Buffer.alloc(0), 'ephemeral'),
  );
}

test('logs in with a keytab', async () => {
  await expect(write({ keytabFile: at('operator.keytab') })).resolves.toMatchObject({ value: '/node' });
});

test('logs in with a ticket cache, and names the command that renews an expired ticket', async () => {
  const ticketCache = `FILE:${at('tickets')}`;
  const renew = (...options: readonly string[]): unknown =>
    execFileSync('kinit', [...options, '-c', ticketCache, '-k', '-t', at('operator.keytab'), 'operator']);
  await expect(write({ ticketCache })).rejects.toMatchObject({
    code: 'AUTHFAILED',
    message: expect.stringMatching(
      /Can't find client principal operator.*kinit -c .*tickets operator/,
    ) as string,
  });
  renew();
  await expect(write({ ticketCache })).resolves.toMatchObject({ value: '/node' });
  renew('-l', '1s');
  await expect
    .poll(() => write({ ticketCache }).catch(String), { timeout: 10_000 })
    .toMatch(/expired.*kinit/);
});

test('names what is wrong with a principal, a server or the key server', async () => {
  const keytabFile = at('operator.keytab');
  await expect(write({ keytabFile, principal: 'other' })).rejects.toThrow(/other.*kinit -k -t/);
  await expect(write({ keytabFile, service: 'other' })).rejects.toThrow(/Server other.*kvno other/);
  await realm.pause();
  await expect(write({ keytabFile, service: 'another' })).rejects.toThrow(/no answer from Kerberos within/);
});
