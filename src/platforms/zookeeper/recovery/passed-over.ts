// Finds the transactions of the survivors that the source of a recovery lacks, although its last zxid is not lower.
//
// Example: zk2 and zk3 were reverted to 0x100000067, and have begun epoch 2. zk1 has 0x100000260. The disk of zk2 is whole
// and ranks first, but lacks 505 transactions.

import { ownNode } from '../../../clients/zookeeper/access.js';
import type { Address } from '../../../model/ensemble.js';
import { isUsable } from '../../../planner/recovery/choose-disk.js';
import type { RecoverySource } from '../../../planner/recovery/recovery.js';
import { recoverySourceWords } from '../../../planner/recovery/recovery-wording.js';
import { newestFirst, sizeOf } from '../../../servers/disk/disk-files.js';
import { compareHistory, type NotContained } from '../../../servers/history/compare-history.js';
import { wasGivenUp } from '../../../servers/keep/given-up.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import { clientReach } from '../observe/host-view.js';
import type { AnsweringHost } from './read-hosts.js';

export interface PassedOver extends NotContained {
  readonly host: Address;
}

/** Clients wait meanwhile, and the recovery keeps every file anyway. */
const maxReadBytes = 256 * 1024 ** 2;

/** Read-only; never throws because of a host. */
export async function findPassedOver(
  cluster: Cluster,
  source: RecoverySource,
  survivors: readonly AnsweringHost[],
): Promise<readonly PassedOver[]> {
  const usable = survivors.filter(({ content }) => isUsable(content.disk));
  const isPresentDisk =
    (source.kind === 'disk' || source.kind === 'best-disk') && source.before === undefined;
  const chosen = isPresentDisk ? usable.find(({ address }) => address === source.host) : undefined;
  const answers = survivors.map(async (survivor): Promise<readonly PassedOver[]> => {
    const disk = survivor.content.at;
    // Otherwise the question is only whether its own older logs lead to the tree of the others.
    const isRival = chosen !== undefined && chosen !== survivor;
    const others = isRival ? [chosen] : usable.filter((other) => other !== survivor);
    if (others.length === 0) return [];
    const served = {
      kind: 'served',
      name: recoverySourceWords(source),
      epoch: null,
      zxid: 0n,
      disks: others.map(({ content }) => content.at),
      ownNode: ownNode(clientReach(cluster)),
    } as const;
    const depth =
      sizeOf(newestFirst(disk.listing.files, 'log')) > maxReadBytes ? 'last-transaction' : 'all-logs';
    const answer = await compareHistory({
      disk,
      served: () => Promise.resolve(served),
      mayBeAhead: true,
      depth,
    });
    if (answer.kind === 'contained' || answer.kind === 'unknown' || wasGivenUp(disk, answer)) return [];
    // The plan names the damage of a disk already.
    if (answer.kind === 'unread' && survivor.content.damage !== null) return [];
    return isRival || answer.before !== null ? [{ ...answer, host: survivor.address }] : [];
  });
  return (await Promise.all(answers)).flat();
}

/** A sentence for the plan. */
export function passedOverNote({ host, kind, reason, before }: PassedOver): string {
  const option = `--from-disk ${host}${before === null ? '' : ` --before ${before}`}`;
  const has = kind === 'other-history' ? 'has another history' : 'can have further writes';
  return `The disk of ${host} ${has}${before === null ? '' : ' in its older logs'}: ${reason}. The source for these data is ${option}.`;
}
