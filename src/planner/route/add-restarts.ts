// The stages of restarts that a change can need: for members that can't take part in an election, and for members that would
// look for a new machine at the old address of its name.

import { isIpAddress } from '../../model/address.js';
import { type Address, addressesIn, idOf } from '../../model/ensemble.js';
import { needsRemedy } from '../../model/releases.js';
import { formatList } from '../../model/wording.js';
import type { Finding, Stage } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { partsOf } from '../work/added-restarts.js';
import { plainRestarts } from '../work/stage-work.js';
import { rollingTransition, type Transition } from './transition.js';

type Installs = readonly Pick<Stage, 'fresh'>[];

/** Those of `members` that get a new server under their name, which the others would look for at its old address. */
function renewedNames(
  { zookeeper, cachingNames = [] }: PlanRequest,
  members: readonly Address[],
  stages: Installs,
): readonly Address[] {
  if (!needsRemedy([zookeeper], 'restart-for-address') && cachingNames.length === 0) return [];
  return members.filter(
    (member) => !isIpAddress(member) && stages.some(({ fresh }) => fresh.includes(member)),
  );
}

/** The members that must restart if the names of `moved` lead to new machines. */
function withOldAddresses(
  request: PlanRequest,
  moved: readonly Address[],
  route: Installs,
): readonly Address[] {
  const { current, zookeeper, gone = [], cachingNames = [] } = request;
  const renewed = renewedNames(request, moved, route);
  if (renewed.length === 0) return [];
  return addressesIn(current).filter(
    (address) =>
      !gone.includes(address) &&
      !renewed.includes(address) &&
      (needsRemedy([zookeeper], 'restart-for-address') || cachingNames.includes(address)),
  );
}

/**
 * The route, with a stage of restarts at each end that needs one. The name of a `--gone` member has moved for certain, and its
 * new machine may be unable to join before the others know that. An empty member can also have lost only its disk. So
 * the others restart after its rebuild, when that costs no quorum.
 */
export function withAddedRestarts(request: PlanRequest, route: readonly Transition[]): readonly Transition[] {
  const { current, gone = [], empty = [], restartFirst = [] } = request;
  const forGone = withOldAddresses(request, gone, route);
  const first = addressesIn(current).filter(
    (address) => !gone.includes(address) && (restartFirst.includes(address) || forGone.includes(address)),
  );
  const end = route.at(-1)?.to ?? current;
  const last = withOldAddresses(request, empty, route).filter(
    (address) => !first.includes(address) && idOf(end, address) !== undefined,
  );
  const begin =
    request.restartTogether === true
      ? withFullStop(request, route)
      : [...(first.length === 0 ? [] : [rollingTransition(current, plainRestarts(first))]), ...route];
  return [...begin, ...(last.length === 0 ? [] : [rollingTransition(end, plainRestarts(last))])];
}

/** A route that begins with a restart of all voters needs no further stage. An operator's command would prolong the outage. */
function withFullStop(
  { current, gone = [] }: PlanRequest,
  route: readonly Transition[],
): readonly Transition[] {
  const voters = addressesIn(current).filter((address) => !gone.includes(address));
  const [first, ...rest] = route;
  const work = first?.work.kind === 'rolling' ? first.work : null;
  const restartsAll =
    work?.how.kind === 'restart' &&
    work.whileStopped === null &&
    voters.every((voter) => work.servers.includes(voter));
  return first !== undefined && restartsAll
    ? [{ ...first, isTogether: true }, ...rest]
    : [{ ...rollingTransition(current, plainRestarts(voters)), isTogether: true }, ...route];
}

/** Why the members restart, or that they would have to. */
export function addedRestartFindings(request: PlanRequest, stages: readonly Stage[]): readonly Finding[] {
  const { zookeeper, down = [], gone = [], empty = [], restartFirst = [], cachingNames = [] } = request;
  const { before, after } = partsOf(stages);
  const repairs = (before.length > 0 ? restartFirst : []).map((address): Finding => ({
    rule: 'restart-first',
    severity: 'warning',
    subject: address,
    message: `${address} serves, but can't take part in an election before its next start. So it restarts first.`,
    remedy: '`succession status` shows the evidence.',
  }));
  const [cause, others] = !needsRemedy([zookeeper], 'restart-for-address')
    ? [`Java on ${formatList(cachingNames)} keeps the address of a name (names-cached)`, 'these']
    : [`ZooKeeper ${zookeeper} resolves a name only at its start (ZOOKEEPER-1506)`, 'the other'];
  const messageFor = (name: Address): string => {
    if (gone.includes(name) && before.length > 0)
      return `${cause}. So ${others} members restart first, to learn the address of the new ${name}.`;
    if (empty.includes(name) && after.length > 0)
      return `${name} has no data, so it can be a new machine. ${cause}. So ${others} members restart afterwards. If ${name} can't join before that, plan with --gone ${name}.`;
    const remedy = gone.includes(name) ? `Restart ${others} members` : `Then plan with --gone ${name}`;
    return `If ${name} has a new address, the others can't reach it: ${cause}. ${remedy}.`;
  };
  const ofNames = renewedNames(request, down, stages).map((name): Finding => ({
    rule: 'stale-address',
    severity: 'warning',
    subject: name,
    message: messageFor(name),
    remedy: `Before the change, let ${formatList(addressesIn(request.current).filter((other) => !down.includes(other)))} resolve ${name} to its present address.`,
  }));
  return [...repairs, ...ofNames];
}
