// Autopurge can delete the files of a past moment while the operator reads the plan.

import { failed } from '../../../engine/contract/outcome.js';
import type { Outcome } from '../../../engine/contract/platform.js';
import { newestFirst } from '../../storage/disk/disk-files.js';
import { hostDisk } from '../../storage/disk/host-disk.js';
import { diskOwnerOf } from '../../storage/disk-access.js';
import { knownServer } from '../../host/cluster-spec.js';
import type { RecoveryContext, RecoveryDriver } from '../recovery-driver.js';

/** Null if the source has its snapshot. Also if it neither serves nor can be read, as a stopped pod: the copy then checks it. Read-only. */
export async function purgedSource(
  driver: RecoveryDriver,
  { hosts, recovery: { source } }: RecoveryContext,
): Promise<Outcome | null> {
  const snapshot = source.cut?.snapshot ?? null;
  if (driver.copiesEarly || source.kind !== 'disk' || snapshot === null) return null;
  const disk = await hostDisk(
    { ...hosts, transport: driver.transport },
    diskOwnerOf(knownServer(driver.cluster, source.host)),
  );
  if (disk.kind === 'unknown') {
    const { mode } = await driver.platform.observeService(source.host, hosts.signal);
    const reason = `${source.host} serves, but its snapshots can't be listed: ${disk.reason}`;
    return mode === null ? null : failed(reason, `let commands reach ${source.host}`);
  }
  if (newestFirst(disk.listing.files, 'snapshot').some(({ zxid }) => zxid === BigInt(snapshot))) return null;
  return failed(
    `${source.host} no longer has the snapshot ${snapshot}, which that moment needs`,
    'end this recovery with the rollback below, and repeat `succession recover`: another disk can still have it',
  );
}
