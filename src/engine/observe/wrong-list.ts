// Judges whether a server that a run has started runs with a wrong server list. Pure.
//
// The run stops such a server, so each verdict needs an answer that shows the fault. A missing answer shows nothing. Nor does
// an unknown name in the list of a serving member: that can be another name of the right host.

import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  quorumOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { conditionOf } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { HostObservation } from '../contract/observation.js';
import { type Services, servingOf } from './cluster-snapshot.js';

export interface StartedServer {
  readonly address: Address;
  /** The server lists before and after the stage. */
  readonly lists: readonly Ensemble[];
  /** A seed, an observer and a member under reconfiguration can rightly have further lists. */
  readonly hasFurtherLists: boolean;
  /** The process that the run has seen with a right list, or null. A later change of its file says nothing about it. */
  readonly checkedProcess: string | null;
}

export interface WrongList {
  readonly kind: 'wrong';
  /** Follows the address in a sentence. */
  readonly seen: string;
  /** Whether the server can have logged transactions that the ensemble lacks. */
  readonly isApart: boolean;
}

/** `starting`: its file is wrong, and its first answer will show whether it has loaded that file. */
export type ListVerdict = WrongList | { readonly kind: 'no-sign' | 'starting' };

const noSign: ListVerdict = { kind: 'no-sign' };

/** The entry point of a container writes `zoo.cfg`, and then becomes the server. So the file is younger than the process. */
const entryPointSeconds = 10;

export function judgeList(server: StartedServer, host: HostObservation, services: Services): ListVerdict {
  const report = services.get(server.address);
  if (!host.running || report === undefined) return noSign;
  if (report.mode === null) return judgeWithoutService(server, host, report);
  if (report.mode !== 'standalone') return judgeServing(server, host, report, services);
  // If the leader counts this member, then another program answers on its client port.
  const isCounted =
    idOf(server.lists.flat(), server.address) !== undefined &&
    hasAllFollowers(server, services) &&
    !isBeforeItsJoin(server, services);
  return mayBeAlone(server) || isCounted ? noSign : wrong('served as a standalone server', true);
}

/** The other member that reports that it leads. */
export function otherLeader(address: Address, services: Services): ServiceObservation | undefined {
  return [...services.values()].find((one) => one.mode === 'leader' && one.address !== address);
}

function judgeWithoutService(
  server: StartedServer,
  host: HostObservation,
  report: ServiceObservation,
): ListVerdict {
  const list = listAtStart(server, host);
  if (list === null || isRight(server, list)) return noSign;
  const isAnswering = conditionOf({ report }).kind === 'runs-without-serving';
  // It would accept writes as soon as it has opened its port.
  if (list.length <= 1 && !mayBeAlone(server) && (isAnswering || report.port === 'refused'))
    return wrong('had no other member in its zoo.cfg, so it would serve alone', true);
  if (mayHaveFurtherLists(server, host)) return noSign;
  return isAnswering && hasOtherIds(server, list) ? withList(list, false) : { kind: 'starting' };
}

function judgeServing(
  server: StartedServer,
  host: HostObservation,
  report: ServiceObservation,
  services: Services,
): ListVerdict {
  const list = report.ensemble ?? listAtStart(server, host);
  if (list === null || isRight(server, list)) return noSign;
  if (report.mode === 'leader' && report.ensemble?.length === 1 && !mayBeAlone(server))
    return withList(list, true);
  if (mayHaveFurtherLists(server, host)) return noSign;
  if (isInOtherQuorum(report, list, services)) return withList(list, true);
  // It works with the others until the next election. That is better than an outage.
  const others = servingOf(services).filter((address) => address !== server.address);
  const isSpare = server.lists.every(
    (right) =>
      others.filter((address) => idOf(right, address) !== undefined).length >= quorumOf(right.length),
  );
  return report.ensemble !== null && hasOtherIds(server, list) && isSpare ? withList(list, false) : noSign;
}

/** Its list lacks our leader, and it leads too, or our leader has fewer followers than there are. */
function isInOtherQuorum({ address, mode }: ServiceObservation, list: Ensemble, services: Services): boolean {
  const leader = otherLeader(address, services);
  if (leader === undefined || idOf(list, leader.address) !== undefined) return false;
  const followers = [...services.values()].filter((one) => one.mode === 'follower').length;
  return mode === 'leader' || (leader.syncedFollowers ?? followers) < followers;
}

function hasAllFollowers({ address, lists }: StartedServer, services: Services): boolean {
  const voters = Math.max(...lists.map((list) => list.length));
  // Some versions count observers as followers.
  const observers = [...services.values()].filter(({ mode }) => mode === 'observer').length;
  return (otherLeader(address, services)?.syncedFollowers ?? -1) - observers >= voters - 1;
}

/**
 * Whether this is a new member, and all former members still serve. Example: zk4 replaces zk2. While zk1, zk2 and zk3 serve,
 * the leader has two followers without zk4. So that count does not show that zk4 follows.
 */
function isBeforeItsJoin(
  { address, lists: [before = [], after = []] }: StartedServer,
  services: Services,
): boolean {
  const serving = servingOf(services);
  return (
    idOf(before, address) === undefined &&
    after.length <= before.length &&
    before.every((member) => serving.includes(member.address))
  );
}

/** The list in the file, if nothing shows that the process has loaded another one. Otherwise null. */
function listAtStart(
  { checkedProcess }: StartedServer,
  { process, isBehind, ages, ensemble }: HostObservation,
): Ensemble | null {
  if (process === checkedProcess || isBehind === true || ages === undefined) return null;
  return ages.listSeconds + entryPointSeconds >= ages.processSeconds ? ensemble : null;
}

/** A server with a dynamic file learns the present list from the leader. */
function mayHaveFurtherLists({ hasFurtherLists }: StartedServer, { listVersion }: HostObservation): boolean {
  return hasFurtherLists || (listVersion ?? null) !== null;
}

function isRight({ lists }: StartedServer, list: Ensemble): boolean {
  return lists.some((right) => sameEnsemble(right, list));
}

function hasOtherIds({ lists }: StartedServer, list: Ensemble): boolean {
  return lists.every(
    (right) => right.length !== list.length || right.some(({ id }) => !list.some((one) => one.id === id)),
  );
}

function mayBeAlone({ lists, address }: StartedServer): boolean {
  return lists.some((list) => list.length === 1 && idOf(list, address) !== undefined);
}

/** The verdict on a server that is still `starting` after the time that a join takes. */
export function judgeLateStart(
  { ensemble }: HostObservation,
  report: ServiceObservation | undefined,
): ListVerdict {
  return conditionOf({ report }).kind === 'runs-without-serving' && ensemble !== null
    ? withList(ensemble, false)
    : noSign;
}

function withList(list: Ensemble, isApart: boolean): WrongList {
  return wrong(`ran with the server list ${describeEnsemble(list)}`, isApart);
}

function wrong(seen: string, isApart: boolean): WrongList {
  return { kind: 'wrong', seen, isApart };
}
