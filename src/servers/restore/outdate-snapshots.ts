// Makes sure that no member starts from a snapshot which has only a part of one of our transactions.
//
// Before 3.5.5, a server counts a `multi` as applied after its first part (ZOOKEEPER-3127). A snapshot that begins then
// has the zxid of that transaction, and can lack its other parts. No start applies them. A later snapshot has them.

import { readStat } from '../../clients/zookeeper/client.js';
import { writeAtOnce } from '../../clients/zookeeper/multi.js';
import { compareVersions } from '../../model/change/upgrade.js';
import type { Address } from '../../model/ensemble.js';
import type { ClusterClient } from '../host/cluster-spec.js';
import { listSnapshots } from './list-snapshots.js';
import { askForEach } from './restore-session.js';
import { type BatchWriter, progressNode } from './write-batches.js';

/** A server begins a snapshot after at most `snapCount` transactions, by default 100,000. */
const [transactionsAtOnce, maxTransactions] = [5000, 1_000_000];

/**
 * After the last transaction, sends empty ones until each member's newest snapshot is not from the time of the run.
 * Returns the members of which that is not known. Rejects with a `ZooKeeperError`.
 */
export async function outdateSnapshots(
  hosts: ClusterClient,
  members: readonly Address[],
  { connection, reach, isPaused, membersKeepUp }: BatchWriter,
  onWaiting: (members: readonly Address[]) => void,
): Promise<readonly Address[] | 'paused'> {
  if (compareVersions(hosts.cluster.zookeeper.version, '3.5.5') >= 0) return [];
  const path = progressNode(reach);
  const { czxid, mzxid } = (await readStat(connection, path)).value;
  for (let sent = 0; !isPaused(); sent += transactionsAtOnce) {
    const listed = await Promise.all(members.map((member) => listSnapshots(hosts, member)));
    const doubtful = members.filter((_, index) => {
      const zxid = listed[index]?.[0]?.zxid ?? 0n;
      return czxid < zxid && zxid <= mzxid;
    });
    if (doubtful.length === 0 || sent >= maxTransactions)
      return members.filter((member, index) => listed[index] === null || doubtful.includes(member));
    onWaiting(doubtful);
    await askForEach(Array.from({ length: transactionsAtOnce }), async () => {
      await membersKeepUp();
      return writeAtOnce(connection, [{ kind: 'check', path, version: -1 }]);
    });
  }
  return 'paused';
}
