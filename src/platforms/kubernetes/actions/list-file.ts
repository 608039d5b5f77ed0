// Where a pod keeps a dynamic server list.

import type { Pod } from '../api/objects.js';
import type { SetView } from '../api/read-set.js';
import type { PodServers, SetCluster } from '../cluster-file.js';
import { hasDynamicList } from '../observe/dynamic-list.js';
import { mountOf } from '../observe/set-obstacles.js';
import { dataMounts } from './second-pod.js';

/** Whether the servers write their list beside their data. A new pod then starts with the list of the former one. */
export function keepsListWithData(cluster: SetCluster, pod: Pod): boolean {
  const { container, servers } = cluster.found;
  const own = pod.spec.containers.find(({ name }) => name === container);
  const mount = mountOf(own, servers?.configuration ?? '');
  return hasDynamicList(cluster) && mount !== undefined && dataMounts(cluster, pod).includes(mount);
}

export function keepListsWithData(cluster: SetCluster, { pods }: SetView): boolean {
  return pods.size > 0 && [...pods.values()].every((pod) => keepsListWithData(cluster, pod));
}

/**
 * The file for a list that no server has written. Its name has no version, so the server takes any list that a leader has. Pravega's
 * start script uses the same name: without that file, it takes the pod for a new one.
 */
export function plainListPath({ dataDirectory }: PodServers): string {
  return `${dataDirectory}/zoo.cfg.dynamic`;
}
