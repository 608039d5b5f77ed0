// Finds the sequential znodes that clients have created while a counter was low. Read-only.

import { listChildren } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { hasSequentialName, parentPath } from '../storage/formats/transaction-format.js';
import type { ZnodeWork } from './plan-changes.js';
import { maxListedChildren, readPresentZnode } from './read-present.js';
import { askForEach } from './restore-session.js';
import { clientPath } from './wanted-znodes.js';

/** After the last transaction. One that its consumer has taken already is not found. Rejects with a `ZooKeeperError`. */
export async function findLowNumbers(
  connection: Connection,
  work: readonly ZnodeWork[],
): Promise<readonly string[]> {
  const ours = new Set(work.flatMap(({ path }) => (hasSequentialName(path) ? [path] : [])));
  const parents = new Set([...ours].map(parentPath));
  const raised = work.filter(({ path, counts }) => counts > 0 || parents.has(path));
  const found = await askForEach(raised, async ({ path, counter = 0 }) => {
    const now = await readPresentZnode(connection, path);
    // Each child of a client has raised the counter beyond that of the source.
    if (now?.kind !== 'read' || now.counter <= counter || now.children > maxListedChildren) return [];
    const names = await listChildren(connection, clientPath(path)).then(
      ({ value }) => value,
      (error: unknown) => {
        if (hasCode(error, 'NONODE', 'NOAUTH')) return [];
        throw error;
      },
    );
    return names
      .map((name) => `${path}/${name}`)
      .filter((child) => hasSequentialName(child) && !ours.has(child) && Number(child.slice(-10)) < counter);
  });
  return found.flat().sort();
}
