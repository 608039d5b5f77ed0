// Compares the disks of the stopped survivors, and decides which data all servers get.

import type { OfferedCommand } from '../../../engine/contract/next-command.js';
import type { TaskReading } from '../../../engine/contract/task.js';
import type { Backup } from '../../../engine/contract/task-data.js';
import { untilAnswered } from '../../../engine/recovery/late-answers.js';
import {
  chooseDisk,
  type ComparedDisk,
  firstRanked,
  isLaterZxid,
  isUsable,
  rankedDisks,
  type ReadDisk,
  recoveryEpoch,
} from '../../../planner/recovery/choose-disk.js';
import type { Disk, Recovery, RecoverySource } from '../../../planner/recovery/recovery.js';
import {
  diskLine,
  recoverySourceWords,
  transactionWords,
} from '../../../planner/recovery/recovery-wording.js';
import { pause } from '../../../remote/pause.js';
import { sizeOf } from '../../storage/disk/disk-files.js';
import type { HostDisk } from '../../storage/disk/host-disk.js';
import { recoverCommandLine, type RecoveryRequest, withSource } from '../recovery-request.js';
import { formatDiskDoubt } from './find-source.js';
import type { RecoveryHosts } from '../run-on-hosts.js';
import { compareWithFirstRanked, missingTransactionsNote } from './missing-transactions.js';
import { readOnHost, type ReadSource, sourceFacts } from './read-sources.js';
import type { RecoveryDriver } from '../recovery-driver.js';

/** Reads the backups that the run has just kept, so it also shows that they can be read. Read-only. */
export async function compareDisks(
  { commandPrefix }: RecoveryDriver,
  hosts: RecoveryHosts,
  recovery: Recovery,
  request: RecoveryRequest,
): Promise<TaskReading> {
  const stopped: (StoppedDisk & ReadSource<HostDisk>)[] = [];
  const backups: Backup[] = [];
  let { highestEpoch } = recovery;
  // A pause of the run does not interrupt a reading.
  const clock = {
    signal: hosts.signal,
    sleep: pause,
    elapsedMs: () => performance.now(),
    pauseRequested: () => false,
  };
  const readings = await Promise.all(
    recovery.survivors.map(async (host) => ({
      host,
      reading: await untilAnswered(clock, () => readOnHost(hosts, host, hosts.run)),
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
    const {
      disk,
      files,
      at: { places },
    } = reading;
    stopped.push({ ...reading, facts: sourceFacts(reading) });
    highestEpoch = Math.max(highestEpoch, reading.highestEpoch);
    const ofLogs = places.log === places.data ? {} : { logFolder: places.log };
    const ofPod = commandPrefix === undefined ? {} : { commandPrefix: commandPrefix(host) };
    if (disk.kind !== 'empty')
      backups.push({ host, folder: places.data, ...ofLogs, bytes: sizeOf(files), ...ofPod });
  }
  const disks = stopped.map(({ disk }) => disk);
  const changed = stopped.filter(({ disk }) => !recovery.disks.some((planned) => endsAlike(planned, disk)));
  const first = firstRanked(stopped);
  // The plan has compared the other disks, and the operator has accepted the result. Usually none has changed.
  const subjects = changed.some((disk) => disk === first) ? stopped : changed;
  const compared =
    recovery.source.kind === 'best-disk' ? await compareWithFirstRanked(hosts, stopped, subjects) : [];
  const commands = rankedDisks(disks).map(({ host }) => ({
    command: recoverCommandLine(withSource(request, { kind: 'disk', host })),
    purpose: `give all servers the data of ${host}`,
  }));
  const verdict = sourceAfterStop(recovery.source, stopped, compared);
  if (verdict.kind === 'changed') {
    const next = [
      'choose a disk with one of these commands. To resume does not help: the run would find the same disks',
    ];
    return refused(verdict.message, disks.map(diskLine), next, commands);
  }
  const unread = compared.find(
    ({ kind, host }) => kind === 'unread' && changed.some((one) => one !== first && one.disk.host === host),
  );
  if (unread !== undefined)
    return refused(
      `the disk of ${unread.host} has changed since you confirmed, and was not compared: ${unread.reason}`,
      disks.map(diskLine),
      ['resume the run to compare the disks again, or choose a disk with one of these commands'],
      commands,
    );
  const { source } = verdict;
  const epoch = recoveryEpoch(highestEpoch);
  const chosen = `all servers get ${recoverySourceWords(source)}, up to transaction ${transactionWords(source.last)}, and the epoch ${epoch}`;
  return {
    kind: 'done',
    evidence: [chosen, ...disks.map(diskLine), ...compared.map(missingTransactionsNote)],
    outputs: { recoveryChoice: { source, disks, epoch }, ...(backups.length === 0 ? {} : { backups }) },
  };
}

/** Whether these are two readings of one disk, between which it has neither gained nor lost a transaction. */
function endsAlike(a: Disk, b: Disk): boolean {
  if (a.host !== b.host || a.kind !== b.kind) return false;
  return !isUsable(a) || !isUsable(b) || (a.last.zxid === b.last.zxid && a.last.at === b.last.at);
}

interface StoppedDisk extends ReadDisk {
  readonly facts: ReturnType<typeof sourceFacts>;
}

type SourceVerdict =
  | { readonly kind: 'as-agreed'; readonly source: RecoverySource }
  | { readonly kind: 'changed'; readonly message: string };

/**
 * The servers have run since the operator saw their disks. The agreed disk may have gained transactions meanwhile, but
 * it must not have lost one, and must not have got damaged. If Succession has chosen it, it must still be the best. Pure.
 */
export function sourceAfterStop(
  agreed: RecoverySource,
  disks: readonly StoppedDisk[],
  compared: readonly ComparedDisk[],
): SourceVerdict {
  // The copy checks the last transaction of these sources.
  if (agreed.kind === 'backup' || 'path' in agreed || agreed.before !== undefined)
    return { kind: 'as-agreed', source: agreed };
  const { host, last } = agreed;
  const facts = disks.find(({ disk }) => disk.host === host)?.facts;
  if (facts?.integrity?.kind === 'damaged' && agreed.integrity?.kind !== 'damaged')
    return {
      kind: 'changed',
      message: `the disk of ${host} is not intact: ${facts.integrity.damage.reason}`,
    };
  if (!facts || isLaterZxid(last.zxid, facts.last.zxid))
    return {
      kind: 'changed',
      message: `the disk of ${host} no longer has the transaction ${last.zxid}, which it had when you confirmed`,
    };
  const source = { ...agreed, ...facts };
  if (agreed.kind === 'disk') return { kind: 'as-agreed', source };
  const choice = chooseDisk(disks, compared);
  if (choice.kind === 'in-doubt') return { kind: 'changed', message: formatDiskDoubt(choice) };
  if (choice.kind === 'chosen' && choice.disk.last.zxid !== facts.last.zxid)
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
  commands: readonly OfferedCommand[],
): TaskReading {
  const expected = 'the data that the operator has confirmed';
  return {
    kind: 'refused',
    failure: { code: 'compare-disks', responsible: 'operator', message, seen, expected, next, commands },
  };
}
