import type { Address } from '../../model/ensemble.js';
import type { ClientReach } from '../../clients/zookeeper/access.js';
import { observeService, type Refusals } from '../../clients/zookeeper/observe-service.js';
import { roundTrip } from '../../clients/write-probe/round-trip.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { Transport } from '../../remote/transport.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { Platform } from '../../engine/contract/platform.js';
import type { Cluster } from './cluster-file/cluster-file.js';
import { examineEnsemble } from './examine/examine-ensemble.js';
import { clientReach } from './observe/host-view.js';
import { observeHost } from './observe/observe-host.js';
import { observeSeed } from './observe/observe-seed.js';
import { watchStart } from './observe/server-ended.js';
import { removeSecondServer } from './actions/seed-beside.js';
import { perform } from './actions/perform.js';
import { newMembersReached } from './observe/new-members-reached.js';
import type { Action } from '../../engine/contract/action.js';
import { namesFor } from './server-list/server-names.js';
import { watchCaches } from './move/watch-caches.js';
import { diskSiteOf } from './observe/disk-site.js';
import { guardDisk } from '../../servers/keep/guard-disk.js';
import { awaitIdle } from './actions/run-script.js';

/** The engine's port for a plain ensemble. `observers`: the server lists of new members contain them. */
export function zookeeperPlatform(
  cluster: Cluster,
  transport: Transport,
  observers: readonly KnownObserver[] = [],
  reach: ClientReach = clientReach(cluster),
): Platform {
  const usualSettings: ReadonlyMap<string, string> = new Map(
    Object.entries(cluster.zookeeper.settings).map(([key, value]) => [key, `${value}`]),
  );
  /** By the file of each server. */
  const settings = new Map<Address, Promise<ReadonlyMap<string, string>>>();
  const refused = new Map<Address, Refusals>();
  const reached = new Map<Address, string>();
  const serverRuns = watchStart();
  const caches = watchCaches();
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
    return { ...(await observeService(reach.dial(address), reach.clientPort(address), options)), address };
  };
  const platform: Platform = {
    observeService: (address, signal) => observe(address, signal),
    observeHost: async (address, signal, questions) => {
      const reading = observeHost({ cluster, transport, signal }, address, questions);
      const found = reading.then((answer) =>
        answer.kind === 'observed' && answer.files !== null ? answer.settings : usualSettings,
      );
      // A snapshot asks the servers at the same time: they wait for the first reading.
      if (!settings.has(address)) settings.set(address, found);
      const host = await reading;
      if (host.kind === 'unknown') return host;
      const { files, settings: _, ...observation } = host;
      if (files !== null) settings.set(address, found);
      return observation;
    },
    perform: async (action: Action, context) => {
      const hosts = { cluster, transport, signal: context.signal };
      const site = diskSiteOf(hosts, (address) =>
        observe(address, hosts.signal, () => platform.observeHost(address, hosts.signal)),
      );
      const outcome = await guardDisk(
        { ...site, awaitIdle: (address) => awaitIdle(hosts, address) },
        action,
        context.disks,
        (freed) => perform(hosts, action, observers, context, freed),
      );
      caches.notice(action);
      return outcome;
    },
    examine: (request, signal) =>
      examineEnsemble({ cluster, transport, signal }, request, observers, (address) =>
        observe(address, signal, () => platform.observeHost(address, signal)),
      ),
    furtherConditions: async (moment, signal) => {
      const hosts = { cluster, transport, signal };
      return [
        ...(await newMembersReached(hosts, moment, reached)),
        ...(await serverRuns(hosts, moment)),
        ...caches.conditions(moment),
      ];
    },
    seeds: {
      observe: (address, source, signal) => observeSeed({ cluster, transport, signal }, address, source),
      removeBeside: (address, signal) => removeSecondServer({ cluster, transport, signal }, address),
    },
    dependent: null,
    roundTrip: (addresses, signal) => roundTrip(addresses, reach, signal),
  };
  return platform;
}
