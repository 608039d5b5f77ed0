// Notes which of the disks that a recovery has kept have no write that the recovered ensemble lacks.
//
// Only the servers' logs can show that, and the next purge or recovery removes them. Without the note, `succession backups`
// would soon have to say "unknown" of each kept disk.

import type { Address } from '../../model/ensemble.js';
import { withLimit } from '../../time/limit.js';
import { readComparedEnsemble } from '../storage/copies/compare-copy.js';
import { readHostCopies } from '../storage/copies/host-copies.js';
import type { DiskAccess } from '../storage/disk-access.js';
import { addContainedBackups, backupLine } from '../storage/history/contained-backups-znode.js';

/** The servers serve already, but the operator waits. */
const limitMs = 15_000;

/** Reaches the members while they run. */
export type RunningDisks = (signal: AbortSignal) => DiskAccess;

interface KeptDisks {
  readonly run: string;
  readonly holders: readonly Address[];
  readonly members: readonly Address[];
}

/** Never throws because of a host. If it fails, the logs must answer later. */
export function recordRedundantDisksInZnode(
  disks: RunningDisks,
  { run, holders, members }: KeptDisks,
  stop: AbortSignal,
): Promise<void> {
  return withLimit({ limitMs, stop }, async ({ signal }) => {
    const ensemble = await readComparedEnsemble(disks(signal), members);
    const owners = holders.flatMap((host) => ensemble.access.ownerOf(host) ?? []);
    const hosts = await Promise.all(owners.map((owner) => readHostCopies(ensemble, owner, run)));
    const lines = hosts
      .flatMap((host) => (host.kind === 'listed' ? host.copies : []))
      .filter(({ comparison }) => comparison.kind === 'contained')
      .map(({ host }) => backupLine(run, host));
    if (ensemble.leader !== null && lines.length > 0)
      await addContainedBackups(disks(stop), ensemble.leader, lines);
  });
}
