// The final verification of as many writes as the write probe can leave for it.

import { join } from 'node:path';
import { bucketPath, openLedger, writePath } from '../../../src/clients/write-probe/ledger.js';
import { verifyLedger } from '../../../src/clients/write-probe/verify-writes.js';
import { serverReach } from '../../../src/clients/zookeeper/access.js';
import { createNode, deleteNode, makeNode } from '../../../src/clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../src/clients/zookeeper/connection.js';
import { clientReach } from '../../../src/platforms/zookeeper/observe/host-view.js';
import { median } from '../measure.js';
import { onNewLab, type Table } from './timed.js';

const members = ['10.0.0.1', '10.0.0.2', '10.0.0.3', '10.0.0.4', '10.0.0.5'];
const [root, incarnation, writes] = ['/succession/writes/bench', 'bench', 20_000];
const firsts = Array.from({ length: writes / 1000 }, (_, batch) => batch * 1000);

/** Writes a second on each member, while all members are checked at the same time. */
export function verificationRate(rounds: number): Promise<Table> {
  return onNewLab(['--current', members.join()], async ({ home, cluster }) => {
    const [file, reach] = [join(home, 'ledger.jsonl'), clientReach(cluster)];
    const server = serverReach(reach, '10.0.0.1');
    const rates = async (): Promise<readonly string[]> => {
      const all: number[] = [];
      for (let round = 0; round < rounds; round += 1) {
        const before = performance.now();
        const found = await verifyLedger(file, members, reach);
        all.push(Math.round((1000 * writes) / (performance.now() - before)));
        if (found.members.some(({ checked, lost }) => checked !== writes || lost > 0))
          throw new Error(JSON.stringify(found));
      }
      return [median(all), Math.min(...all)].map((rate) => rate.toLocaleString('en'));
    };
    await withConnection(server, (connection) => fill(connection, file));
    const inBatches = await rates();
    // After a deletion in a batch, each of its writes is looked up.
    await withConnection(server, async (connection) => {
      for (const first of firsts) {
        const path = `${bucketPath(root, incarnation, 0, first)}/other`;
        await makeNode(connection, path);
        await deleteNode(connection, path);
      }
    });
    return [
      ['writes a second on each member', 'median', 'lowest'],
      ['in batches', ...inBatches],
      ['one by one', ...(await rates())],
    ];
  });
}

async function fill(connection: Connection, file: string): Promise<void> {
  const ledger = await openLedger(file);
  ledger.append({ kind: 'start', at: Date.now(), root, incarnation });
  const write = async (number: number): Promise<void> => {
    const path = writePath(root, incarnation, 0, number);
    const czxid = `0x${(await createNode(connection, path, Buffer.alloc(0), 'persistent')).zxid.toString(16)}`;
    ledger.append({ kind: 'acknowledged', at: Date.now(), client: 0, number, via: '10.0.0.1', czxid });
  };
  for (const first of firsts) {
    await makeNode(connection, bucketPath(root, incarnation, 0, first));
    await Promise.all(Array.from({ length: 1000 }, (_, index) => write(first + index)));
  }
  await ledger.close();
}
