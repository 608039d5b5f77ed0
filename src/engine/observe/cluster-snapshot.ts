// What all hosts report at one moment.

import type { Address } from '../../model/ensemble.js';
import type { HostObservation, HostQuestions, HostUnknown } from '../contract/observation.js';
import type { Platform } from '../contract/platform.js';
import type { ServiceObservation } from '../../model/server-report.js';

/** Answers of the servers over the network. */
export type Services = ReadonlyMap<Address, ServiceObservation>;

/** Process and files of the servers, as their hosts report them. */
export type Hosts = ReadonlyMap<Address, HostObservation | HostUnknown>;

export interface ClusterSnapshot {
  readonly services: Services;
  readonly hosts: Hosts;
}

/** Asks all servers concurrently. */
export async function observeServices(
  platform: Platform,
  addresses: readonly Address[],
  signal: AbortSignal,
): Promise<Services> {
  const answers = await Promise.all(addresses.map((address) => platform.observeService(address, signal)));
  return new Map(answers.map((answer) => [answer.address, answer]));
}

/** Asks all servers and hosts concurrently. Of hosts that are gone, only the server: it must be silent. */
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
  return { services, hosts: new Map(hosts.map((host) => [host.address, host])) };
}

/** Servers that report that they lead. A standalone server leads itself. */
export function leadersOf(services: Services): readonly Address[] {
  return [...services.values()]
    .filter((service) => service.mode === 'leader' || service.mode === 'standalone')
    .map((service) => service.address);
}

/** Servers that serve as members. */
export function servingOf(services: Services): readonly Address[] {
  return [...services.values()]
    .filter((service) => service.mode !== null && service.mode !== 'observer')
    .map((service) => service.address);
}

/**
 * A server with `reconfigEnabled=true`, by its answer or by its files; null: there is none. Such servers give their list a
 * version above 0 as soon as they have a leader.
 */
export function reconfigurableHost({ services, hosts }: ClusterSnapshot): Address | null {
  const observed = [...hosts.values()].filter((host) => host.kind === 'observed');
  const byFile = observed.find((host) => (host.listVersion ?? null) !== null);
  // After reconfiguration was disabled, servers still report the version in the name of their file.
  const byAnswer = [...services.values()].find(
    ({ address, listVersion }) =>
      BigInt(listVersion ?? 0) > 0n && !observed.some((host) => host.address === address),
  );
  return byFile?.address ?? byAnswer?.address ?? null;
}
