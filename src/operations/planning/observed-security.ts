import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { addressesIn } from '../../model/ensemble.js';
import type { PlanRequest } from '../../planner/request.js';
import { conditionOf } from '../../model/member-condition.js';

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
    const serves = conditionOf({ report: snapshot?.services.get(address) }).kind === 'serves';
    return [{ on: host.securityKeys ?? [], serves }];
  });
  return security.length === 0 ? {} : { security };
}
