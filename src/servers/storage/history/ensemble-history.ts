// Finds the members that serve, and lists their disks.

import { ownNode } from '../../../clients/zookeeper/access.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import type { DiskFiles } from '../disk/disk-files.js';
import { hostDisk, type HostDisk } from '../disk/host-disk.js';
import type { DiskUnknown } from '../disk/read-disk.js';
import type { DiskAccess } from '../disk-access.js';

/** What the ensemble serves, or will serve after a recovery. */
export interface EnsembleHistory<Files extends DiskFiles = DiskFiles> {
  readonly kind: 'served';
  /** `the leader zk2`, `the disk of zk2`. */
  readonly name: string;
  /** Null for a standalone server. */
  readonly epoch: number | null;
  readonly zxid: bigint;
  /** The disks that have this history. They were listed after `zxid` was read. */
  readonly disks: readonly Files[];
  /** The serving voters whose disks were not listed. One of them can have another transaction under the same zxid. */
  readonly unlisted: readonly Address[];
  /** The parent of Succession's own znodes. */
  readonly ownNode: string;
}

/** The one leader, or the server of an ensemble of one. A member of a larger one that runs standalone serves nobody's history. */
export function servingLeader(services: readonly ServiceObservation[]): ServiceObservation | undefined {
  const leaders = services.filter(
    ({ mode }) => mode === 'leader' || (mode === 'standalone' && services.length === 1),
  );
  return leaders.length === 1 ? leaders[0] : undefined;
}

/** A follower proves that there is a leader. */
export function isLeaderSilent(services: readonly ServiceObservation[]): boolean {
  const modes = new Set(services.map(({ mode }) => mode));
  return modes.has('follower') && !modes.has('leader') && services.some(({ port }) => port === 'silent');
}

/** Read-only; never throws. */
export async function readEnsembleHistory(
  access: DiskAccess,
  members: readonly Address[],
): Promise<EnsembleHistory<HostDisk> | DiskUnknown> {
  const first = await Promise.all(members.map(access.observeService));
  const services = isLeaderSilent(first) ? await Promise.all(members.map(access.observeService)) : first;
  const leader = servingLeader(services);
  if (leader?.zxid == null) return { kind: 'unknown', reason: 'no single leader answers' };
  const voters = [leader, ...services.filter(({ mode }) => mode === 'follower')];
  const owners = voters.flatMap(({ address }) => access.ownerOf(address) ?? []);
  const answers = await Promise.all(owners.map((owner) => hostDisk(access, owner)));
  const disks = answers.filter((disk) => disk.kind === 'listed');
  return {
    kind: 'served',
    name: `the leader ${leader.address}`,
    epoch: leader.mode === 'leader' ? leader.epoch : null,
    zxid: BigInt(leader.zxid),
    disks,
    unlisted: voters
      .map(({ address }) => address)
      .filter((address) => disks.every(({ name }) => name !== address)),
    ownNode: ownNode(access.reach),
  };
}
