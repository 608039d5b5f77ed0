// What all servers and their hosts report at one moment.

import type { Address } from '../../model/ensemble.js';
import { acceptsConnections, conditionOf, type MemberCondition } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import {
  type HostObservation,
  type HostQuestions,
  type HostUnknown,
  isServerRunning,
} from '../contract/observation.js';
import type { Platform } from '../contract/platform.js';

/** What the servers answer on their client ports. */
export type Services = ReadonlyMap<Address, ServiceObservation>;

/** What the hosts report about the processes and the files of their servers. */
export type Hosts = ReadonlyMap<Address, HostObservation | HostUnknown>;

export interface ClusterSnapshot {
  readonly services: Services;
  readonly hosts: Hosts;
}

/** Queries the client ports of all servers concurrently. */
export async function observeServices(
  platform: Platform,
  addresses: readonly Address[],
  signal: AbortSignal,
): Promise<Services> {
  const answers = await Promise.all(addresses.map((address) => platform.observeService(address, signal)));
  return new Map(answers.map((answer) => [answer.address, answer]));
}

/**
 * Queries all servers and hosts concurrently. It does not log in to the machines in `gone`, but still queries
 * their client ports: an answer shows that such a machine is not gone after all.
 */
export async function takeSnapshot(
  platform: Platform,
  addresses: readonly Address[],
  signal: AbortSignal,
  gone: readonly Address[] = [],
  questions?: HostQuestions,
): Promise<ClusterSnapshot> {
  const [services, hosts] = await Promise.all([
    observeServices(platform, addresses, signal),
    Promise.all(
      addresses
        .filter((address) => !gone.includes(address))
        .map((address) => platform.observeHost(address, signal, questions)),
    ),
  ]);
  const snapshot = { services, hosts: new Map(hosts.map((host) => [host.address, host])) };
  // Only the leader can tell whether a server follows that runs and gives no answer. Without `mntr`, its host must count.
  const [leader = ''] = leadersOf(services);
  const isUnclear = addresses.some((address) => {
    const condition = conditionIn(snapshot, address);
    return condition.kind === 'unreachable' && condition.process === 'runs';
  });
  if (
    isUnclear &&
    services.get(leader)?.syncedFollowers === null &&
    snapshot.hosts.get(leader)?.kind === 'observed'
  ) {
    const counted = await platform.observeHost(leader, signal, { boot: false, ...questions, learners: true });
    if (counted.kind === 'observed') snapshot.hosts.set(leader, counted);
  }
  return snapshot;
}

/** The condition of a member by its host and its client port. `gone`: the machines that are declared gone. */
export function conditionIn(
  { services, hosts }: ClusterSnapshot,
  address: Address,
  gone: readonly Address[] = [],
): MemberCondition {
  const isRunning = isServerRunning(hosts.get(address));
  return conditionOf({
    report: services.get(address),
    process: isRunning === null ? 'unknown' : isRunning ? 'runs' : 'none',
    isGone: gone.includes(address),
  });
}

/** The condition of a member as far as its client port shows it. A gate knows no more than this. */
export function conditionByPort(services: Services, address: Address): MemberCondition {
  return conditionOf({ report: services.get(address) });
}

/** Neither the host nor its server answers. */
export function isSilent({ hosts, services }: ClusterSnapshot, address: Address): boolean {
  const host = hosts.get(address);
  return (
    host?.kind === 'unknown' &&
    host.obstacle === 'no-answer' &&
    !acceptsConnections(conditionByPort(services, address))
  );
}

/** The servers that report that they lead. A standalone server leads itself. */
export function leadersOf(services: Services): readonly Address[] {
  return [...services.values()]
    .filter((service) => service.mode === 'leader' || service.mode === 'standalone')
    .map((service) => service.address);
}

/** The servers that serve clients, except for observers. */
export function servingOf(services: Services): readonly Address[] {
  return [...services.values()].flatMap((report) => {
    const condition = conditionOf({ report });
    return condition.kind === 'serves' && condition.mode !== 'observer' ? [report.address] : [];
  });
}

/**
 * The first server that runs with `reconfigEnabled=true`, or null. Such servers give their server list a
 * version above 0 as soon as they have a leader.
 */
export function reconfigurableHost({ services, hosts }: ClusterSnapshot): Address | null {
  const observed = [...hosts.values()].filter((host) => host.kind === 'observed');
  const byFile = observed.find((host) => (host.listVersion ?? null) !== null);
  // A server's answer counts only if its files are unknown. After an operator has disabled reconfiguration,
  // the server still reports the version that is in the name of its dynamic file.
  const byAnswer = [...services.values()].find(
    ({ address, listVersion }) =>
      BigInt(listVersion ?? 0) > 0n && !observed.some((host) => host.address === address),
  );
  return byFile?.address ?? byAnswer?.address ?? null;
}

/** The longest time that a member gives a follower to copy the data. Null when no host reports it. */
export function longestSyncMs(snapshot: ClusterSnapshot | null): number | null {
  const hosts = [...(snapshot?.hosts.values() ?? [])];
  const times = hosts.flatMap((host) => (host.kind === 'observed' ? (host.syncTimeMs ?? []) : []));
  return times.length === 0 ? null : Math.max(...times);
}
