// The pods of a StatefulSet as a `ClusterSpec`, so that the shared scripts and checks read their servers.

import type { ClientReach } from '../../../clients/zookeeper/access.js';
import type { Ports } from '../../../cluster-file/server-keys.js';
import type { Resize } from '../../../model/change/replicas.js';
import { type Address, type Ensemble, ensembleOf } from '../../../model/ensemble.js';
import type { KeptPods } from '../../../planner/work/rolling.js';
import type { Transport } from '../../../remote/transport.js';
import { clientReachOf } from '../../../servers/host/access/client-access.js';
import { findServer } from '../../../servers/member/discover/discovery-scripts.js';
import type { ClusterSpec } from '../../../servers/host/cluster-spec.js';
import { execTransport } from '../api/exec-transport.js';
import { podConnector } from '../api/port-forward.js';
import { ordinalOf, podInName, type RecentView, recentViews } from '../api/read-set.js';
import type { SetCluster } from '../cluster-file.js';
import { kubernetesTraits } from '../traits.js';

/** A StatefulSet, and all ways to reach its pods. */
export interface SetHosts extends SetCluster {
  readonly cluster: ClusterSpec;
  readonly transport: Transport;
  readonly reach: ClientReach;
  readonly view: RecentView;
  /** Set for a run that changes the size. */
  readonly resize?: Resize;
  /** Set for a run that restarts containers. */
  readonly kept?: KeptPods;
}

export function setHosts(described: SetCluster): SetHosts {
  const { kubernetes: place, found } = described;
  const cluster = clusterSpecOfSet(described);
  const connector = podConnector(place, found.container);
  return {
    ...described,
    cluster,
    transport: execTransport(place, found.container),
    reach: clientReachOf(cluster, () => connector),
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

/** Whether the plan restarts only the container of this pod. */
export function isPlannedToStay({ kept }: SetHosts, pod: Address): boolean {
  return kept !== undefined && (kept.kind === 'all' || !kept.except.includes(pod));
}

/** Why `found.servers` is null, for a pod whose container runs. */
export function whyServersUnread({ found }: SetCluster): string {
  return found.unread ?? 'its server has only just started';
}

export function votingPods({ found }: SetCluster): Ensemble {
  return ensembleOf(found.pods.flatMap(({ id, address, isVoter }) => (isVoter ? [{ id, address }] : [])));
}

const usualPorts: Ports = { clientPort: 2181, quorumPort: 2888, electionPort: 3888 };

/** If no server was read, the spec has no paths, so no script runs in a pod. */
export function clusterSpecOfSet(described: SetCluster): ClusterSpec {
  const {
    name,
    found: { servers, pods, unread = 'no running server was found in the pods' },
    zookeeper,
    security,
  } = described;
  const { clientPort, quorumPort, electionPort } = servers ?? usualPorts;
  const version = servers?.version || kubernetesTraits.zookeeper;
  return {
    name,
    zookeeper: {
      ...zookeeper,
      version,
      clientPort,
      quorumPort,
      electionPort,
      settings: servers?.settings ?? {},
    },
    security,
    ensemble: votingPods(described),
    // Our tunnels and the probes of the chart. The proxy of a service mesh connects from another address.
    ownClients: ['127.0.0.1', '::1'],
    // A certificate has the full name of its pod.
    hosts: pods.map(({ address, names }) => ({
      address,
      standIn: names.find((one) => one.startsWith(`${address}.`)),
      aliases: [address, ...names],
    })),
    ...(servers === null && { unread }),
    // Kubernetes starts each pod again.
    ...(servers && {
      paths: servers,
      commands: { running: findServer(servers.configuration), enabled: 'exit 0' },
    }),
  };
}
