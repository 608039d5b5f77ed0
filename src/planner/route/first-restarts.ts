// The restarts that members need if they never resolve a name again, and a new machine gets the name of a lost one.

import { isIpAddress } from '../../model/address.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { resolvesNamesAgain } from '../../model/family.js';
import { formatList } from '../../model/wording.js';
import type { Finding, Stage } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { plainRestarts } from '../work/stage-work.js';
import { rollingTransition, type Transition } from './transition.js';

/** Those of `members` that get a new server under their name, which the others would look for at its old address. */
function renewedNames(
  { zookeeper }: PlanRequest,
  members: readonly Address[],
  stages: readonly Pick<Stage, 'fresh'>[],
): readonly Address[] {
  if (resolvesNamesAgain(zookeeper)) return [];
  return members.filter(
    (member) => !isIpAddress(member) && stages.some(({ fresh }) => fresh.includes(member)),
  );
}

/** The route, after a stage in which the other members restart if they must learn a new address. */
export function withNewAddresses(request: PlanRequest, route: readonly Transition[]): readonly Transition[] {
  const { current, gone = [] } = request;
  if (renewedNames(request, gone, route).length === 0) return route;
  const servers = addressesIn(current).filter((address) => !gone.includes(address));
  return [rollingTransition(current, plainRestarts(servers)), ...route];
}

/** Why the members restart, or that they would have to. */
export function staleAddressFindings(request: PlanRequest, stages: readonly Stage[]): readonly Finding[] {
  const { zookeeper, down = [], gone = [] } = request;
  return renewedNames(request, down, stages).map((name) => ({
    rule: 'stale-address',
    severity: 'warning',
    subject: name,
    message: gone.includes(name)
      ? `ZooKeeper ${zookeeper} resolves a name only at its start (ZOOKEEPER-1506). So the other members restart first, to learn the address of the new ${name}.`
      : `If ${name} has a new address, it can't join: ZooKeeper ${zookeeper} resolves a name only at its start (ZOOKEEPER-1506). Then plan with --gone ${name}.`,
    remedy: `Before the change, let ${formatList(addressesIn(request.current).filter((other) => !down.includes(other)))} resolve ${name} to its present address.`,
  }));
}
