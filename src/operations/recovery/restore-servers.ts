// How the tasks of a restore reach the servers.

import { addressesIn, type Ensemble } from '../../model/ensemble.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import type { RestoreServers } from '../../servers/restore/restore-tasks.js';

export function restoreServersOf(cluster: LiveCluster, ensemble: Ensemble): RestoreServers {
  return {
    reach: cluster.reach,
    members: addressesIn(ensemble),
    hosts: cluster.serversFor({ kind: 'best-disk' }),
  };
}
