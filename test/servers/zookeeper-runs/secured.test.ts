// Replaces a member of a hardened ensemble: clients need TLS with a certificate, only one user can create nodes below the root, and the
// only command is `srvr`.
// @module-tag long

import { createHash } from 'node:crypto';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { waitServing } from '../../../src/lab/processes/lab.js';
import type { Address } from '../../../src/model/ensemble.js';
import { renderClusterFile } from '../../../src/platforms/zookeeper/cluster-file/cluster-file.js';
import { zookeeperLock } from '../../../src/servers/actions/znodes/cluster-lock.js';
import { clientReach } from '../../../src/platforms/zookeeper/managers/host-view.js';
import { type ClientReach, serverReach } from '../../../src/clients/zookeeper/access.js';
import { createNode } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import { encodeInt, encodeText } from '../../../src/clients/zookeeper/jute.js';
import { run } from '../../support/commands/command.js';
import { type TestLab, testLab } from '../../support/zookeeper/lab.js';
import { holderOf } from '../../support/zookeeper/lock-holder.js';
import { never } from '../../support/zookeeper/temporary-lab.js';
import { allowTlsOnly, type TlsLab, tlsSettings } from '../../support/zookeeper/tls-lab.js';

const members: readonly Address[] = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const newMember = '10.0.0.4';
const tickMs = 1000;
let lab: TestLab;
let folder: TlsLab['folder'];
let cluster: TlsLab['cluster'];
let security: TlsLab['security'];

beforeAll(async () => {
  // Gates observe several times a tick, and each observation needs handshakes.
  lab = await testLab(members, [newMember], null, tickMs);
  ({ folder, cluster, security } = await allowTlsOnly(lab, (text, dial, files) => {
    const allowed = text.replace(/^4lw.*$/m, '4lw.commands.whitelist=srvr').replace(/^admin.*\n/m, '');
    const further = [
      `admin.serverAddress=${dial}`,
      'admin.enableServer=true',
      'admin.forceHttps=true',
      'sslQuorum=true',
      // All servers of a lab connect from 127.0.0.1, which is in no certificate.
      'ssl.quorum.hostnameVerification=false',
      ...tlsSettings(files, 'ssl.quorum'),
    ];
    return `${allowed}${further.join('\n')}\n`;
  }));
});

afterAll(() => lab.end());

/** All can read the root. Only this user can create nodes below it. */
async function lockRoot(reach: ClientReach, user: string): Promise<void> {
  const digest = createHash('sha1').update(user).digest('base64');
  const entries = [
    [encodeInt(1), encodeText('world'), encodeText('anyone')],
    [encodeInt(31), encodeText('digest'), encodeText(`${user.split(':')[0] ?? ''}:${digest}`)],
  ];
  const setAcl = 7;
  await withConnection(serverReach(reach, members[0] ?? ''), (connection) =>
    connection.request(
      setAcl,
      [encodeText('/'), encodeInt(entries.length), ...entries.flat(), encodeInt(-1)],
      'set ACL',
      () => null,
    ),
  );
}

function status(): ReturnType<typeof run> {
  return run(lab.home, 'status', '--cluster', lab.lab.clusterFile);
}

test('each missing file is named', async () => {
  await expect
    .poll(async () => (await status()).out, { timeout: 60_000 })
    .toMatch(/speaks TLS.*security\.authorityFile/s);
  const { authorityFile } = security;
  await writeFile(lab.lab.clusterFile, renderClusterFile({ ...cluster, security: { authorityFile } }));
  expect((await status()).out).toContain('security.certificateFile');
});

test('status works with our certificate', async () => {
  cluster = { ...cluster, security };
  await writeFile(lab.lab.clusterFile, renderClusterFile(cluster));
  expect(await waitServing(cluster, members)).toEqual([]);
  expect(await status()).toMatchObject({
    status: 0,
    out: expect.not.stringContaining('Fewer checks') as string,
  });
});

test('the lock needs a user that can create nodes, or a node of its own', async () => {
  await lockRoot(clientReach(cluster), 'operator:secret-of-the-user');
  const lock = zookeeperLock(clientReach(cluster), members);
  expect(await lock.acquire(holderOf('run-1'), null, never)).toMatchObject({
    kind: 'unknown',
    reason: expect.stringMatching(/zookeeper\.credentialsFile.*\/succession.*security\.node/) as string,
  });
  await lock.disconnect();
  expect((await status()).out).toContain('(no-access)');
  // A backup needs no such user.
  const backup = await run(lab.home, 'backup', join(folder, 'zk.tar.gz'), '--cluster', lab.lab.clusterFile);
  expect(backup.status, backup.err).toBe(0);
  const credentialsFile = join(folder, 'credentials');
  await writeFile(credentialsFile, 'operator:secret-of-the-user\n', { mode: 0o600 });
  cluster = { ...cluster, zookeeper: { ...cluster.zookeeper, credentialsFile } };
  await writeFile(lab.lab.clusterFile, renderClusterFile(cluster));
  expect((await status()).out).not.toContain('no-access');
});

test('without these credentials, a node that the operator has made is enough', async () => {
  await withConnection(serverReach(clientReach(cluster), members[0] ?? ''), (connection) =>
    createNode(connection, '/apps', Buffer.alloc(0), 'persistent'),
  );
  const { credentialsFile: _, ...zookeeper } = cluster.zookeeper;
  const reach = clientReach({ ...cluster, zookeeper, security: { ...security, node: '/apps' } });
  const lock = zookeeperLock(reach, members);
  const holder = holderOf('run-2');
  expect(await lock.acquire(holder, null, never)).toEqual({ kind: 'acquired' });
  expect(await lock.release(holder.token, never)).toEqual({ kind: 'released' });
  await lock.disconnect();
});

test('a member is replaced, and no write is lost', async () => {
  const end = await run(lab.home, ...(await lab.plan('--replace', `10.0.0.2=${newMember}`)), '-o', 'json');
  expect(end.status, end.err).toBe(0);
  expect(JSON.parse(end.out)).toMatchObject({ status: 'finished', verifiedWrites: { lost: 0 } });
  expect(end.out + end.err).not.toContain('secret-of');
});
