// Finds the members whose data a backup may take. ../../checks/data/same-data.ts decides which members differ.
//
// Members that differ are evidence that one archive would be wrong. Members that could not be compared are no such evidence, and an
// ensemble of 3.4 under heavy writes must still get its backups. The comparison comes before the first byte, because a pipe can't be
// taken back.

import type { MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import {
  compareCounts,
  compareData,
  type ComparedBy,
  type DataQueries,
  maxCountAttempts,
} from '../../checks/data/same-data.js';

export interface Agreement {
  /** Whether the members' counts of wrong digests were compared. */
  readonly byDigests: boolean;
  readonly byCounts: ComparedBy;
  /** Why the numbers of znodes were not compared, as a clause. Null if they were, and for an ensemble of one. */
  readonly whyNot: string | null;
  /** One for each member whose data differ from those of the others. */
  readonly differing: readonly MemberFinding[];
  /** They have counted wrong digests, and nothing shows whether they still do. */
  readonly doubted: readonly Address[];
  /** The members that may give the backup. Empty if members differ, and nothing shows which are right. */
  readonly trusted: readonly Address[];
}

/** Without digests, only the counts can tell. So a backup asks for them longer than `status` does. */
const patientAttempts = 200;

/** `serving`: those of the `voters` that lead or follow. Opens and closes sessions. */
export async function agreeingMembers(
  ports: DataQueries,
  serving: readonly ServiceObservation[],
  voters: number,
): Promise<Agreement> {
  const addresses = serving.map(({ address }) => address);
  if (serving.length < 2) {
    const whyNot = voters > 1 ? 'no other member answers as leader or follower' : null;
    return { byDigests: false, byCounts: 'nothing', whyNot, differing: [], doubted: [], trusted: addresses };
  }
  const first = await compareData(ports, new Map(serving.map((one) => [one.address, one])), []);
  const hasDigests = first.dataCompared === 'digests';
  // A member with `digest.enabled=false` counts no wrong digest. Nor does one that has loaded a snapshot, and then lacks
  // the transaction at its end (`DataTree.compareDigest`). And two followers can differ from the leader in two ways.
  const counted =
    first.dataCompared === 'node-counts'
      ? first
      : await compareCounts(ports, serving, {
          attempts: hasDigests && first.findings.length === 0 ? maxCountAttempts : patientAttempts,
        });
  const findings = [...(hasDigests ? first.findings : []), ...counted.findings];
  const differing = addresses.flatMap(
    (address) => findings.find(({ host, effect }) => host === address && effect === 'other-data') ?? [],
  );
  const others = serving.filter(({ address }) => differing.every(({ host }) => host !== address));
  // Digests compare a follower only with its leader.
  const areAlike =
    counted.dataCompared === 'node-counts' || (hasDigests && others.some(({ mode }) => mode === 'leader'));
  const isDecided =
    differing.length === 0 || (2 * others.length > serving.length && (areAlike || !hasDigests));
  return {
    byDigests: hasDigests,
    byCounts: counted.dataCompared,
    whyNot: findings.find(({ host }) => host === null)?.seen ?? null,
    differing,
    doubted: first.doubted ?? [],
    trusted: isDecided ? others.map(({ address }) => address) : [],
  };
}
