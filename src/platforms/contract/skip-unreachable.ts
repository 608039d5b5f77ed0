// A cluster that does not wait for unreachable hosts.

import type { ReachabilityMonitor } from '../../clients/reachability-monitor.js';
import type { Transport } from '../../remote/transport.js';
import type { LiveCluster } from './live-cluster.js';

/**
 * Ends commands when the monitor gives up their host, or ends itself. `portOf`: the client port of a host;
 * undefined: it has none.
 */
export function skippingTransport(
  transport: Transport,
  monitor: ReachabilityMonitor,
  portOf: (host: string) => number | undefined,
): Transport {
  return {
    run: async (host, command, options) => {
      const port = portOf(host);
      const signal = port === undefined ? options.signal : monitor.signalFor(host, port);
      const onStart = (): void => {
        monitor.answered(host);
        options.onStart?.();
      };
      const result = await transport.run(host, command, { ...options, signal, onStart });
      const reason = result.kind === 'unknown' ? monitor.reasonOf(host) : null;
      return reason === null ? result : { kind: 'unknown', cause: 'unreachable', reason };
    },
    tunnels: transport.tunnels,
    close: () => transport.close(),
  };
}

/** The cluster for observations that end as soon as the monitor has given up the hosts that are left. */
export function skippingCluster(cluster: LiveCluster, monitor: ReachabilityMonitor): LiveCluster {
  const { reach, through } = cluster;
  if (through === null) return cluster;
  const ports = new Map(
    cluster.hosts.listed.map((address) => [reach.dial(address), reach.clientPort(address)]),
  );
  const signalFor = (address: string): AbortSignal =>
    monitor.signalFor(reach.dial(address), reach.clientPort(address));
  const skipping = through((transport) => skippingTransport(transport, monitor, (host) => ports.get(host)));
  const { services } = skipping;
  return {
    ...skipping,
    hosts: cluster.hosts,
    reach,
    platformFor: (...given) => {
      const platform = skipping.platformFor(...given);
      return {
        ...platform,
        observeService: async (address) => {
          const service = await platform.observeService(address, signalFor(address));
          const reason = service.port === 'silent' ? monitor.reasonOf(reach.dial(address)) : null;
          return reason === null ? service : { ...service, evidence: reason };
        },
      };
    },
    services: services && {
      ...services,
      status: (members, signal) => services.status(members, signal, signalFor),
    },
  };
}
