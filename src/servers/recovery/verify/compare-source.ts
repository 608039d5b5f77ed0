// Compares the tree that the recovered servers have loaded with the digest that the source has recorded for its last
// transaction, less the ephemeral znodes that the recovery has ended. Equal servers prove nothing about that, because they
// have got equal copies.

import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import type { RecoveryChoice, SourceComparison } from '../../../planner/recovery/recovery.js';
import { hostDisk } from '../../storage/disk/host-disk.js';
import { firstRunAfter } from '../../storage/disk/last-transaction.js';
import { unknownBecause } from '../../storage/disk/read-disk.js';
import { diskOwnerOf } from '../../storage/disk-access.js';
import { knownServer, type ClusterClient } from '../../host/cluster-spec.js';
import { clearingZxid } from '../copy/clear-config-znode.js';

/** The digest of the tree that the servers must load. Null: it is not known. */
export function expectedDigest(
  { source }: RecoveryChoice,
  { endedSessions }: Pick<TaskOutputs, 'endedSessions'>,
): string | null {
  return endedSessions === undefined ? (source.integrity?.digest ?? null) : endedSessions.digest;
}

/** `services`: the recovered servers, which all serve. Read-only. */
export async function compareWithSource(
  hosts: ClusterClient,
  choice: RecoveryChoice,
  outputs: Pick<TaskOutputs, 'endedSessions'>,
  services: readonly ServiceObservation[],
): Promise<SourceComparison> {
  const { source, epoch } = choice;
  const last =
    clearingZxid(hosts.cluster.zookeeper.version, choice) ??
    BigInt(outputs.endedSessions?.lastZxid ?? source.last.zxid);
  const expected = expectedDigest(choice, outputs);
  if ((source.integrity?.digest ?? null) === null) return { kind: 'not-compared', because: 'no-digest' };
  const leader = services.find(({ mode }) => mode === 'leader' || mode === 'standalone');
  const served = leader && expected !== null ? await firstDigestOn(hosts, leader.address, last, epoch) : null;
  if (served !== null) return { kind: served === expected ? 'equal' : 'differs', by: 'first-transaction' };
  // While a server loads a log, it compares its tree with the digest in each transaction (`DataTree.compareDigest`).
  const counts = services.flatMap(({ digestMismatches }) => digestMismatches ?? []);
  if (counts.length === 0) return { kind: 'not-compared', because: 'not-reported' };
  return { kind: counts.every((count) => count === 0) ? 'equal' : 'differs', by: 'servers' };
}

/** The digest of the leader's tree before any write. The first new transaction has it, if that only opens a session. */
async function firstDigestOn(
  hosts: ClusterClient,
  leader: string,
  last: bigint,
  epoch: number,
): Promise<string | null> {
  const disk = await hostDisk(hosts, diskOwnerOf(knownServer(hosts.cluster, leader)));
  if (disk.kind === 'unknown') return null;
  const run = await firstRunAfter(disk, last).catch(unknownBecause);
  if (run === null || 'kind' in run) return null;
  // A standalone server continues the zxids of the source.
  return [(BigInt(epoch + 1) << 32n) + 1n, last + 1n].includes(run.first.zxid) ? run.digestBefore : null;
}
