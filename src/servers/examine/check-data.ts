// Reads the snapshots and transaction logs of a member, and says whether its next start would load all its data.

import type { ExamRequest } from '../../engine/contract/examination.js';
import { type MemberFinding, memberFinding, unchecked } from '../../engine/contract/member-checks.js';
import { compareVersions } from '../../model/change/upgrade.js';
import type { Damage } from '../../planner/recovery/recovery.js';
import type { HostReach } from '../host/run-script.js';
import { type DiskContent, strayWords, strayRemedy } from '../disk/disk-content.js';
import { newestFirst } from '../disk/disk-files.js';
import { hostDisk } from '../disk/host-disk.js';
import { readDisk } from '../disk/read-disk.js';
import { largeTransactionFindings } from './large-transactions.js';
import { type CheckedMember, rebuildRemedy } from './read-server.js';

/** `version`: that of the member. For one that does not serve, that of another member, or null. Read-only. */
export async function dataFindings(
  hosts: HostReach,
  member: CheckedMember,
  { depth, say }: Pick<ExamRequest, 'depth' | 'say'>,
  version: string | null,
): Promise<readonly MemberFinding[]> {
  const { address, host, paths, shell } = member;
  const canRead = host.account === undefined ? host.logs + host.snapshots > 0 : host.access !== undefined;
  if (!canRead) return [];
  const disk = await hostDisk(hosts, { address, paths, ...shell });
  const transfer = depth === 'every-disk' ? 'as-needed' : 'never';
  const reading = disk.kind === 'unknown' ? disk : await readDisk(disk, { transfer, say });
  if (reading.kind === 'unknown')
    return [
      unchecked('damaged-data', address, reading.reason, 'check these files with `succession status --deep`'),
    ];
  return [
    ...damageFindings(member, reading, version),
    ...largeTransactionFindings(member, reading.longestBytes),
  ];
}

/** From this version, a server deletes an empty last log (ZOOKEEPER-2332). Earlier ones do not start. */
const deletesEmptyLogSince = '3.9.3';

function damageFindings(
  { address, host, paths }: CheckedMember,
  { damage, brokenFiles, files, history, laterStrays }: DiskContent,
  version: string | null,
): readonly MemberFinding[] {
  const isStopped = host.account === undefined;
  const folders = [...new Set([paths.data, paths.log])].map((folder) => `${folder}/version-2`).join(' and ');
  const defect = (seen: string): readonly MemberFinding[] => [
    memberFinding('damaged-data', address, `in ${folders}, ${seen}`, rebuildRemedy(address)),
  ];
  if (isStopped && laterStrays.length > 0)
    return [memberFinding('damaged-data', address, strayWords(laterStrays), strayRemedy)];
  // A running server writes its snapshots and logs during the reading, so their ends need not fit each other.
  const certain: readonly Damage['kind'][] = isStopped ? ['gap', 'short'] : ['gap'];
  if (damage !== null && certain.includes(damage.kind)) return defect(damage.reason);
  if (brokenFiles[0] !== undefined) return defect(brokenFiles[0]);
  if (damage?.kind === 'unreadable')
    return [unchecked('damaged-data', address, damage.reason, 'check the disk')];
  // Without the folder itself, `logFolderFindings` has said so.
  if (damage?.kind === 'no-logs' && isStopped && host.disk.length === 2)
    return [
      memberFinding('damaged-data', address, damage.reason, `check that the disk of ${paths.log} is mounted`),
    ];
  const [snapshot] = newestFirst(files, 'snapshot');
  if (isStopped && snapshot !== undefined && !history.hasSnapshot)
    return defect(`${snapshot.name} is incomplete, and there is no complete snapshot`);
  const [log] = newestFirst(files, 'log');
  if (log?.size !== 0 || compareVersions(version ?? '3.4', deletesEmptyLogSince) >= 0) return [];
  const seen = `${log.name} has 0 bytes, and ZooKeeper before ${deletesEmptyLogSince} does not start with such a log`;
  const remedy = `delete ${paths.log}/version-2/${log.name}: it has no transaction`;
  return [(version === null ? unchecked : memberFinding)('damaged-data', address, seen, remedy)];
}
