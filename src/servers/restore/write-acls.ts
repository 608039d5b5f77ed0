// The writes of a restore that no `multi` can have: those of access lists. Each can be repeated.

import { type NodeAcl, readAclVersion, replaceAcl } from '../../clients/zookeeper/client.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { hasCode } from '../../clients/zookeeper/error.js';
import type { ClientWrite } from '../../planner/restore/restore.js';
import { isKeyEntry, type RunKey } from './check-rights.js';
import type { ClientWrites } from './client-writes.js';
import { looksSame } from './compare-acls.js';
import type { RestoreWrites } from './restore-files.js';
import { askForEach } from './restore-session.js';
import { clientPath } from './wanted-znodes.js';

interface AclWriter {
  readonly connection: Connection;
  readonly writes: RestoreWrites;
  readonly clients: ClientWrites;
  readonly membersKeepUp: () => Promise<void>;
}

/** Returns the writes of clients that were in the way. Rejects with a `ZooKeeperError`. */
export async function changeAcls(
  { connection, writes: { work, key }, clients, membersKeepUp }: AclWriter,
  when: 'first' | 'last',
): Promise<readonly ClientWrite[]> {
  const due = work.filter((one) => one.aclChange?.when === when && clients.getsAcl(one));
  const found = await askForEach(
    due,
    async ({ path: stored, acl, aclChange }): Promise<readonly ClientWrite[]> => {
      const [path, version] = [clientPath(stored), aclChange?.version ?? 0];
      await membersKeepUp();
      try {
        await replaceAcl(connection, path, acl, version);
        return [];
      } catch (error) {
        if (hasCode(error, 'NONODE')) return [{ kind: 'deleted', path }];
        if (!hasCode(error, 'BADVERSION', 'NOAUTH')) throw error;
        const now = await readAclVersion(connection, path).catch((unread: unknown) => {
          if (hasCode(unread, 'NOAUTH')) return null;
          throw unread;
        });
        if (now?.version === version) throw error;
        // An earlier attempt has set it. The list of the source can hide the znode from us.
        const isOurs = now === null || looksSame(withoutKey(now.acl, key), withoutKey(acl, key));
        return isOurs ? [] : [{ kind: 'changed', path }];
      }
    },
  );
  return found.flat();
}

const withoutKey = (acl: NodeAcl, key: RunKey | null): NodeAcl =>
  acl.filter((entry) => !isKeyEntry(entry, key));

/** Gives each znode its access list without the run's key. Rejects with a `ZooKeeperError`. */
export async function removeKey(connection: Connection, { key, work }: RestoreWrites): Promise<void> {
  const removeFrom = async (path: string): Promise<void> => {
    try {
      const { acl, version } = await readAclVersion(connection, path);
      const others = withoutKey(acl, key);
      if (others.length < acl.length) await replaceAcl(connection, path, others, version);
    } catch (error) {
      if (hasCode(error, 'BADVERSION')) return removeFrom(path);
      // A list that refuses the key does not have it.
      if (!hasCode(error, 'NONODE', 'NOAUTH')) throw error;
    }
  };
  await askForEach(
    work.filter(({ acl }) => acl.some((entry) => isKeyEntry(entry, key))),
    ({ path }) => removeFrom(clientPath(path)),
  );
}
