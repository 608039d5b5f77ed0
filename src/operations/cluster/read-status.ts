// Reads the status of a cluster: its servers, its lock, and the other services of its platform.

import type { ReachabilityMonitor } from '../../clients/reachability-monitor.js';
import type { ServiceStatus } from '../../engine/contract/service-status.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { parseAddress } from '../../model/address.js';
import { type Address, addressesIn, addressOf, type Member } from '../../model/ensemble.js';
import { type ClusterStatus, clusterStatus } from '../../output/status/status.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { LiveCluster } from '../../platforms/live-cluster.js';
import { skippingCluster } from '../../platforms/skip-unreachable.js';
import { zookeeperLock } from '../../platforms/zookeeper/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { refuseIfAborted } from '../problem.js';
import { deadline, withTransport } from './cluster.js';
import { type LocalRuns, noLocalRuns } from './local-runs.js';
import { conflictRecheckMs, observeCluster } from './observe-cluster.js';
import { type Survey, surveyCluster, type SurveyPorts } from './survey-cluster.js';

/** What `status` has besides the cluster. With `monitor`, it does not wait for unreachable hosts. */
interface StatusSources {
  readonly stop?: AbortSignal;
  readonly monitor?: ReachabilityMonitor;
  readonly runs?: LocalRuns;
}

/** Observes the present members, and observes them again if they contradict each other. */
export async function readStatus(filed: LiveCluster, sources: StatusSources = {}): Promise<ClusterStatus> {
  const { stop, runs = noLocalRuns } = sources;
  const { readServices, ...live } = livePorts(filed, sources);
  const { name, ensemble, hosts } = filed;
  const survey = (): Promise<Survey> =>
    surveyCluster({ ...live, ...runs }, { ensemble, hosts: hosts.listed });
  // The members are usually those of the file, so the question for their services need not wait.
  const [first, filedServices] = await Promise.all([survey(), readServices(addressesIn(ensemble))]);
  refuseIfAborted(stop);
  let status = statusOf(name, ensemble, first);
  if (status.conflicts.length > 0) {
    await pause(conflictRecheckMs, deadline(30_000, stop));
    status = statusOf(name, ensemble, await survey());
  }
  const voters = status.members.flatMap(({ id, observer, address }) =>
    id === null || observer === true ? [] : [address],
  );
  const areFiled = voters.every((address) => hosts.listed.includes(address));
  const services = areFiled ? filedServices : await readServices(voters);
  refuseIfAborted(stop);
  if (services === null) return status;
  const shown = services.members.filter(({ address }) =>
    status.members.some((row) => row.address === address),
  );
  return { ...status, services: { ...services, members: shown } };
}

/** The status of ZooKeeper after a survey. `filed`: the members in the cluster file. */
export function statusOf(
  name: string,
  filed: LiveCluster['ensemble'],
  { snapshot, lock, change }: Survey,
): ClusterStatus {
  const run = lock.kind === 'held' ? lock.by.run : null;
  const refusal = lock.kind === 'unknown' && lock.isRefused ? { lockRefusal: lock.reason } : {};
  return { ...clusterStatus(name, filed, snapshot, run, null, change), ...refusal };
}

/** Whether clients can write, and the members agree. */
export function isHealthy({ writes, conflicts }: ClusterStatus): boolean {
  return writes === 'yes' && conflicts.length === 0;
}

interface LivePorts extends Omit<SurveyPorts, keyof LocalRuns> {
  /** Null on a platform without other services. */
  readonly readServices: (members: readonly Address[]) => Promise<ServiceStatus | null>;
}

function livePorts(filed: LiveCluster, { stop, monitor }: StatusSources): LivePorts {
  let cluster = filed;
  const over = (listed: readonly Address[]): LiveCluster => {
    const part = { ...cluster, hosts: { ...cluster.hosts, listed } };
    return monitor === undefined ? part : skippingCluster(part, monitor);
  };
  return {
    admit: async (members) => {
      const hosts = members
        .filter((member) => isReachable(filed, member))
        .map(({ id, address }) => ({ address, replaces: addressOf(filed.ensemble, id) ?? null }));
      if (hosts.length > 0)
        cluster = await withTransport(cluster, (transport) => cluster.withHosts(hosts, transport));
      return hosts.map(({ address }) => address);
    },
    observe: (addresses): Promise<ClusterSnapshot> => observeCluster(over(addresses), stop),
    readLock: (members) => zookeeperLock(cluster.reach, members).holder(deadline(3000, stop)),
    readServices: async (members) => {
      const part = over(members);
      const { serviceStatus } = part;
      if (serviceStatus === null) return null;
      return withTransport(part, (transport) =>
        serviceStatus(transport, deadline(30_000, stop), undefined, members),
      );
    },
  };
}

/** A server list is external input. Many members have a wildcard as their own address. */
function isReachable({ hosts, platform }: LiveCluster, { address }: Member): boolean {
  if (hosts.others !== 'allowed' || address === '0.0.0.0' || address === '::') return false;
  return parseAddress(address, traitsOf(platform).addressKind, 'a server list').ok;
}
