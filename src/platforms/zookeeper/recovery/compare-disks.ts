// Compares the disks of the stopped survivors, and decides which data all servers get.

import type { TaskReading } from '../../../engine/contract/task.js';
import type { Backup } from '../../../engine/contract/task-data.js';
import {
  chooseDisk,
  isLaterZxid,
  rankedDisks,
  recoveryEpoch,
} from '../../../planner/recovery/choose-disk.js';
import type { Disk, Recovery, RecoverySource } from '../../../planner/recovery/recovery.js';
import {
  diskLine,
  recoverySourceWords,
  transactionWords,
} from '../../../planner/recovery/recovery-wording.js';
import { readDisk } from '../../health/disk/read-disk.js';
import { recoverCommandLine, type RecoveryRequest } from '../../recovery-request.js';
import { viewOf } from '../backup/backup-task.js';
import { backupSubfolder, doubtWords } from './find-source.js';
import type { RecoveryHosts } from './host-work.js';
import { diskOwnerOf } from './read-hosts.js';

/** Reads the backups that the run has just kept, so it also shows that they can be read. Read-only. */
export async function compareDisks(
  hosts: RecoveryHosts,
  recovery: Recovery,
  request: RecoveryRequest,
): Promise<TaskReading> {
  const subfolder = backupSubfolder(hosts.run);
  const disks: Disk[] = [];
  const backups: Backup[] = [];
  let { highestEpoch } = recovery;
  const readings = await Promise.all(
    recovery.survivors.map(async (host) => ({
      host,
      reading: await readDisk(hosts, diskOwnerOf(viewOf(hosts.cluster, host)), subfolder),
    })),
  );
  for (const { host, reading } of readings) {
    if (reading.kind === 'unknown')
      return refused(
        `the disk of ${host} can't be read`,
        [`${host}: ${reading.reason}`],
        [`let commands reach ${host}`],
        [],
      );
    const { disk, dataFolder, logFolder, allBytes: bytes } = reading;
    disks.push(disk);
    highestEpoch = Math.max(highestEpoch, reading.highestEpoch);
    const ofLogs = logFolder === dataFolder ? {} : { logFolder: `${logFolder}/${subfolder}` };
    if (disk.kind !== 'empty') backups.push({ host, folder: `${dataFolder}/${subfolder}`, ...ofLogs, bytes });
  }
  const verdict = sourceAfterStop(recovery.source, disks);
  if (verdict.kind === 'changed') {
    const commands = rankedDisks(disks).map(({ host }) => ({
      command: recoverCommandLine({ ...request, source: { kind: 'disk', host } }),
      purpose: `give all servers the data of ${host}`,
    }));
    const next = [
      'choose a disk with one of these commands. To resume does not help: the run would find the same disks',
    ];
    return refused(verdict.message, disks.map(diskLine), next, commands);
  }
  const { source } = verdict;
  const epoch = recoveryEpoch(highestEpoch);
  const chosen = `all servers get ${recoverySourceWords(source)}, up to transaction ${transactionWords(source.last)}, and the epoch ${epoch}`;
  return {
    kind: 'done',
    evidence: [chosen, ...disks.map(diskLine)],
    outputs: { recoveryChoice: { source, disks, epoch }, ...(backups.length === 0 ? {} : { backups }) },
  };
}

type SourceVerdict =
  | { readonly kind: 'as-agreed'; readonly source: RecoverySource }
  | { readonly kind: 'changed'; readonly message: string };

/**
 * The servers have run since the operator saw their disks. The agreed disk may have gained transactions meanwhile, but
 * it must not have lost one. If Succession has chosen it, it must still be the best. Pure.
 */
export function sourceAfterStop(agreed: RecoverySource, disks: readonly Disk[]): SourceVerdict {
  if (agreed.kind === 'backup' || agreed.kind === 'folder') return { kind: 'as-agreed', source: agreed };
  const { host, last } = agreed;
  const disk = disks.find((one) => one.host === host);
  if (disk?.kind !== 'data' || isLaterZxid(last.zxid, disk.last.zxid))
    return {
      kind: 'changed',
      message: `the disk of ${host} no longer has the transaction ${last.zxid}, which it had when you confirmed`,
    };
  const source = { ...agreed, last: disk.last, bytes: disk.bytes };
  if (agreed.kind === 'disk') return { kind: 'as-agreed', source };
  const choice = chooseDisk(disks);
  if (choice.kind === 'in-doubt') return { kind: 'changed', message: doubtWords(choice) };
  if (choice.kind === 'chosen' && choice.disk.last.zxid !== disk.last.zxid)
    return {
      kind: 'changed',
      message: `${choice.disk.host} now has newer data than ${host}, whose disk you confirmed`,
    };
  return { kind: 'as-agreed', source };
}

function refused(
  message: string,
  seen: readonly string[],
  next: readonly string[],
  commands: readonly { readonly command: string; readonly purpose: string }[],
): TaskReading {
  const expected = 'the data that the operator has confirmed';
  return {
    kind: 'refused',
    failure: { code: 'compare-disks', responsible: 'operator', message, seen, expected, next, commands },
  };
}
