// Three clients that write during a job, and the search for their writes afterwards.
//
// The write probe of a run deletes the writes that it has verified. That would hide writes which are lost later, so these
// clients keep all of them.

import { WriteProbeClient } from '../../../src/clients/write-probe/client.js';
import { type GapFigures, GapMeter } from '../../../src/clients/write-probe/gaps.js';
import { type WriteEntry, writePath } from '../../../src/clients/write-probe/ledger.js';
import { statNode, syncServer } from '../../../src/clients/zookeeper/client.js';
import { withConnection } from '../../../src/clients/zookeeper/connection.js';
import type { Address } from '../../../src/model/ensemble.js';

const root = '/benchmark';
/** Several processes can write into one lab, one after the other. */
const incarnation = `writes-${process.pid}`;
const clientCount = 3;
const pauseMs = 100;
const lookUpsAtOnce = 200;

export interface Written extends GapFigures {
  readonly acknowledged: readonly WriteEntry[];
}

/** The clients connect to the first three masters. After a failure, a client tries the next master of the list. */
export function startWriters(masters: readonly Address[]): { readonly stop: () => Promise<Written> } {
  const acknowledged: WriteEntry[] = [];
  const meter = new GapMeter(-Infinity, Infinity);
  meter.begin(Date.now());
  const options = {
    root,
    incarnation,
    clientPort: () => 2181,
    dial: (address: Address) => address,
    pauseMs: () => pauseMs,
    now: () => Date.now(),
    record: (entry: WriteEntry) => {
      if (entry.kind !== 'acknowledged') return;
      acknowledged.push(entry);
      meter.acknowledge(entry.at);
    },
  };
  const clients = Array.from(
    { length: clientCount },
    (_, client) => new WriteProbeClient({ ...options, client }, masters),
  );
  return {
    stop: async () => {
      meter.reach(Date.now());
      const figures = meter.read();
      await Promise.all(clients.map((client) => client.stop()));
      return { ...figures, acknowledged };
    },
  };
}

/** How many of the writes are missing on at least one master. Rejects if a master does not serve. */
export async function countLost(writes: readonly WriteEntry[], masters: readonly Address[]): Promise<number> {
  const lost = new Set<WriteEntry>();
  for (const address of masters) {
    await withConnection({ address, port: 2181 }, async (connection) => {
      await syncServer(connection);
      const lookUp = async (write: WriteEntry): Promise<void> => {
        const node = await statNode(connection, writePath(root, incarnation, write.client, write.number));
        if (node === null) lost.add(write);
      };
      for (let from = 0; from < writes.length; from += lookUpsAtOnce)
        await Promise.all(writes.slice(from, from + lookUpsAtOnce).map(lookUp));
    });
  }
  return lost.size;
}
