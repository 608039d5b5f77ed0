// SASL with DIGEST-MD5, against a real server that requires it from every client.
// @module-tag long

import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { ClientAccess } from '../../../src/clients/zookeeper/access.js';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { digestLogin, type SaslUser } from '../../../src/clients/zookeeper/digest-md5.js';
import { distributions, prepareServers, type Servers } from '../../support/zookeeper/zookeeper-servers.js';
import { directConnector } from '../../../src/clients/connector.js';

const address = '127.201.7.1';
let folder: string;
let servers: Servers;

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'succession-sasl-'));
  const jaas = join(folder, 'jaas.conf');
  await writeFile(
    jaas,
    'Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_operator="a\\"b:ü"; };\n',
  );
  const distribution = (await distributions()).find(({ version }) => version.startsWith('3.8'));
  if (distribution === undefined) throw new Error('there is no ZooKeeper 3.8');
  const settings = [
    'authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider',
    'sessionRequireClientSASLAuth=true',
  ];
  servers = await prepareServers(distribution, [address], settings, [
    `-Djava.security.auth.login.config=${jaas}`,
  ]);
  servers.start(address);
  await servers.serving(address);
});
afterAll(async () => {
  await servers.stopAll();
  await rm(folder, { recursive: true });
});

function write(user: SaslUser | null): Promise<unknown> {
  const sasl = user === null ? null : digestLogin(user);
  const access = (): Promise<ClientAccess> =>
    Promise.resolve({ connector: directConnector, tls: null, digest: null, sasl });
  return withConnection({ address, port: 2181, access }, (connection) =>
    createNode(connection, '/node', Buffer.alloc(0), 'ephemeral'),
  );
}

test('only a client that knows the password can write', async () => {
  await expect(write({ name: 'operator', password: 'a"b:ü' })).resolves.toMatchObject({ value: '/node' });
  await expect(write({ name: 'operator', password: 'other' })).rejects.toMatchObject({ code: 'AUTHFAILED' });
  await expect(write(null)).rejects.toMatchObject({ code: 'SESSIONCLOSEDREQUIRESASLAUTH' });
});
