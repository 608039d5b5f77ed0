// The clients of outgoing members, for the operator who decides about a change.

import { capital } from '../../model/wording.js';
import { outgoingMembers, readingWords } from '../../engine/contract/connected-clients.js';
import type { Plan } from '../../planner/plan.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { within, withTransport } from './cluster.js';

/**
 * A line for each member that the plan removes and that has clients: they must change their connection
 * strings.
 */
export async function clientNotes(
  cluster: LiveCluster,
  plan: Plan,
  stop: AbortSignal,
): Promise<readonly string[]> {
  const { clientsOf } = cluster;
  const outgoing = outgoingMembers(plan);
  if (clientsOf === null || outgoing.length === 0) return [];
  const readings = await withTransport(cluster, (transport) =>
    within(10_000, stop, (signal) => clientsOf(transport, outgoing, signal)),
  );
  return readings.flatMap((reading) => {
    const isKnown = reading.kind === 'known';
    if (isKnown && reading.connected.clients.length === 0) return [];
    return [`${capital(readingWords(reading))}.${isKnown ? ' Change their connection strings.' : ''}`];
  });
}
