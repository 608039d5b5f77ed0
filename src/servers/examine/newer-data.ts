// Finds a member that does not serve, and whose disk is ahead of the leader. It can have the only good data: if two
// empty members elect each other, they serve an empty tree, and the member with the data can't join them. Their zxids
// then grow, and can pass those of that member within seconds.

import {
  type MemberFinding,
  memberFinding,
  type Remedy,
  unchecked,
} from '../../engine/contract/member-checks.js';
import { spell } from '../../engine/contract/next-command.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { epochOfZxid, isLaterZxid } from '../../planner/recovery/choose-disk.js';
import type { DiskWithData } from '../../planner/recovery/recovery.js';
import { transactionWords } from '../../planner/recovery/recovery-wording.js';
import type { HostReach } from '../host/run-script.js';
import { hostDisk } from '../disk/host-disk.js';
import { firstRunAfter, newestTransaction } from '../disk/log-ends.js';
import { type DiskUnknown, unknownBecause } from '../disk/read-disk.js';
import type { CheckedMember } from './read-server.js';
import { type DiskFiles, zxidText } from '../disk/disk-files.js';
import { type TransactionMark } from '../disk/formats/log-format.js';

export interface NewerDataPorts extends HostReach {
  readonly observeService: (address: Address) => Promise<ServiceObservation>;
  /** What the operator can do if the disk of `member` is ahead of `leader`. */
  readonly newerDataRemedy: (member: Address, leader: Address) => Remedy;
}

/** The remedy on a platform that has `succession recover`. */
export function chooseDataRemedy(member: Address, leader: Address): Remedy {
  return {
    repair: 'other',
    commands: [
      {
        purpose: `do not restart or wipe ${member}, and decide which data are right. To keep those of ${member}`,
        command: spell({ kind: 'recover-from-disk', host: member }),
      },
      {
        purpose: 'to keep those that are served now',
        command: spell({ kind: 'recover-from-disk', host: leader }),
      },
    ],
  };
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
  const leading = members.find(({ address }) => address === leader);
  const ofLeader = leading === undefined ? null : await oldestOn(ports, leading);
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
    if (reading === null) return [];
    const seen = aheadWords(reading, now) ?? otherHistoryWords(reading, leader, ofLeader);
    if (seen !== null)
      return [memberFinding('newer-data', address, seen, ports.newerDataRemedy(address, leader))];
    if (now.mode === 'leader' && leading !== undefined) return [];
    const uncompared = `its disk was not compared with that of the leader ${leader}, which has stopped answering or leading`;
    return [unchecked('newer-data', address, uncompared, 'repeat the command')];
  });
}

type Newest = Pick<DiskWithData, 'epoch' | 'last'>;

/** The first transaction of the oldest log. Null: it is not known. */
type Oldest = TransactionMark | null;

/** It reads only the end of the logs, because each `status` asks this. Null: the disk has no transaction. */
async function newestOn(
  hosts: HostReach,
  { address, paths, shell }: CheckedMember,
): Promise<(Newest & { readonly kind: 'found'; readonly oldest: Oldest }) | DiskUnknown | null> {
  const disk = await hostDisk(hosts, { address, paths, ...shell });
  if (disk.kind === 'unknown') return disk;
  const last = await newestTransaction(disk).catch(unknownBecause);
  if (last === null || 'kind' in last) return last;
  const epoch = Math.max(disk.listing.currentEpoch, epochOfZxid(last.zxid));
  return { kind: 'found', last, epoch, oldest: await oldestIn(disk) };
}

async function oldestOn(hosts: HostReach, { address, paths, shell }: CheckedMember): Promise<Oldest> {
  const disk = await hostDisk(hosts, { address, paths, ...shell });
  return disk.kind === 'unknown' ? null : oldestIn(disk);
}

async function oldestIn(disk: DiskFiles): Promise<Oldest> {
  return (await firstRunAfter(disk, 0n).catch(() => null))?.first ?? null;
}

/**
 * In one history, a higher zxid has a later time. So if the leader's oldest transaction has a lower zxid and a later time than
 * the last one of this disk, the leader has begun anew. A clock that was set back looks the same, unless both disks still have
 * that transaction. Pure.
 */
export function otherHistoryWords(
  { last, oldest }: Pick<Newest, 'last'> & { readonly oldest: Oldest },
  leader: Address,
  first: Oldest,
): string | null {
  if (first === null || last.foundIn !== 'log' || (oldest?.zxid === first.zxid && oldest.at === first.at))
    return null;
  if (first.zxid > BigInt(last.zxid) || first.at <= last.at) return null;
  const begin = transactionWords({ zxid: zxidText(first.zxid), foundIn: 'log', at: first.at });
  return `its disk ends with the transaction ${transactionWords(last)}, but the logs of the leader ${leader} begin later, with ${begin}. It can have data that the serving members lack`;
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
