import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { addressesIn } from '../../model/ensemble.js';
import type { PlanRequest } from '../../planner/request.js';

/** The part of a request that says how far TLS and SASL between the servers are on. Empty without a snapshot. */
export function observedSecurity({
  snapshot,
  current,
  observers = [],
}: Pick<PlanRequest, 'current' | 'observers'> & {
  readonly snapshot?: ClusterSnapshot;
}): Pick<PlanRequest, 'security'> {
  const security = addressesIn(current, observers).flatMap((address) => {
    const host = snapshot?.hosts.get(address);
    if (host?.kind !== 'observed') return [];
    return [
      { on: host.securityKeys ?? [], serves: (snapshot?.services.get(address)?.mode ?? null) !== null },
    ];
  });
  return security.length === 0 ? {} : { security };
}
