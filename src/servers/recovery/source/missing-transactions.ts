// Finds the transactions of the survivors and their backups that the source of a recovery lacks.
//
// Example: zk2 and zk3 were reverted to 0x100000067, and have begun epoch 2. zk1 has 0x100000260. The disk of zk2 is intact
// and ranks first, but lacks 505 transactions.

import { ownNode } from '../../../clients/zookeeper/access.js';
import type { Address } from '../../../model/ensemble.js';
import { firstRanked, isUsable, maxRecoveryEpoch } from '../../../planner/recovery/choose-disk.js';
import type { RecoverySource } from '../../../planner/recovery/recovery.js';
import { newestFirst, sizeOf } from '../../storage/disk/disk-files.js';
import { compareHistory, type HistoryQuestion } from '../../storage/history/compare-history.js';
import { wasGivenUp, isFromBeforeRecovery } from '../../storage/retention/given-up-history.js';
import { hostDisk } from '../../storage/disk/host-disk.js';
import { backupSubfolder } from '../../storage/copies/backup-folder.js';
import { diskOwnerOf } from '../../storage/disk-access.js';
import { compact } from '../../../model/compact.js';
import { type NotContained, notContained } from '../../storage/history/comparison-result.js';
import type { ClusterClient } from '../../host/cluster-spec.js';
import type { AnsweringHost } from '../preflight/host-state.js';

export interface MissingTransactions extends NotContained {
  readonly host: Address;
  /** The name of a backup on `host`. Null: its disk. */
  readonly backup: string | null;
}

/** Clients wait meanwhile, and the recovery keeps every file anyway. */
const maxReadBytes = 256 * 1024 ** 2;

/** A disk or a backup on a host, read to its end. */
type Candidate = AnsweringHost['content'];

/**
 * The input of `chooseDisk`: each of `subjects` that is not shown to be contained in the first ranked of `disks`. Read-only;
 * never throws because of a host.
 */
export function compareWithFirstRanked(
  hosts: ClusterClient,
  disks: readonly Candidate[],
  subjects: readonly Candidate[] = disks,
): Promise<readonly MissingTransactions[]> {
  return compareWithChosen(hosts, disks, firstRanked(disks), subjects);
}

/** `compared`: the result of {@link compareWithFirstRanked}, if that has led to the source. Read-only; never throws because of a host. */
export async function findMissingTransactions(
  hosts: ClusterClient,
  source: RecoverySource,
  survivors: readonly AnsweringHost[],
  compared?: readonly MissingTransactions[],
): Promise<readonly MissingTransactions[]> {
  const disks = survivors.map(({ content }) => content);
  const isDisk = source.kind === 'disk' || source.kind === 'best-disk';
  const own = isDisk ? disks.find(({ disk }) => disk.host === source.host) : undefined;
  const chosen = source.before === undefined ? own : undefined;
  // The operator has asked for a part of the past of that disk.
  const subjects = chosen === undefined ? disks.filter((disk) => disk !== own) : disks;
  const [ofDisks, ofBackups] = await Promise.all([
    compared ?? compareWithChosen(hosts, disks, chosen, subjects),
    // The refusal of a damaged source has offered all backups.
    chosen?.damage === null ? passedOverBackups(hosts, chosen, survivors) : [],
  ]);
  return [...ofDisks.filter((answer) => !isWithoutSign(answer)), ...ofBackups];
}

/** Nothing shows that the source has these writes, and nothing suggests that it lacks them. */
export function isWithoutSign({ kind, suspicion }: NotContained): boolean {
  return kind === 'unknown' && suspicion === null;
}

