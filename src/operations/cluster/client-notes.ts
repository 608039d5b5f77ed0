// What the connected clients mean for a plan, for the operator who decides about it.

import { shortSessionWords } from '../../engine/contract/client-sessions.js';
import { outgoingMembers, readingWords } from '../../engine/contract/connected-clients.js';
import { addressesIn } from '../../model/ensemble.js';
import { capital } from '../../model/wording.js';
import { expectedGapMs, handoverOf, hostAndPort, withHandoverFinding } from '../../planner/client-impact.js';
import type { Plan } from '../../planner/plan.js';
import type { ClusterClients, LiveCluster } from '../../platforms/contract/live-cluster.js';
import { within } from './cluster.js';

/** The sessions that can expire, and the clients of outgoing members, which must change their connection strings. */
export async function clientNotes(
  { clients }: LiveCluster,
  plan: Plan,
  stop: AbortSignal,
): Promise<readonly string[]> {
  if (clients === null || plan.stages.length === 0) return [];
  const notes = await within(10_000, stop, (signal) =>
    Promise.all([sessionNotes(clients, plan, signal), outgoingNotes(clients, plan, signal)]),
  );
  return notes.flat();
}

/** With the usual `tickTime`, a server grants no shorter timeout. So for a shorter gap, unknown timeouts are no news. */
const usualShortestTimeoutMs = 4000;

async function sessionNotes(
  clients: ClusterClients,
  plan: Plan,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const gapMs = expectedGapMs(plan);
  const members = addressesIn(plan.from).filter((address) => !plan.down.includes(address));
  const short = await clients.shortSessions(members, gapMs, signal);
  if (short === null)
    return gapMs <= usualShortestTimeoutMs
      ? []
      : [
          `A session with a timeout below ${Math.ceil(gapMs / 1000)} s can expire. The servers do not tell which sessions these are: that needs cons in 4lw.commands.whitelist, or the admin server.`,
        ];
  const words = shortSessionWords(short);
  return words === null ? [] : [`${words}.`];
}

async function outgoingNotes(
  clients: ClusterClients,
  plan: Plan,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const outgoing = outgoingMembers(plan);
  if (outgoing.length === 0) return [];
  return (await clients.connected(outgoing, signal)).flatMap((reading) => {
    const isKnown = reading.kind === 'known';
    if (isKnown && reading.connected.clients.length === 0) return [];
    return [`${capital(readingWords(reading))}.${isKnown ? ' Change their connection strings.' : ''}`];
  });
}

/** The plan with the hosts and ports of the cluster file in its connection strings. `cluster` has all hosts of the plan. */
export function withClientAddresses(plan: Plan, { reach }: Pick<LiveCluster, 'reach'>): Plan {
  if (handoverOf(plan) === null) return plan;
  const members = addressesIn(plan.from, ...plan.stages.map(({ ensemble }) => ensemble));
  const clientAddresses = Object.fromEntries(
    members.map((member) => [member, hostAndPort(reach.dial(member), reach.clientPort(member))]),
  );
  return withHandoverFinding({ ...plan, clientAddresses });
}
