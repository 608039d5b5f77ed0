// The pods of a StatefulSet as hosts of a plain ensemble, so that the same scripts and checks read their servers.

import type { ClientReach } from '../../../clients/zookeeper/access.js';
import { type Address, type Ensemble, ensembleOf } from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import type { Cluster } from '../../zookeeper/cluster-file/cluster-file.js';
import { findServer } from '../../zookeeper/managers/commands.js';
import { refusingCommands } from '../../zookeeper/managers/registry.js';
import { clientReach } from '../../zookeeper/observe/host-view.js';
import { execTransport } from '../api/exec-transport.js';
import { podConnector } from '../api/port-forward.js';
import { ordinalOf, podInName, type RecentView, recentViews } from '../api/read-set.js';
import type { PodServers, SetCluster } from '../cluster-file.js';
import type { Resize } from '../examine/resize-obstacles.js';
import { kubernetesTraits } from '../traits.js';

/** A StatefulSet, and all ways to reach its pods. */
export interface SetHosts extends SetCluster {
  readonly cluster: Cluster;
  readonly transport: Transport;
  readonly reach: ClientReach;
  readonly view: RecentView;
  /** Set for a run that changes the size. */
  readonly resize?: Resize;
}

export function setHosts(described: SetCluster): SetHosts {
  const { kubernetes: place, found } = described;
  const cluster = asPlainCluster(described);
  return {
    ...described,
    cluster,
    transport: execTransport(place, found.container),
    reach: clientReach(cluster, podConnector(place)),
    view: recentViews(place, found.uid),
  };
}

/** The same StatefulSet with pods that it does not have yet. They get their names and ids as the first pod has. */
export function withFurtherPods(described: SetCluster, addresses: readonly Address[]): SetCluster {
  const { kubernetes, found } = described;
  const [first] = found.pods;
  if (first === undefined) return described;
  const further = [...new Set(addresses)]
    .filter((address) => podInName(kubernetes.statefulSet, address) === address)
    .filter((address) => found.pods.every((pod) => pod.address !== address))
    .map((address) => ({
      address,
      id: Math.max(0, first.id + ordinalOf(address) - ordinalOf(first.address)),
      isVoter: false,
      names: first.names.flatMap((name) =>
        podInName(kubernetes.statefulSet, name) === first.address
          ? [address + name.slice(first.address.length)]
          : [],
      ),
    }));
  return { ...described, found: { ...found, pods: [...found.pods, ...further] } };
}

export function votingPods({ found }: SetCluster): Ensemble {
  return ensembleOf(found.pods.flatMap(({ id, address, isVoter }) => (isVoter ? [{ id, address }] : [])));
}

/** If no server was read, only the ports are used, and they are the usual ones. */
const unreadServers: PodServers = {
  version: '',
  clientPort: 2181,
  quorumPort: 2888,
  electionPort: 3888,
  configuration: '/unknown',
  dataDirectory: '/unknown',
  dataLogDirectory: '/unknown',
  workingDirectory: '/',
  settings: {},
  cacheSeconds: 0,
};

export function asPlainCluster(described: SetCluster): Cluster {
  const { schema, name, found, zookeeper, security } = described;
  const servers = found.servers ?? unreadServers;
  const { configuration, dataDirectory, dataLogDirectory, workingDirectory } = servers;
  const { clientPort, quorumPort, electionPort, settings } = servers;
  const version = servers.version || kubernetesTraits.zookeeper;
  const unknown = { reason: 'Kubernetes starts it', remedy: 'act on its pod' };
  return {
    schema,
    name,
    platform: 'zookeeper',
    idPolicy: 'explicit',
    // Unused: `SetHosts` has the transport.
    transport: 'local',
    zookeeper: { ...zookeeper, version, clientPort, quorumPort, electionPort, settings },
    security,
    ensemble: votingPods(described),
    // A certificate has the full name of its pod.
    hosts: found.pods.map(({ address, names }) => ({
      address,
      standIn: names.find((one) => one.startsWith(`${address}.`)),
      aliases: [address, ...names],
      directory: dataDirectory,
    })),
    paths: { configuration, dataDirectory, dataLogDirectory, workingDirectory },
    commands: refusingCommands(unknown, { running: findServer(configuration), enabled: 'exit 0' }),
  };
}
