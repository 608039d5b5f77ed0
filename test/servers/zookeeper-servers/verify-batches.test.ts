// Writes are verified with two requests for each batch, and no kind of loss escapes that.
// @module-tag long

import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { bucketPath, openLedger, writePath } from '../../../src/clients/write-probe/ledger.js';
import { verifyLedger } from '../../../src/clients/write-probe/verify-writes.js';
import { createNode, deleteNode, makeNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import { sendFourLetterWord } from '../../../src/clients/zookeeper/four-letter.js';
import { removeBelow } from '../../../src/clients/zookeeper/node-tree.js';
import { distributions, type Servers, startServers } from '../../support/zookeeper/zookeeper-servers.js';

const address = '127.201.23.1';
const reach = { clientPort: () => 2181, dial: (): string => address };
const numbers = Array.from({ length: 200 }, (_, number) => number);
const pathOf = (name: string, number: number): string => writePath('/w', name, 0, number);
const create = (connection: Connection, path: string) =>
  createNode(connection, path, Buffer.alloc(0), 'persistent');

async function received(): Promise<number> {
  const answer = await sendFourLetterWord(address, 2181, 'srvr', { timeoutMs: 30_000 });
  return Number(answer.kind === 'answered' ? /^Received: (\d+)/m.exec(answer.text)?.[1] : Number.NaN);
}

describe.each(await distributions())('a server of $version', (distribution) => {
  let folder: string;
  let servers: Servers;
  beforeAll(async () => {
    folder = await mkdtemp(join(tmpdir(), 'succession-batches-'));
    servers = await startServers(distribution, [address], ['forceSync=no']);
  });
  afterAll(async () => {
    await servers.stopAll();
    await rm(folder, { recursive: true });
  });

  /** Writes a batch, of which the server never gets `skipped`. Then changes the nodes, and verifies the batch. */
  async function verifiedAfter(
    name: string,
    change: (connection: Connection) => Promise<unknown>,
    skipped = -1,
  ) {
    const file = join(folder, name);
    const ledger = await openLedger(file);
    ledger.append({ kind: 'start', at: 0, root: '/w', incarnation: name });
    await withConnection({ address, port: 2181 }, async (connection) => {
      await makeNode(connection, bucketPath('/w', name, 0, 0));
      const write = async (number: number): Promise<void> => {
        const { zxid } = await create(
          connection,
          pathOf(name, number) + (number === skipped ? '-other' : ''),
        );
        const czxid = `0x${zxid.toString(16)}`;
        ledger.append({ kind: 'acknowledged', at: 0, client: 0, number, via: address, czxid });
      };
      await Promise.all(numbers.map(write));
      await change(connection);
    });
    await ledger.close();
    const before = await received();
    const [member] = (await verifyLedger(file, [address], reach)).members;
    return { ...member, requests: (await received()) - before };
  }

  test('a complete batch needs no request for each write', async () => {
    const { checked, lost, requests } = await verifiedAfter('whole', () => Promise.resolve());
    expect([checked, lost]).toEqual([numbers.length, 0]);
    expect(requests).toBeLessThan(20);
  });

  test('a write that never arrived, and one that was created again, are lost', async () => {
    expect(await verifiedAfter('skipped', () => Promise.resolve(), 7)).toMatchObject({ lost: 1 });
    const again = await verifiedAfter('again', async (connection) => {
      await deleteNode(connection, pathOf('again', 7));
      await create(connection, pathOf('again', 7));
    });
    expect(again).toMatchObject({ lost: 1, examples: [expect.stringContaining('/7 of ')] });
  });

  test('all writes of a batch that was created again are lost', async () => {
    const copied = await verifiedAfter('copied', async (connection) => {
      await removeBelow(connection, bucketPath('/w', 'copied', 0, 0));
      await Promise.all([
        makeNode(connection, bucketPath('/w', 'copied', 0, 0)),
        ...numbers.map((number) => create(connection, pathOf('copied', number))),
      ]);
    });
    expect(copied.lost).toBe(numbers.length);
  });
});
