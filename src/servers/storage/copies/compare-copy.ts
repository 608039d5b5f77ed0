// Does the ensemble have all writes of this backup or kept disk? Each deletion of a copy asks here. Read-only.

import type { Address } from '../../../model/ensemble.js';
import { isKeptDiskName } from '../../../planner/recovery/choose-disk.js';
import type { DiskAccess } from '../disk-access.js';
import { type DiskOwner, hostDisk } from '../disk/host-disk.js';
import { compareHistory } from '../history/compare-history.js';
import { type HistoryComparison, notContained } from '../history/comparison-result.js';
import { backupLine, readContainedBackups } from '../history/contained-backups-znode.js';
import { readEnsembleHistory, servingLeader } from '../history/ensemble-history.js';
import { backupSubfolder } from './backup-folder.js';
import type { CopySize, StoredCopy } from './catalogue.js';

/** The ensemble with which copies are compared. */
export interface ComparedEnsemble {
  readonly access: DiskAccess;
  readonly members: readonly Address[];
  /** Null: no single leader answers. */
  readonly leader: Address | null;
  /** The lines of the znode that lists the copies which this history contains. */
  readonly contained: readonly string[];
}

export async function readComparedEnsemble(
  access: DiskAccess,
  members: readonly Address[],
): Promise<ComparedEnsemble> {
  const leader = servingLeader(await Promise.all(members.map(access.observeService)))?.address ?? null;
  return {
    access,
    members,
    leader,
    contained: leader === null ? [] : await readContainedBackups(access, leader),
  };
}

/** `sizes`: those of all copies on that host. Never throws because of a host. */
export async function compareCopy(
  ensemble: ComparedEnsemble,
  owner: DiskOwner,
  copy: StoredCopy,
  sizes: readonly CopySize[],
): Promise<HistoryComparison> {
  const answer = await compareTransactions(ensemble, owner, copy);
  if (answer.kind !== 'contained') return answer;
  if (sizes.some(({ name, hasOtherFiles }) => name === copy.name && hasOtherFiles))
    return notContained(
      'unknown',
      'its folder has further files beside version-2, and nothing compares them',
    );
  // A step also keeps the disk of a member that has served other data than the rest. Its logs are those of the others.
  return isKeptDiskName(copy.name)
    ? notContained(
        'unknown',
        'the ensemble has the transactions in its logs, but its snapshots can have other data',
      )
    : answer;
}

async function compareTransactions(
  { access, members, leader, contained }: ComparedEnsemble,
  owner: DiskOwner,
  { name }: StoredCopy,
): Promise<HistoryComparison> {
  if (leader === null) return notContained('unread', 'it was not compared, because no single leader answers');
  if (contained.includes(backupLine(name, owner.address))) return { kind: 'contained' };
  const disk = await hostDisk(access, owner, backupSubfolder(name));
  if (disk.kind === 'unknown') return notContained('unread', `its files can't be listed: ${disk.reason}`);
  const served = () => readEnsembleHistory(access, members);
  return compareHistory({ disk, served, mayBeAhead: false, depth: 'all-logs' });
}
