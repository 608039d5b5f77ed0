// Finds acknowledged writes that the ensemble does not serve: on a member that does not serve (`newer-data`), and in an
// old log or a backup (`former-data`). Empty or reverted members that have elected each other look healthy otherwise.

import type { ExamRequest } from '../../../engine/contract/examination.js';
import {
  type MemberFinding,
  memberFinding,
  type Remedy,
  unchecked,
} from '../../../engine/contract/member-checks.js';
import { offer, rebuildOf, spell } from '../../../engine/contract/next-command.js';
import {
  notApplicable,
  type CheckVerdict,
  unreadVerdict,
  verdictFrom,
} from '../../../engine/contract/verdict.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import { backupsFolder, backupSubfolder } from '../../storage/copies/backup-folder.js';
import { type DiskOwner, type HostDisk, hostDisk } from '../../storage/disk/host-disk.js';
import { compareHistory } from '../../storage/history/compare-history.js';
import { backupLine, readContainedBackups } from '../../storage/history/contained-backups-znode.js';
import {
  isLeaderSilent,
  readEnsembleHistory,
  servingLeader,
} from '../../storage/history/ensemble-history.js';
import type { DiskAccess } from '../../storage/disk-access.js';
import { wasGivenUp, isFromBeforeRecovery } from '../../storage/retention/given-up-history.js';
import { type CheckedMember, hasProcess } from '../../member/read-server.js';
import { diskErrorFinding } from './data-folders.js';
import { largeCopyFindings } from './large-copies.js';

/** Where the writes are. `backup`: null for the disk of `host` itself. `before`: for `recover --before`. */
interface OtherData {
  readonly host: Address;
  readonly backup: string | null;
  readonly before: string | undefined;
}

export type HistoryQueries = Omit<DiskAccess, 'ownerOf'>;

/** What the operator can do about writes that the leader lacks. */
function chooseDataRemedy({ ports, leader }: Search, { host, backup, before }: OtherData): Remedy {
  const rebuild = `\`${spell(rebuildOf([host]))} --give-up-disk ${host}\``;
  if (!ports.canRecover && backup !== null)
    return `if the served data are right, move such backups one folder up, out of ${backupsFolder}. Otherwise read \`succession help lost-quorum-on-dcos\``;
  if (!ports.canRecover)
    return `do not restart or wipe ${host}, and read \`succession help lost-quorum-on-dcos\`. If the served data are right, run ${rebuild}`;
  const commands =
    backup === null
      ? [
          offer(
            { kind: 'recover-from-disk', host, before },
            `do not restart or wipe ${host}, and decide which data are right. To keep those of ${host}`,
          ),
          offer(
            { kind: 'recover-from-disk', host: leader },
            `to keep those that are served now, run ${rebuild}. Or, with an outage`,
          ),
        ]
      : [
          offer(
            { kind: 'restore-backup', run: backup, host, before },
            `if the served data are right, move such backups one folder up, out of ${backupsFolder}. To go back to this one`,
          ),
        ];
  return { repair: 'other', commands };
}

interface Search {
  readonly ports: HistoryQueries;
  readonly leader: Address;
  readonly epoch: number | null;
  readonly depth: ExamRequest['depth'];
  /** The served history now, and as it was read once for all that does not change meanwhile. */
  readonly servedNow: () => ReturnType<typeof readEnsembleHistory>;
  readonly served: () => ReturnType<typeof readEnsembleHistory>;
  readonly servedBackups: () => Promise<readonly string[]>;
}

/** `services`: of all members. `members`: those whose hosts were read. Read-only. */
export function historyCheck(
  ports: HistoryQueries,
  members: readonly CheckedMember[],
  services: readonly ServiceObservation[],
  depth: ExamRequest['depth'],
): (member: CheckedMember) => Promise<CheckVerdict> {
  const { address: leader, epoch = null } = servingLeader(services) ?? {};
  if (leader === undefined) {
    return async (member) =>
      isLeaderSilent(services) && member.service.mode === null && !isHidden(member)
        ? unreadVerdict("its disk can't be compared, because the leader does not answer")
        : notApplicable;
  }
  const owners = new Map(members.map((member) => [member.address, ownerOf(member)]));
  const access = { ...ports, ownerOf: (address: Address) => owners.get(address) };
  const serving = services.flatMap(({ address, mode }) => (mode === null ? [] : [address]));
  const servedNow: Search['served'] = () => readEnsembleHistory(access, serving);
  const search = {
    ports,
    leader,
    epoch,
    depth,
    servedNow,
    served: once(servedNow),
    servedBackups: once(() => readContainedBackups(ports, leader)),
  };
  return async (member) => verdictFrom(await findingsOn(search, member));
}

