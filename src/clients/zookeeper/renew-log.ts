// Makes sure that the leader gives all data to a server that joins.
//
// A server keeps its last 500 transactions in memory (`commitLogCount`). Those that it has got as an observer have the zxid 0 there
// (`Observer.processPacket`). If a reconfiguration gives it a vote and it then leads, that list seems to begin with the first
// transaction. So it sends an empty server only the list. A server that has stopped during that time must first truncate its log to
// the zxid 0 (`LearnerHandler.syncFollower`).

import { replaceData } from './client.js';
import type { Connection } from './connection.js';
import { hasCode } from './error.js';
import { readConfiguration } from './reconfigure.js';

/** A write that fails is a transaction too, and changes no znode. */
export const renewingWrites = { count: 600, path: '/zookeeper/absent' } as const;

/** Replaces that list on each server, unless the ensemble has never allowed a reconfiguration. Rejects as a request does. */
export async function renewRecentTransactions(connection: Connection): Promise<void> {
  if ((await readConfiguration(connection)).version === 0n) return;
  const failOnce = (): Promise<unknown> =>
    replaceData(connection, renewingWrites.path, new Uint8Array(), -1).catch((error: unknown) => {
      if (!hasCode(error, 'NONODE')) throw error;
    });
  await Promise.all(Array.from({ length: renewingWrites.count }, failOnce));
}
