import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { removeTree } from '../../../src/clients/zookeeper/node-tree.js';
import { observeService } from '../../../src/clients/zookeeper/observe-service.js';
import { roundTrip } from '../../../src/clients/write-probe/round-trip.js';
import {
  createNode,
  deleteNode,
  listChildren,
  makeNode,
  readNode,
  statNode,
  syncServer,
} from '../../../src/clients/zookeeper/client.js';
import {
  type Connection,
  newSession,
  openConnection,
  type Session,
} from '../../../src/clients/zookeeper/connection.js';
import { prepareServers, distributions, type Servers } from '../../support/zookeeper/zookeeper-servers.js';

const empty = Buffer.alloc(0);
const reach = { clientPort: () => 2181, dial: (address: string): string => address };

describe.each(await distributions())('three servers of $version', (distribution) => {
  const addresses = ['127.201.1.1', '127.201.1.2', '127.201.1.3'];
  const [first = '', second = '', third = ''] = addresses;
  const connections: Connection[] = [];
  let servers: Servers;

  async function open(address: string, session: Session = newSession()): Promise<Connection> {
    const connection = await openConnection({
      address,
      port: 2181,
      session,
      sessionTimeoutMs: 10_000,
      handshakeMs: 5000,
    });
    connections.push(connection);
    return connection;
  }

  beforeAll(async () => {
    servers = await prepareServers(distribution, addresses);
  });
  afterAll(async () => {
    connections.forEach((connection) => connection.disconnect());
    await servers.stopAll();
  });

  test('observes a server during its start: refused, not serving, then leader and followers', async () => {
    expect(await observeService(first, 2181, {})).toMatchObject({
      port: 'refused',
      mode: null,
      serverId: null,
    });

    servers.start(first);
    await expect
      .poll(() => observeService(first, 2181, {}), { timeout: 30_000 })
      .toMatchObject({
        port: 'open',
        mode: null,
        zxid: null,
        isStatusUnknown: false,
      });

    servers.start(second);
    await servers.serving(first);
    await servers.serving(second);
    servers.start(third);
    await servers.serving(third);
    expect(await observeService(second, 2181, {})).toMatchObject({
      port: 'open',
      mode: 'leader',
      epoch: 1,
      zxid: expect.stringMatching(/^0x1[0-9a-f]{8}$/) as string,
      version: expect.stringMatching(distribution.version) as string,
      serverId: 2,
      syncedFollowers: 2,
    });
    expect(await observeService(third, 2181, {})).toMatchObject({
      mode: 'follower',
      serverId: 3,
      syncedFollowers: null,
      leaderUptimeMs: null,
    });
  });

  if (distribution.version.startsWith('3.8'))
    test('3.8 reports more than 3.4', async () => {
      const seen = await observeService(second, 2181, {});
      expect(seen).toMatchObject({ digestMismatches: 0 });
      expect(seen.ensemble).toEqual(addresses.map((address, index) => ({ id: index + 1, address })));
      const later = await observeService(second, 2181, {});
      expect(later.leaderUptimeMs).toBeGreaterThanOrEqual(seen.leaderUptimeMs ?? Infinity);
    });

  test('writes, reads, lists and deletes nodes', async () => {
    const connection = await open(first);
    await makeNode(connection, '/actions/of/nodes');
    await makeNode(connection, '/actions/of/nodes');
    const made = await createNode(connection, '/actions/of/nodes/ä', Buffer.from('daten'), 'persistent');
    expect(made.value).toBe('/actions/of/nodes/ä');
    expect(connection.session.lastZxidSeen).toBe(made.zxid);

    const other = await open(second);
    await syncServer(other);
    expect((await readNode(other, '/actions/of/nodes/ä')).value.toString()).toBe('daten');
    expect((await listChildren(other, '/actions/of/nodes')).value).toEqual(['ä']);
    expect(await statNode(other, '/actions/of/nodes/ä')).toEqual({ czxid: made.zxid });

    await expect(createNode(other, '/actions/of/nodes/ä', empty, 'persistent')).rejects.toMatchObject({
      code: 'NODEEXISTS',
    });
    await expect(deleteNode(other, '/actions')).rejects.toMatchObject({ code: 'NOTEMPTY' });
    await expect(readNode(other, '/nothing')).rejects.toMatchObject({ code: 'NONODE' });
    expect(await statNode(other, '/nothing')).toBeNull();

    await deleteNode(other, '/actions/of/nodes/ä');
    expect(await statNode(other, '/actions/of/nodes/ä')).toBeNull();
    await removeTree({ address: first, port: 2181 }, '/actions');
    await syncServer(other);
    expect(await statNode(other, '/actions')).toBeNull();
  });

  test('a create returns the czxid, with many clients at the same time', async () => {
    const clients = await Promise.all([...addresses, ...addresses].map((address) => open(address)));
    await Promise.all(
      clients.flatMap((client, index) =>
        Array.from({ length: 100 }, async (_, number) => {
          const made = await createNode(client, `/czxid-${index}-${number}`, empty, 'ephemeral');
          expect(await statNode(client, made.value)).toEqual({ czxid: made.zxid });
        }),
      ),
    );
    await Promise.all(clients.map((client) => client.closeSession(5000)));
  });

  test('a session continues at another server, and its ephemeral nodes end with it', async () => {
    const before = await open(first);
    await createNode(before, '/ephemeral', empty, 'ephemeral');
    before.disconnect();
    // A server that is behind the client's last zxid refuses it.
    await syncServer(await open(second));
    const after = await open(second, before.session);
    expect(await statNode(after, '/ephemeral')).not.toBeNull();
    await after.closeSession(5000);
    const other = await open(second);
    expect(await statNode(other, '/ephemeral')).toBeNull();
    await expect(open(first, before.session)).rejects.toMatchObject({ code: 'SESSIONEXPIRED' });
  });

  test("a server that is behind the client's last zxid refuses it", async () => {
    const session = { ...newSession(), lastZxidSeen: 0x7_0000_0000n };
    await expect(open(first, session)).rejects.toThrow('handshake');
  });

  test('a round trip uses all servers, or one', async () => {
    const { signal } = new AbortController();
    expect(await roundTrip(addresses, reach, signal)).toMatchObject({ kind: 'passed' });
    expect(await roundTrip([third], reach, signal)).toMatchObject({ kind: 'passed' });
    const connection = await open(first);
    await syncServer(connection);
    // No new top-level name: a server keeps metrics for each one permanently.
    expect([...(await listChildren(connection, '/')).value].sort()).toEqual(['succession', 'zookeeper']);
    expect((await listChildren(connection, '/succession')).value).toEqual([]);
  });

  test('a server that hangs is silent, and the round trip names it', async () => {
    await servers.pause(third);
    const seen = await observeService(third, 2181, { timeoutMs: 300 });
    expect(seen).toMatchObject({
      port: 'silent',
      mode: null,
      evidence: expect.stringMatching('silent') as string,
    });
    expect(await roundTrip(addresses, reach, AbortSignal.timeout(3000))).toMatchObject({
      kind: 'failed',
      address: third,
      reason: expect.stringMatching('stopped') as string,
    });
    servers.unpause(third);
  });

  test('a server without a quorum fails the round trip', async () => {
    await servers.kill(first, 'SIGKILL');
    await servers.kill(third, 'SIGKILL');
    await expect
      .poll(async () => (await observeService(second, 2181, {})).mode, { timeout: 30_000 })
      .toBeNull();
    expect(await roundTrip([second], reach, new AbortController().signal)).toMatchObject({
      kind: 'failed',
      address: second,
      reason: expect.stringMatching('handshake') as string,
    });
  });
});
