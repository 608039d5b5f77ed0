// The result of a try on simulated servers.

import type { Trial } from '../../run-model/model-run.js';
import type { Tried } from '../campaign.js';

/** `fault`: what was wrong with the way or the end, or null. The simulated servers know whether a leader has lacked a write. */
export function triedBy({ cluster, records }: Trial, fault: string | null): Tried {
  const verified = records.flatMap((record) => (record.kind === 'writes-verified' ? record.members : []));
  const lostWrites = Math.max(
    cluster.servers.service.lostWrites === null ? 0 : 1,
    ...verified.map(({ lost }) => lost),
  );
  return { faults: fault === null ? [] : [fault], lostWrites };
}