/** Its server runs, and can serve without an answer to this machine. */
function isHidden(member: CheckedMember): boolean {
  return hasProcess(member) && member.service.port === 'silent';
}

function ownerOf({ address, paths, shell }: CheckedMember): DiskOwner {
  return { address, paths, ...shell };
}

function once<Value>(read: () => Promise<Value>): () => Promise<Value> {
  let reading: Promise<Value> | undefined;
  return () => (reading ??= read());
}

async function findingsOn(search: Search, member: CheckedMember): Promise<readonly MemberFinding[]> {
  const { address, service } = member;
  const serves = service.mode !== null;
  const served = serves ? await search.served() : null;
  const listed = served?.kind === 'served' ? served.disks.find(({ name }) => name === address) : undefined;
  const disk = listed ?? (await hostDisk(search.ports, ownerOf(member)));
  if (disk.kind === 'unknown')
    return [
      (search.depth === 'quick' && serves ? diskErrorFinding(address, disk.reason) : null) ??
        notCompared(address, serves, `its files can't be listed: ${disk.reason}`),
    ];
  const findings = [
    ...(await diskFindings(search, disk, member)),
    ...largeCopyFindings(member, disk.copySizes),
  ];
  // The newest first, and one after the other: an SSH server allows ten sessions.
  for (const backup of search.depth === 'causes' ? [] : disk.backups.toReversed())
    findings.push(...(await backupFindings(search, ownerOf(member), disk, backup)));
  return findings;
}

function notCompared(host: Address, serves: boolean, reason: string): MemberFinding {
  const seen = `its disk can have writes that the ensemble lacks: ${reason}`;
  return unchecked(
    serves ? 'former-data' : 'newer-data',
    host,
    seen,
    `repeat the command, or check the disk of ${host}`,
  );
}

async function diskFindings(
  search: Search,
  disk: HostDisk,
  member: CheckedMember,
): Promise<readonly MemberFinding[]> {
  const { name: host, listing } = disk;
  const serves = member.service.mode !== null;
  const mayBeAhead = serves || (isHidden(member) && listing.currentEpoch <= (search.epoch ?? 0));
  if (listing.files.length === 0) return [];
  const depth = search.depth === 'every-disk' ? 'all-logs' : serves ? 'listing' : 'last-transaction';
  const served = depth === 'listing' ? search.served : search.servedNow;
  const answer = await compareHistory({ disk, served, mayBeAhead, depth });
  if (answer.kind === 'unread') return [notCompared(host, serves, answer.reason)];
  if (answer.kind !== 'other-history' || wasGivenUp(disk, answer)) return [];
  const remedy = chooseDataRemedy(search, { host, backup: null, before: answer.before ?? undefined });
  return [
    serves
      ? memberFinding(
          'former-data',
          host,
          `its older logs have another history, until autopurge deletes them: ${answer.reason}`,
          remedy,
        )
      : memberFinding(
          'newer-data',
          host,
          `its disk has another history: ${answer.reason}. It can have data that the serving members lack`,
          remedy,
        ),
  ];
}

/** The member itself is sound, so these findings have no host. */
async function backupFindings(
  search: Search,
  owner: DiskOwner,
  own: HostDisk,
  { name, kind, givenUp }: HostDisk['backups'][number],
): Promise<readonly MemberFinding[]> {
  const { ports, served, servedNow, servedBackups } = search;
  const { address: host } = owner;
  if (givenUp !== null || (await servedBackups()).includes(backupLine(name, host))) return [];
  const notRead = (reason: string): readonly MemberFinding[] => [
    unchecked(
      'former-data',
      null,
      `the backup ${name} on ${host} was not checked: ${reason}`,
      'repeat the command, or check that folder',
    ),
  ];
  const disk = await hostDisk(ports, owner, backupSubfolder(name));
  if (disk.kind === 'unknown') return notRead(disk.reason);
  const history = await served();
  const present = history.kind === 'served' ? (history.disks[0] ?? own) : own;
  if (isFromBeforeRecovery(disk, present)) return [];
  // A run can be writing its backup now.
  const question =
    kind === 'kept-disk'
      ? ({ served, depth: 'listing' } as const)
      : ({ served: servedNow, depth: 'last-transaction' } as const);
  const answer = await compareHistory({ disk, mayBeAhead: false, ...question });
  if (answer.kind === 'unread') return notRead(answer.reason);
  if (answer.kind !== 'other-history') return [];
  const seen = `the ensemble has begun anew or gone back, and the backup ${disk.places.data} on ${host} has its former data: ${answer.reason}`;
  const data = { host, backup: name, before: answer.before ?? undefined };
  return [memberFinding('former-data', null, seen, chooseDataRemedy(search, data))];
}