/** Without `chosen`, and for that disk itself, the question is only whether its older logs lead to the tree of the others. */
async function compareWithChosen(
  hosts: ClusterClient,
  disks: readonly Candidate[],
  chosen: Candidate | undefined,
  subjects: readonly Candidate[],
): Promise<readonly MissingTransactions[]> {
  const answers = subjects.map(async (subject): Promise<readonly MissingTransactions[]> => {
    const disk = subject.at;
    const isRival = chosen !== undefined && chosen !== subject;
    const others = isRival ? [chosen] : disks.filter((other) => other !== subject && isUsable(other.disk));
    if (others.length === 0) return [];
    const depth =
      sizeOf(newestFirst(disk.listing.files, 'log')) > maxReadBytes ? 'last-transaction' : 'all-logs';
    const answer = await compareHistory({
      disk,
      served: historyOn(hosts, others, 0),
      mayBeAhead: true,
      depth,
    });
    if (answer.kind === 'contained' || wasGivenUp(disk, answer)) return [];
    const found = { ...answer, host: subject.disk.host, backup: null };
    if (isRival && answer.suspicion !== null) return [found];
    // The plan names the damage of a disk already.
    if (answer.kind === 'unread' && subject.damage !== null) return [];
    const isAboutOlderLogs = answer.before !== null;
    // Each server purges its older logs at other times, so the others often have none of that time.
    if (answer.kind === 'unknown') return isRival && !isAboutOlderLogs ? [found] : [];
    return isRival || isAboutOlderLogs ? [{ ...found, suspicion: null }] : [];
  });
  return (await Promise.all(answers)).flat();
}

/** `epoch`: the one that follows their last transaction. With 0, a later transaction than theirs gets no answer. */
function historyOn(
  { cluster }: ClusterClient,
  holders: readonly Candidate[],
  epoch: number,
): HistoryQuestion['served'] {
  const disks = holders.map(({ at }) => at);
  return () =>
    Promise.resolve({
      kind: 'served',
      name: 'the source',
      epoch,
      zxid: BigInt(epoch) << 32n,
      disks,
      unlisted: [],
      ownNode: ownNode({ node: cluster.security?.node }),
    });
}

/** Reads each backup on one host. */
async function passedOverBackups(
  hosts: ClusterClient,
  chosen: Candidate,
  survivors: readonly AnsweringHost[],
): Promise<readonly MissingTransactions[]> {
  const holders = new Map(
    survivors.flatMap(({ content, view }) =>
      content.at.backups.flatMap(({ name, givenUp }) => (givenUp === null ? [[name, view] as const] : [])),
    ),
  );
  const served = historyOn(hosts, [chosen], maxRecoveryEpoch);
  const found: MissingTransactions[] = [];
  for (const [backup, view] of holders) {
    const disk = await hostDisk(hosts, diskOwnerOf(view), backupSubfolder(backup));
    if (disk.kind === 'listed' && isFromBeforeRecovery(disk, chosen.at)) continue;
    const answer =
      disk.kind === 'listed'
        ? await compareHistory({ disk, served, mayBeAhead: true, depth: 'last-transaction' })
        : notContained('unread', `its files can't be listed: ${disk.reason}`);
    if (answer.kind === 'other-history' || answer.kind === 'unread')
      found.push({ ...answer, host: view.address, backup });
  }
  return found;
}

/** `zk1`, `the backup RUN on zk1`. */
export function formatHolder({ host, backup }: MissingTransactions): string {
  return backup === null ? host : `the backup ${backup} on ${host}`;
}

/** A sentence for the plan. */
export function missingTransactionsNote(passed: MissingTransactions): string {
  const { host, backup, kind, reason, before, suspicion } = passed;
  const options = compact([
    backup !== null && `--from-backup ${backup}`,
    `--from-disk ${host}`,
    before !== null && `--before ${before}`,
  ]);
  const remedy = `The source for these data is ${options.join(' ')}.`;
  if (isWithoutSign(passed))
    return `It is not known whether the source has all writes of ${formatHolder(passed)}: ${reason}. ${remedy}`;
  const has = kind === 'other-history' ? 'has another history' : 'can have further writes';
  return `Not recovered: ${formatHolder(passed)} ${has}${before === null ? '' : ' in its older logs'}: ${suspicion ?? reason}. ${remedy}`;
}
