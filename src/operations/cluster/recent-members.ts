// The members that earlier runs have added, and that the clients may not know yet.

import { type Address, addressesIn, idOf } from '../../model/ensemble.js';
import { handoverOf } from '../../planner/client-impact.js';
import type { Plan } from '../../planner/plan.js';
import { identityOf, runsOfCluster } from './cluster-runs.js';
import { type LiveCluster } from '../../platforms/contract/live-cluster.js';

/** People change connection strings after the last one of a series of runs. A day later, they have probably done it. */
const recentMs = 86_400_000;

/** The plan with `recentMembers`, if they change what it says. Reads only the state folder. */
export async function withRecentMembers(
  home: string,
  { cluster, file }: { readonly cluster: LiveCluster; readonly file: string },
  plan: Plan,
): Promise<Plan> {
  const added = new Set<Address>();
  for await (const { state } of runsOfCluster(home, identityOf(cluster, file))) {
    if (state.startedAt < Date.now() - recentMs) break;
    const { from, to } = state.plan;
    // With a handover, the clients have got the new members.
    if (state.options?.clientsReady === true || handoverOf(state.plan)?.isFinal === true) break;
    for (const address of addressesIn(to)) if (idOf(from, address) === undefined) added.add(address);
  }
  const recentMembers = addressesIn(plan.from).filter((address) => added.has(address));
  const isNews = recentMembers.length > 0 && handoverOf({ ...plan, recentMembers })?.isFinal === false;
  return isNews ? { ...plan, recentMembers } : plan;
}
