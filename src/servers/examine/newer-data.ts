// Finds a member that does not serve, and whose disk is ahead of the leader. It can have the only good data: if two
// empty members elect each other, they serve an empty tree, and the member with the data can't join them.

import {
  type MemberFinding,
  memberFinding,
  type Remedy,
  unchecked,
} from '../../engine/contract/member-checks.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { epochOfZxid, isLaterZxid } from '../../planner/recovery/choose-disk.js';
import type { DiskWithData } from '../../planner/recovery/recovery.js';
import { transactionWords } from '../../planner/recovery/recovery-wording.js';
import type { HostReach } from '../host/run-script.js';
import { hostDisk } from '../disk/host-disk.js';
import { newestTransaction } from '../disk/log-ends.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import type { CheckedMember } from './read-server.js';

export interface NewerDataPorts extends HostReach {
  readonly observeService: (address: Address) => Promise<ServiceObservation>;
  /** What the operator can do if the disk of `member` is ahead of `leader`. */
  readonly newerDataRemedy: (member: Address, leader: Address) => Remedy;
}

/**
 * Reads the disks first, and asks the leader afterwards. A member that copies the leader's data is then never ahead.
 * A higher `acceptedEpoch` alone is no finding: such a member has no data that the others lack. Read-only.
 */
export async function newerDataFindings(
  ports: NewerDataPorts,
  members: readonly CheckedMember[],
  leaders: readonly Address[],
): Promise<readonly MemberFinding[]> {
  const absent = members.filter(
    ({ service, host }) => service.mode === null && host.logs + host.snapshots > 0,
  );
  const [leader, ...others] = leaders;
  if (leader === undefined || others.length > 0 || absent.length === 0) return [];
  const readings = await Promise.all(
    absent.map(async (member) => ({ address: member.address, reading: await newestOn(ports, member) })),
  );
  const now = await ports.observeService(leader);
  return readings.flatMap(({ address, reading }) => {
    if (reading?.kind === 'unknown')
      return [
        unchecked(
          'newer-data',
          address,
          `its last transaction can't be read: ${reading.reason}`,
          `check the disk of ${address}`,
        ),
      ];
    const seen = reading === null ? null : aheadWords(reading, now);
    return seen === null
      ? []
      : [memberFinding('newer-data', address, seen, ports.newerDataRemedy(address, leader))];
  });
}

type Newest = Pick<DiskWithData, 'epoch' | 'last'>;

/** It reads only the end of the logs, because each `status` asks this. Null: the disk has no transaction. */
async function newestOn(
  hosts: HostReach,
  { address, paths, shell }: CheckedMember,
): Promise<(Newest & { readonly kind: 'found' }) | DiskUnknown | null> {
  const disk = await hostDisk(hosts, { address, paths, ...shell });
  if (disk.kind === 'unknown') return disk;
  const last = await newestTransaction(disk).catch(unknownBecause);
  if (last === null || 'kind' in last) return last;
  return { kind: 'found', last, epoch: Math.max(disk.listing.currentEpoch, epochOfZxid(last.zxid)) };
}

/** How the disk is ahead of the leader; null if it is not, or if that server no longer leads. Pure. */
export function aheadWords(
  { epoch, last }: Newest,
  leader: Pick<ServiceObservation, 'address' | 'mode' | 'epoch' | 'zxid' | 'nodeCount'>,
): string | null {
  if (leader.mode !== 'leader' || leader.epoch === null || leader.zxid === null) return null;
  if (epoch <= leader.epoch && !isLaterZxid(last.zxid, leader.zxid)) return null;
  const nodes = leader.nodeCount == null ? '' : ` and ${leader.nodeCount} znodes`;
  return `its disk has epoch ${epoch} and the transaction ${transactionWords(last)}, but the leader ${leader.address} has only epoch ${leader.epoch}, zxid ${leader.zxid}${nodes}. It can have data that the serving members lack`;
}
