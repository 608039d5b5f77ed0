// Turns the wanted and the present znodes into transactions, or refuses. It changes no znode.
//
// No session is open during a long computation, because it would expire.

import { ownNode } from '../../clients/zookeeper/access.js';
import { multiPartBytes } from '../../clients/zookeeper/multi.js';
import type { Restore } from '../../planner/restore/restore.js';
import { bufferBytesOf } from '../checks/data/large-transactions.js';
import { isSettingOn } from '../member/read-server.js';
import type { RecoveryRequest } from '../recovery/recovery-request.js';
import type { SourceRefused } from '../recovery/source/source-choices.js';
import { parentPath } from '../storage/formats/transaction-format.js';
import { exceededQuotas, readZnodeQuotas } from './check-quotas.js';
import { checkRights, isKeyEntry } from './check-rights.js';
import { planBatches, sizeOfWork } from './plan-batches.js';
import { planChanges, type PresentZnode } from './plan-changes.js';
import { readPresentZnode } from './read-present.js';
import type { RestoreWrites } from './restore-files.js';
import {
  addedHeap,
  lacksOfSpace,
  loadOf,
  maxExtraWrites,
  type MemberCapacity,
  roomInHeaps,
} from './restore-load.js';
import {
  loginRemedy,
  lowNumbersRefusal,
  obstacleRefusal,
  restoreRefusal,
  roomRefusal,
} from './restore-refusal.js';
import { type ServingEnsemble, throughAnyMember } from './restore-session.js';
import { type SourceZnode, storedPath, type WantedZnode } from './wanted-znodes.js';
import { progressPart } from './write-batches.js';

export interface PlannedWrites {
  readonly kind: 'ready';
  readonly facts: Omit<Restore, 'path' | 'to' | 'source'>;
  readonly notes: readonly string[];
  readonly writes: RestoreWrites;
  readonly overwritten: readonly SourceZnode[];
}

/** `version`: that of ZooKeeper. */
interface WriteBasis {
  readonly wanted: readonly WantedZnode[];
  readonly present: ReadonlyMap<string, PresentZnode>;
  readonly members: readonly MemberCapacity[];
  readonly version: string;
}

/** Rejects with a `ZooKeeperError`. */
export async function planWrites(
  ensemble: ServingEnsemble,
  request: RecoveryRequest & Required<Pick<RecoveryRequest, 'subtree'>>,
  { wanted, present, members, version }: WriteBasis,
): Promise<PlannedWrites | SourceRefused> {
  const { to, overwrite } = request.subtree;
  const {
    work: needed,
    facts,
    overwritten,
    exposed,
  } = planChanges(wanted, present, { overwrite, limit: maxExtraWrites });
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
  if (facts.beyondLimit.length > 0 && !request.overrides.includes('--allow-low-counters'))
    return lowNumbersRefusal(request, facts);

  const quotas = await throughAnyMember(ensemble, null, (connection) =>
    readZnodeQuotas(connection, storedPath(to)),
  );
  const exceeded = exceededQuotas(quotas, needed, present);
  if (exceeded.length > 0 && mayEnforceQuotas(members)) return obstacleRefusal(exceeded);
  const { obstacles, key, work } = await throughAnyMember(ensemble, null, async (connection) => {
    const own = ownNode(ensemble.reach);
    const ownPlace = (await readPresentZnode(connection, own)) === null ? parentPath(own) : own;
    return checkRights(connection, needed, present, { version, ownPlace });
  });
  if (obstacles.length > 0) return obstacleRefusal(obstacles);

  const limitBytes = limitBytesOf(ensemble, members);
  const { largestBytes, tooLarge } = sizeOfWork(work, limitBytes);
  if (tooLarge.length > 0)
    return restoreRefusal(
      `these znodes need more than the ${limitBytes} bytes that fit into a transaction`,
      tooLarge,
      ['give all members a higher -Djute.maxbuffer, and restart them'],
    );
  const added = addedHeap(work, present);
  const { keptBytes, lacks } = roomInHeaps(members, added, largestBytes);
  if (lacks.length > 0 && added.bytes > 0) return roomRefusal('heap', lacks);
  const { batches, bytes } = planBatches(work, { limitBytes, keptBytes });
  const transactions = batches.length + facts.overwrittenAcls.length;
  const load = loadOf(members, work, { transactions, bytes });
  const ofSpace = transactions === 0 ? [] : lacksOfSpace(members, load.logBytes, added.bytes);
  if (ofSpace.length > 0) return roomRefusal('disk', ofSpace);
  const temporaryAcls = work.filter(({ acl }) => acl.some((entry) => isKeyEntry(entry, key))).length;
  return {
    kind: 'ready',
    facts: { ...facts, transactions, temporaryAcls, load },
    notes: exceeded.map(
      ({ path, detail }) => `The servers do not enforce the hard quota of ${path}: ${detail}.`,
    ),
    writes: { key, work, batches },
    overwritten,
  };
}

/** By default they only log a warning (`ZooKeeperServer.enforceQuota`). */
function mayEnforceQuotas(members: readonly MemberCapacity[]): boolean {
  const known = members.flatMap(({ settings }) => settings ?? []);
  return known.length === 0 || known.some((settings) => isSettingOn({ settings }, 'enforceQuota'));
}

/** More than the headers of a request, of its transaction, and of the leader's proposal. */
const headerBytes = 128;

/** For the writes of one transaction. A member whose options can't be read counts with the default. */
function limitBytesOf({ reach }: ServingEnsemble, members: readonly MemberCapacity[]): number {
  const limits = members.map(({ settings }) => bufferBytesOf(settings ?? new Map()));
  return Math.min(...limits) - headerBytes - multiPartBytes(progressPart(reach, '20270101-000000-0000', 0));
}
