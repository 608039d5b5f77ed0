// Finds out what a restore would write, and whether the servers accept that. It changes no znode.

import { accessRemedy } from '../../clients/zookeeper/access-remedy.js';
import { type ClientReach, ownNode } from '../../clients/zookeeper/access.js';
import type { Connection } from '../../clients/zookeeper/connection.js';
import { ZooKeeperError } from '../../clients/zookeeper/error.js';
import { multiPartBytes } from '../../clients/zookeeper/multi.js';
import { spell } from '../../engine/contract/next-command.js';
import type { Platform } from '../../engine/contract/platform.js';
import { addressesIn } from '../../model/ensemble.js';
import type { Restore } from '../../planner/restore/restore.js';
import { bufferBytesOf } from '../checks/data/large-transactions.js';
import { serverView } from '../host/cluster-spec.js';
import { effectiveSettings } from '../member/read-server.js';
import { readRunningOptions } from '../recovery/preflight/load-settings.js';
import type { RecoveryRequest } from '../recovery/recovery-request.js';
import type { ReadingHosts } from '../recovery/source/read-sources.js';
import type { SourceRefused } from '../recovery/source/source-choices.js';
import type { FullZnode } from '../storage/tree/read-znodes.js';
import { exceededQuotas, readZnodeQuotas } from './check-quotas.js';
import { checkRights, isKeyEntry } from './check-rights.js';
import { planBatches } from './plan-batches.js';
import { planChanges } from './plan-changes.js';
import { readPresent } from './read-present.js';
import { readRestoreSource } from './read-restore-source.js';
import type { RestoreWrites } from './restore-files.js';
import { loginRemedy, obstacleRefusal, restoreRefusal } from './restore-refusal.js';
import { throughAnyMember } from './restore-session.js';
import { storedPath, type WantedZnode, wantedZnodes } from './wanted-znodes.js';
import { progressPart } from './write-batches.js';

export type RestoreRequest = RecoveryRequest & Required<Pick<RecoveryRequest, 'subtree'>>;

export interface RestoreSite extends ReadingHosts {
  readonly platform: Platform;
  readonly reach: ClientReach;
}

/** `writes` and `overwritten` have values, so no output may get them. */
export interface ReadyRestore {
  readonly kind: 'ready';
  readonly restore: Restore;
  readonly notes: readonly string[];
  readonly writes: RestoreWrites;
  readonly overwritten: readonly FullZnode[];
}

/** ZooKeeper's own znodes, and ours. */
export function reservedZnodes(reach: ClientReach): readonly string[] {
  return ['/zookeeper', ownNode(reach)];
}

export async function surveyRestore(
  site: RestoreSite,
  request: RestoreRequest,
): Promise<ReadyRestore | SourceRefused> {
  const { reach, signal } = site;
  const { path, to } = request.subtree;
  const ensemble = { reach, members: addressesIn(site.cluster.ensemble), signal };
  try {
    // The source can take minutes to read.
    await throughAnyMember(ensemble, null, () => Promise.resolve());
    const [read, limitBytes] = await Promise.all([
      readRestoreSource(site, site.platform, request, storedPath(path)),
      readLimitBytes(site),
    ]);
    if (read.kind === 'refused') return read;
    const wanted = wantedZnodes(read.znodes, {
      from: storedPath(path),
      to: storedPath(to),
      reserved: reservedZnodes(reach),
    });
    if (wanted.length === 0)
      return restoreRefusal(`the source has no znode ${path}`, read.notes, [
        'check the spelling. If the client has a chroot, put that before the path',
        'name an earlier moment with --before TIME, or the deletion with --before-delete PATH',
      ]);
    const planned = await throughAnyMember(ensemble, null, (connection) =>
      planWrites(connection, site, request, {
        wanted,
        limitBytes,
        isWayBack: read.source.kind === 'overwritten' && path === to,
      }),
    );
    if (planned.kind === 'refused') return planned;
    const { facts, ...rest } = planned;
    return { ...rest, restore: { path, to, source: read.source, ...facts }, notes: read.notes };
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    const status = spell({ kind: 'status' }, request.clusterFile);
    return restoreRefusal(
      'a restore needs an ensemble that serves us',
      [error.message],
      [accessRemedy(error, reach) ?? `see which members serve, and what helps: ${status}`],
    );
  }
}

type PlannedWrites = Pick<ReadyRestore, 'kind' | 'writes' | 'overwritten'> & {
  readonly facts: Omit<Restore, 'path' | 'to' | 'source'>;
};

interface WriteBasis {
  readonly wanted: readonly WantedZnode[];
  readonly limitBytes: number;
  /** The source has the values from before `--overwrite`. A znode that a client has deleted since then stays deleted. */
  readonly isWayBack: boolean;
}

async function planWrites(
  connection: Connection,
  { cluster }: RestoreSite,
  { subtree: { to, overwrite } }: RestoreRequest,
  { wanted, limitBytes, isWayBack }: WriteBasis,
): Promise<PlannedWrites | SourceRefused> {
  const present = await readPresent(connection, wanted);
  const {
    work: needed,
    facts,
    overwritten,
    exposed,
  } = planChanges(isWayBack ? wanted.filter(({ path }) => present.has(path)) : wanted, present, {
    overwrite,
  });
  if (overwrite && facts.unread.length > 0)
    return restoreRefusal(
      '--overwrite must keep the present values, but our login may not read them',
      facts.unread,
      [loginRemedy],
    );
  if (exposed.length > 0)
    return restoreRefusal(
      'the present access lists of these znodes can let clients read a value that they could not read in the source',
      exposed,
      [
        'make these lists as strict as they were, or restore to another path with --to PATH',
        'a login without the right `admin` sees no hashes, so it can’t compare them',
      ],
    );
  const quotas = exceededQuotas(await readZnodeQuotas(connection, storedPath(to)), needed, present);
  if (quotas.length > 0) return obstacleRefusal(quotas);
  const { obstacles, key, work } = await checkRights(connection, needed, present, cluster.zookeeper.version);
  if (obstacles.length > 0) return obstacleRefusal(obstacles);
  const { batches, tooLarge } = planBatches(work, limitBytes);
  if (tooLarge.length > 0)
    return restoreRefusal(
      `these znodes need more than the ${limitBytes} bytes that fit into a transaction`,
      tooLarge,
      ['give all members a higher -Djute.maxbuffer, and restart them'],
    );
  const temporaryAcls = work.filter(({ acl }) => acl.some((entry) => isKeyEntry(entry, key))).length;
  return {
    kind: 'ready',
    facts: { ...facts, transactions: batches.length, temporaryAcls },
    writes: { key, work, batches },
    overwritten,
  };
}

/** More than the headers of a request, of its transaction, and of the leader's proposal. */
const headerBytes = 128;

/** For the writes of one transaction. A member whose options can't be read counts with the default. */
async function readLimitBytes(site: RestoreSite): Promise<number> {
  const limits = await Promise.all(
    site.cluster.ensemble.map(async ({ address }) => {
      const view = serverView(site.cluster, address);
      const options = view === undefined ? null : await readRunningOptions(site, view);
      return bufferBytesOf(effectiveSettings(options ?? [], new Map()));
    }),
  );
  return (
    Math.min(...limits) - headerBytes - multiPartBytes(progressPart(site.reach, '20270101-000000-0000', 0))
  );
}
