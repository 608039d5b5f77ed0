// Finds out which earlier backups of a host a run may delete: only those that the served history contains. Read-only.

import type { Address } from '../../../../model/ensemble.js';
import { runNameSchema } from '../../../../planner/recovery/recovery.js';
import { backupSubfolder } from '../../../../servers/storage/copies/backup-folder.js';
import { type DiskOwner, hostDisk } from '../../../../servers/storage/disk/host-disk.js';
import { compareHistory } from '../../../../servers/storage/history/compare-history.js';
import {
  backupLine,
  readContainedBackups,
} from '../../../../servers/storage/history/contained-backups-znode.js';
import { readEnsembleHistory, servingLeader } from '../../../../servers/storage/history/ensemble-history.js';
import type { DiskAccess } from '../../../../servers/storage/disk-access.js';

/** Names of runs, the oldest first. */
export interface EarlierBackups {
  readonly contained: readonly string[];
  /** They can have the only copy of a write. */
  readonly others: readonly string[];
}

/** `names`: the folders in the host's `succession-backup` that are no kept disks. */
export async function verifyEarlierBackups(
  access: DiskAccess,
  members: readonly Address[],
  owner: DiskOwner,
  names: readonly string[],
): Promise<EarlierBackups> {
  const runs = [...new Set(names)].filter((name) => runNameSchema.safeParse(name).success).sort();
  const leader =
    runs.length === 0 ? undefined : servingLeader(await Promise.all(members.map(access.observeService)));
  const listed = leader === undefined ? [] : await readContainedBackups(access, leader.address);
  const isContained = async (run: string): Promise<boolean> => {
    if (listed.includes(backupLine(run, owner.address))) return true;
    const disk = await hostDisk(access, owner, backupSubfolder(run));
    // A folder without `version-2` is the operator's.
    if (disk.kind === 'unknown' || !disk.backups.some(({ name }) => name === run)) return false;
    const answer = await compareHistory({
      disk,
      served: () => readEnsembleHistory(access, members),
      mayBeAhead: false,
      depth: 'all-logs',
    });
    return answer.kind === 'contained';
  };
  const contained: string[] = [];
  for (const run of runs) if (await isContained(run)) contained.push(run);
  return { contained, others: runs.filter((run) => !contained.includes(run)) };
}
