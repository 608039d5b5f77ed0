// Lists the snapshots of a member, without reading them. Read-only.

import type { Address } from '../../model/ensemble.js';
import { type ClusterClient, serverView } from '../host/cluster-spec.js';
import { diskOwnerOf } from '../storage/disk-access.js';
import { type DiskFile, newestFirst } from '../storage/disk/disk-files.js';
import { hostDisk } from '../storage/disk/host-disk.js';

/** The newest first. Null: its host does not answer. Never throws. */
export async function listSnapshots(
  hosts: ClusterClient,
  address: Address,
): Promise<readonly DiskFile[] | null> {
  const view = serverView(hosts.cluster, address);
  const disk = view && (await hostDisk(hosts, diskOwnerOf(view)));
  return disk?.kind === 'listed' ? newestFirst(disk.listing.files, 'snapshot') : null;
}
