// Reads which of the wanted znodes the ensemble has now. Read-only.

import { readAcl, readWholeNode } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import type { PresentZnode } from './plan-changes.js';
import { askForEach } from './restore-session.js';
import { clientPath, type WantedZnode } from './wanted-znodes.js';

/** Asks for no znode below a missing one. Rejects with a `ZooKeeperError`. */
export async function readPresent(
  connection: Connection,
  wanted: readonly WantedZnode[],
): Promise<ReadonlyMap<string, PresentZnode>> {
  const levels: string[][] = [];
  for (const { path } of wanted) (levels[path.split('/').length - 1] ??= []).push(path);
  const present = new Map<string, PresentZnode>();
  for (const level of levels)
    await askForEach(
      level.filter((path) => path === '' || present.has(parentPath(path))),
      async (path) => {
        const znode = await readPresentZnode(connection, path);
        if (znode !== null) present.set(path, znode);
      },
    );
  return present;
}

/** Null: it does not exist. Rejects with a `ZooKeeperError`. */
export async function readPresentZnode(connection: Connection, path: string): Promise<PresentZnode | null> {
  try {
    const [node, { value: acl }] = await Promise.all([
      readWholeNode(connection, clientPath(path)),
      readAcl(connection, clientPath(path)),
    ]);
    return { kind: 'read', ...node, acl };
  } catch (error) {
    if (hasCode(error, 'NONODE')) return null;
    if (hasCode(error, 'NOAUTH')) return { kind: 'unread' };
    throw error;
  }
}
