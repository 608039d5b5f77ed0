// The list in ZooKeeper from which a new master learns the members of etcd, and its lock.

import { setTimeout as sleep } from 'node:timers/promises';
import {
  createNode,
  deleteNode,
  makeNode,
  readVersion,
  replaceData,
  syncServer,
} from '../../../../src/clients/zookeeper/client.js';
import type { Connection } from '../../../../src/clients/zookeeper/connection.js';
import { hasCode } from '../../../../src/clients/zookeeper/error.js';
import { parseRecord, textsOf } from '../web/json.js';
import { withZooKeeper } from './zookeeper-members.js';

const nodesPath = '/etcd/nodes';
const lockPath = '/etcd/locking';
/** `ZK_LOCK_TIMEOUT` in etcd_discovery.py. */
const lockLimitMs = 5000;

/** Runs `work` with the listed addresses while no other master can change them. `store` replaces the list. */
export function withLockedNodes(
  work: (nodes: readonly string[], store: (nodes: readonly string[]) => Promise<void>) => Promise<void>,
): Promise<void> {
  return withZooKeeper(async (connection) => {
    await makeNode(connection, nodesPath);
    await lock(connection);
    try {
      await syncServer(connection);
      const { data, version } = (await readVersion(connection, nodesPath)).value;
      await work(textsOf(parseRecord(data.toString('utf8'))['nodes']), async (nodes) => {
        await replaceData(connection, nodesPath, Buffer.from(JSON.stringify({ nodes })), version);
      });
    } finally {
      await deleteNode(connection, lockPath);
    }
  });
}

async function lock(connection: Connection): Promise<void> {
  for (const until = Date.now() + lockLimitMs; Date.now() < until; await sleep(100)) {
    try {
      await createNode(connection, lockPath, Buffer.alloc(0), 'ephemeral');
      return;
    } catch (error) {
      if (!hasCode(error, 'NODEEXISTS')) throw error;
    }
  }
  throw new Error(`Failed to acquire lock in \`${lockLimitMs / 1000}\` seconds`);
}
