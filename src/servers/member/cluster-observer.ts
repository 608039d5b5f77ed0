// Observes the servers of a cluster, and remembers what the next observation needs: their settings, and the commands that they refuse.

import { roundTrip } from '../../clients/write-probe/round-trip.js';
import type { ClientReach } from '../../clients/zookeeper/access.js';
import { observeService, type Refusals } from '../../clients/zookeeper/observe-service.js';
import type { Platform } from '../../engine/contract/platform.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Transport } from '../../remote/transport.js';
import type { ClusterSpec } from '../host/cluster-spec.js';
import { namesFor } from './zoo-cfg/server-names.js';
import { observeHost } from './observe-host.js';

interface ClusterObserver extends Pick<Platform, 'observeService' | 'observeHost' | 'roundTrip'> {
  /** Like `observeService`, but it reads the host first if it needs the settings of the server. */
  readonly observeWithSettings: Platform['observeService'];
}

export function clusterObserver(
  cluster: ClusterSpec,
  transport: Transport,
  reach: ClientReach,
): ClusterObserver {
  const usualSettings: ReadonlyMap<string, string> = new Map(
    Object.entries(cluster.zookeeper.settings).map(([key, value]) => [key, `${value}`]),
  );
  /** By the file of each server. */
  const settings = new Map<Address, Promise<ReadonlyMap<string, string>>>();
  /** Why the file of each of these servers has not been read yet. */
  const unread = new Map<Address, string>();
  const refused = new Map<Address, Refusals>();
  /** The settings tell where the admin server is. `readSettings` runs if they are needed, and not known yet. */
  const observe = async (
    address: Address,
    signal: AbortSignal,
    readSettings?: () => Promise<unknown>,
  ): Promise<ServiceObservation> => {
    const findSettings = async (): Promise<ReadonlyMap<string, string>> => {
      if (!settings.has(address)) await readSettings?.();
      return settings.get(address) ?? usualSettings;
    };
    const refusals: Refusals = refused.get(address) ?? new Map();
    refused.set(address, refusals);
    const { access } = reach;
    const options = { signal, access, findSettings, refusals, nameServer: namesFor(cluster, address) };
    const service = await observeService(reach.dial(address), reach.clientPort(address), options);
    // Its admin server can be at another port than the usual one.
    const unanswered = service.isMonitored === false ? unread.get(address) : undefined;
    return { ...service, address, ...(unanswered !== undefined && { unanswered }) };
  };
  const observer: ClusterObserver = {
    observeService: (address, signal) => observe(address, signal),
    observeHost: async (address, signal, questions) => {
      const reading = observeHost({ cluster, transport, signal }, address, questions);
      const found = reading.then((answer) =>
        answer.kind === 'observed' && answer.files !== null ? answer.settings : usualSettings,
      );
      // A snapshot asks the servers at the same time: they wait for the first reading.
      const isFirst = !settings.has(address);
      if (isFirst) settings.set(address, found);
      const host = await reading;
      if (isFirst && host.kind === 'unknown') unread.set(address, host.reason);
      if (host.kind === 'unknown') return host;
      unread.delete(address);
      const { files, settings: _, ...observation } = host;
      if (files !== null) settings.set(address, found);
      return observation;
    },
    observeWithSettings: (address, signal) =>
      observe(address, signal, () => observer.observeHost(address, signal)),
    roundTrip: (addresses, signal) => roundTrip(addresses, reach, signal),
  };
  return observer;
}
