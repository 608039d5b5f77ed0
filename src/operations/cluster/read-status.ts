// Reads the status of a cluster: its servers, its lock, and the other services of its platform.

import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { conditionOf } from '../../model/member-condition.js';
import { type ClusterStatus, clusterStatus } from '../../output/status/status.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { refuseIfAborted } from '../problem.js';
import { deadline, withTransport } from './cluster.js';
import { conflictRecheckMs, observeCluster } from './observe-cluster.js';

/** Observes the cluster, and observes it again if members contradict each other. */
export async function readStatus(cluster: LiveCluster, stop?: AbortSignal): Promise<ClusterStatus> {
  const signal = deadline(30_000, stop);
  const { serviceStatus } = cluster;
  const observed = observeCluster(cluster, stop);
  const [first, holder, services] = await Promise.all([
    observed,
    observed.then((snapshot) =>
      zookeeperLock(cluster.reach, sessionHosts(cluster, snapshot)).holder(deadline(3000, stop)),
    ),
    serviceStatus && withTransport(cluster, (transport) => serviceStatus(transport, signal)),
  ]);
  refuseIfAborted(stop);
  const run = holder.kind === 'held' ? holder.by.run : null;
  const refusal = holder.kind === 'unknown' && holder.isRefused ? { lockRefusal: holder.reason } : {};
  const statusOf = (snapshot: ClusterSnapshot): ClusterStatus => ({
    ...clusterStatus(cluster.name, cluster.ensemble, snapshot, run, services),
    ...refusal,
  });
  const status = statusOf(first);
  if (status.conflicts.length === 0) return status;
  await pause(conflictRecheckMs, signal);
  return statusOf(await observeCluster(cluster, stop));
}

/** Whether clients can write, and the members agree. */
export function isHealthy({ writes, conflicts }: ClusterStatus): boolean {
  return writes === 'yes' && conflicts.length === 0;
}

/** The members that can open a session. Each other one would cost the time limit of a connection. */
function sessionHosts({ ensemble }: LiveCluster, { services }: ClusterSnapshot): readonly string[] {
  return ensemble
    .map(({ address }) => address)
    .filter((address) => {
      const condition = conditionOf({ report: services.get(address) });
      // A server that refuses the four-letter words can still serve clients.
      return (
        condition.kind === 'serves' ||
        (condition.kind === 'unreachable' && condition.obstacle === 'unusable-answer')
      );
    });
}
