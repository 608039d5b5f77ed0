// Reads which of the wanted znodes the ensemble has now, and which further ones. Read-only.

import { listChildren, type NodeAcl, readAclVersion, readWholeNode } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import { firstEqual } from '../../model/first-equal.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import { isSameValue, type PresentZnode } from './plan-changes.js';
import { requestsAtOnce, type ServingEnsemble, throughAnyMember } from './restore-session.js';
import { clientPath, type WantedZnode } from './wanted-znodes.js';

/** Asks for no znode below a missing one. Rejects with a `ZooKeeperError`. */
export async function readPresent(
  ensemble: ServingEnsemble,
  wanted: readonly WantedZnode[],
  onRead: (done: number, total: number) => void,
): Promise<ReadonlyMap<string, PresentZnode>> {
  const levels: WantedZnode[][] = [];
  for (const znode of wanted) (levels[znode.path.split('/').length - 1] ??= []).push(znode);
  const [present, aclOf] = [new Map<string, PresentZnode>(), firstEqual<NodeAcl>()];
  const read = async (connection: Connection, { path, value }: WantedZnode): Promise<void> => {
    if (path !== '' && !present.has(parentPath(path))) return;
    const now = await readPresentZnode(connection, path);
    if (now?.kind === 'read') {
      // A copy by spreading takes twice the memory.
      const { kind, version, counter, mzxid, isEphemeral, children, aclVersion } = now;
      const [acl, kept] = [aclOf(now.acl), isSameValue(now.value, value) ? value : now.value];
      present.set(path, {
        kind,
        value: kept,
        version,
        counter,
        mzxid,
        isEphemeral,
        children,
        acl,
        aclVersion,
      });
    } else if (now !== null) present.set(path, now);
  };
  await askThroughAnyMember(ensemble, levels, read, (done) => onRead(done, wanted.length));
  return present;
}

/** A longer list of names could be too long for our client. */
export const maxListedChildren = 100_000;

/** The children of wanted znodes that the source lacks. Rejects with a `ZooKeeperError`. */
export async function readAdded(
  ensemble: ServingEnsemble,
  wanted: readonly WantedZnode[],
  present: ReadonlyMap<string, PresentZnode>,
): Promise<readonly string[]> {
  const known = new Map<string, number>();
  for (const path of present.keys())
    if (path !== '') known.set(parentPath(path), (known.get(parentPath(path)) ?? 0) + 1);
  const childrenOf = (path: string): number => {
    const now = present.get(path);
    return now?.kind === 'read' ? now.children : 0;
  };
  const parents = wanted.filter(
    ({ path, role }) => role !== 'filler' && childrenOf(path) > (known.get(path) ?? 0),
  );
  const added = new Set<string>();
  await askThroughAnyMember(ensemble, [parents], async (connection, { path }) => {
    try {
      const names =
        childrenOf(path) > maxListedChildren
          ? ['*']
          : (await listChildren(connection, clientPath(path))).value;
      for (const name of names) if (!present.has(`${path}/${name}`)) added.add(`${path}/${name}`);
    } catch (error) {
      if (!hasCode(error, 'NONODE', 'NOAUTH')) throw error;
    }
  });
  return [...added].sort();
}

/** Asks for one round after the other. After a lost session, it goes on where it was. */
async function askThroughAnyMember<Item>(
  ensemble: ServingEnsemble,
  rounds: readonly (readonly Item[])[],
  ask: (connection: Connection, item: Item) => Promise<void>,
  onAsked?: (done: number) => void,
): Promise<void> {
  if (rounds.every(({ length }) => length === 0)) return;
  let [round, from, done] = [0, 0, 0];
  await throughAnyMember(ensemble, null, async (connection, onProgress) => {
    while (round < rounds.length) {
      const some = rounds[round]?.slice(from, from + requestsAtOnce) ?? [];
      await Promise.all(some.map((item) => ask(connection, item)));
      [round, from] = some.length === 0 ? [round + 1, 0] : [round, from + some.length];
      onAsked?.((done += some.length));
      onProgress();
    }
  });
}

/** Null: it does not exist. Rejects with a `ZooKeeperError`. */
export async function readPresentZnode(connection: Connection, path: string): Promise<PresentZnode | null> {
  try {
    const [node, { acl, version: aclVersion }] = await Promise.all([
      readWholeNode(connection, clientPath(path)),
      readAclVersion(connection, clientPath(path)),
    ]);
    return { kind: 'read', ...node, acl, aclVersion };
  } catch (error) {
    if (hasCode(error, 'NONODE')) return null;
    if (hasCode(error, 'NOAUTH')) return { kind: 'unread' };
    throw error;
  }
}
