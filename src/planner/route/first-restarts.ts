// The stage of restarts before a change: for members that can't take part in an election, and for members that would look for
// a new machine at the old address of its name.

import { isIpAddress } from '../../model/address.js';
import { type Address, addressesIn } from '../../model/ensemble.js';
import { resolvesNamesAgain } from '../../model/family.js';
import { formatList } from '../../model/wording.js';
import type { Finding, Plan, Stage } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { isPlainRestart, plainRestarts, rollingWorkOf } from '../work/stage-work.js';
import { rollingTransition, type Transition } from './transition.js';

/** Those of `members` that get a new server under their name, which the others would look for at its old address. */
function renewedNames(
  { zookeeper, cachingNames = [] }: PlanRequest,
  members: readonly Address[],
  stages: readonly Pick<Stage, 'fresh'>[],
): readonly Address[] {
  if (resolvesNamesAgain(zookeeper) && cachingNames.length === 0) return [];
  return members.filter(
    (member) => !isIpAddress(member) && stages.some(({ fresh }) => fresh.includes(member)),
  );
}

/** The route, after a stage in which members restart if they must. */
export function withFirstRestarts(request: PlanRequest, route: readonly Transition[]): readonly Transition[] {
  const { current, zookeeper, gone = [], restartFirst = [], cachingNames = [] } = request;
  const isRenewed = renewedNames(request, gone, route).length > 0;
  const hasOldAddress = (address: Address): boolean =>
    isRenewed && (!resolvesNamesAgain(zookeeper) || cachingNames.includes(address));
  const servers = addressesIn(current).filter(
    (address) => !gone.includes(address) && (restartFirst.includes(address) || hasOldAddress(address)),
  );
  return servers.length === 0 ? route : [rollingTransition(current, plainRestarts(servers)), ...route];
}

/** Whether the first of these stages comes from {@link withFirstRestarts}. */
export function beginsWithRestarts([first, ...others]: readonly Stage[]): boolean {
  return first !== undefined && others.length > 0 && isPlainRestart(first);
}

/** Whether such a stage needs `succession.plan/5`. Earlier versions know it only for a release that never resolves a name again. */
export function hasRepairStage({
  zookeeper,
  gone,
  stages,
}: Pick<Plan, 'zookeeper' | 'gone' | 'stages'>): boolean {
  return beginsWithRestarts(stages) && (gone.length === 0 || resolvesNamesAgain(zookeeper));
}

/** Why the members restart, or that they would have to. */
export function firstRestartFindings(request: PlanRequest, stages: readonly Stage[]): readonly Finding[] {
  const { zookeeper, down = [], gone = [], restartFirst = [], cachingNames = [] } = request;
  const restarted = beginsWithRestarts(stages)
    ? stages.slice(0, 1).flatMap((stage) => rollingWorkOf(stage)?.servers ?? [])
    : [];
  const repairs = restartFirst
    .filter((address) => restarted.includes(address))
    .map((address): Finding => ({
      rule: 'restart-first',
      severity: 'warning',
      subject: address,
      message: `${address} serves, but can't take part in an election before its next start. So it restarts first.`,
      remedy: '`succession status` shows the evidence.',
    }));
  const [cause, others] = resolvesNamesAgain(zookeeper)
    ? [`Java on ${formatList(cachingNames)} keeps the address of a name (names-cached)`, 'these']
    : [`ZooKeeper ${zookeeper} resolves a name only at its start (ZOOKEEPER-1506)`, 'the other'];
  // A plan by reconfiguration has no stage of restarts.
  const consequence =
    restarted.length > 0
      ? `So ${others} members restart first`
      : `This plan does not restart ${others} members. You must restart them`;
  const ofNames = renewedNames(request, down, stages).map((name): Finding => ({
    rule: 'stale-address',
    severity: 'warning',
    subject: name,
    message: gone.includes(name)
      ? `${cause}. ${consequence}, to learn the address of the new ${name}.`
      : `If ${name} has a new address, the others can't reach it: ${cause}. Then plan with --gone ${name}.`,
    remedy: `Before the change, let ${formatList(addressesIn(request.current).filter((other) => !down.includes(other)))} resolve ${name} to its present address.`,
  }));
  return [...repairs, ...ofNames];
}
