// The stage in which the members of an ensemble with Kerberos learn which new hosts they must accept.

import { missingFrom } from '../../model/change.js';
import { unusedIds } from '../../model/change/unused-ids.js';
import { type Address, type Ensemble, idOf, type Member } from '../../model/ensemble.js';
import { needsRemedy } from '../../model/releases.js';
import { countWords, formatList } from '../../model/wording.js';
import type { Finding, Stage } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { hostsAdmittedBy } from '../work/stage-work.js';
import type { Transition } from './transition.js';

/** Every member restarts with these hosts on its list. Without them there is no such stage. */
export function admitting(ensemble: Ensemble, hosts: readonly Member[]): readonly Transition[] {
  // A single server accepts no others, and reads the list with the new member before that one joins.
  if (hosts.length === 0 || ensemble.length === 1) return [];
  return [{ kind: 'admit', from: ensemble, to: ensemble, fresh: [], work: { kind: 'admit', hosts } }];
}

/**
 * The route, after a stage for all its new members if the servers use Kerberos. Without this stage new
 * members join when the others have restarted with the new list: an outgoing member that is down can't
 * restart, and in a full stop all restart anyway.
 */
export function withAdmission(
  { current, observers = [], quorumKerberos, down = [], zookeeper }: PlanRequest,
  route: readonly Transition[],
): readonly Transition[] {
  const isLeaving = (address: Address): boolean =>
    route.some(({ to, fresh }) => idOf(to, address) === undefined || fresh.includes(address));
  if (quorumKerberos !== true || needsRemedy([zookeeper], 'full-stop-for-list') || down.some(isLeaving))
    return route;
  const known = [...current, ...observers];
  const hosts = [...new Set(route.flatMap(({ to }) => missingFrom(known, to)))];
  const members = [known, ...route.map(({ to }) => to)].flat();
  return [...admitting(current, withUnusedIds(hosts, members)), ...route];
}

/** The id that a new member gets can still belong to the outgoing one. */
export function withUnusedIds(hosts: readonly Address[], members: readonly Member[]): readonly Member[] {
  const ids = unusedIds(members, hosts.length);
  return hosts.map((address, index) => ({ id: ids[index] ?? 0, address }));
}

/** Why the members restart once more than without Kerberos, and what this costs. */
export function admissionFindings(stages: readonly Stage[]): readonly Finding[] {
  return stages.flatMap((stage) => {
    const admitted = hostsAdmittedBy(stage);
    if (admitted.length === 0) return [];
    const { steps } = stage;
    const hosts = formatList(admitted.map(({ address }) => address));
    const elections = steps.reduce((sum, step) => sum + step.elections, 0);
    return [
      {
        rule: 'restarts-for-kerberos',
        severity: 'info',
        subject: hosts,
        message: `With Kerberos between the servers, a member accepts only hosts on the server list that it started with. So each member first restarts with ${hosts} on its list. This costs ${countWords(steps.length, 'restart')} and ${countWords(elections, 'election')}.`,
        remedy: 'No action needed.',
      },
    ];
  });
}
