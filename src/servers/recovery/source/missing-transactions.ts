// Finds the transactions of the survivors and their backups that the source of a recovery lacks.
//
// Example: zk2 and zk3 were reverted to 0x100000067, and have begun epoch 2. zk1 has 0x100000260. The disk of zk2 is intact
// and ranks first, but lacks 505 transactions.

import { ownNode } from '../../../clients/zookeeper/access.js';
import type { Address } from '../../../model/ensemble.js';
import { isUsable, maxRecoveryEpoch } from '../../../planner/recovery/choose-disk.js';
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

/** Read-only; never throws because of a host. */
export async function findMissingTransactions(
  hosts: ClusterClient,
  source: RecoverySource,
  survivors: readonly AnsweringHost[],
): Promise<readonly MissingTransactions[]> {
  const usable = survivors.filter(({ content }) => isUsable(content.disk));
  const isPresentDisk =
    (source.kind === 'disk' || source.kind === 'best-disk') && source.before === undefined;
  const chosen = isPresentDisk ? usable.find(({ address }) => address === source.host) : undefined;
  const ofDisks = survivors.map(async (survivor): Promise<readonly MissingTransactions[]> => {
    const disk = survivor.content.at;
    // Otherwise the question is only whether its own older logs lead to the tree of the others.
    const isRival = chosen !== undefined && chosen !== survivor;
    const others = isRival ? [chosen] : usable.filter((other) => other !== survivor);
    const isSource = source.kind === 'disk' && source.host === survivor.address && !isPresentDisk;
    if (others.length === 0 || isSource) return [];
    const depth =
      sizeOf(newestFirst(disk.listing.files, 'log')) > maxReadBytes ? 'last-transaction' : 'all-logs';
    const answer = await compareHistory({
      disk,
      served: historyOn(hosts, others, 0),
      mayBeAhead: true,
      depth,
    });
    if (answer.kind === 'contained' || answer.kind === 'unknown' || wasGivenUp(disk, answer)) return [];
    // The plan names the damage of a disk already.
    if (answer.kind === 'unread' && survivor.content.damage !== null) return [];
    return isRival || answer.before !== null ? [{ ...answer, host: survivor.address, backup: null }] : [];
  });
  // The refusal of a damaged source has offered all backups.
  const ofBackups =
    chosen?.content.damage === null ? passedOverBackups(hosts, chosen, survivors) : Promise.resolve([]);
  return (await Promise.all([...ofDisks, ofBackups])).flat();
}

/** `epoch`: the one that follows their last transaction. With 0, a later transaction than theirs gets no answer. */
function historyOn(
  { cluster }: ClusterClient,
  holders: readonly AnsweringHost[],
  epoch: number,
): HistoryQuestion['served'] {
  const disks = holders.map(({ content }) => content.at);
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
  chosen: AnsweringHost,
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
    if (disk.kind === 'listed' && isFromBeforeRecovery(disk, chosen.content.at)) continue;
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
  const { host, backup, kind, reason, before } = passed;
  const options = compact([
    backup !== null && `--from-backup ${backup}`,
    `--from-disk ${host}`,
    before !== null && `--before ${before}`,
  ]);
  const has = kind === 'other-history' ? 'has another history' : 'can have further writes';
  return `Not recovered: ${formatHolder(passed)} ${has}${before === null ? '' : ' in its older logs'}: ${reason}. The source for these data is ${options.join(' ')}.`;
}
