// Reads the status of a cluster: its servers, its lock, and the other services of its platform.

import type { ReachabilityMonitor } from '../../clients/reachability-monitor.js';
import type { ServiceStatus } from '../../engine/contract/service-status.js';
import {
  type ClusterSnapshot,
  observeServices,
  type Services,
} from '../../engine/observe/cluster-snapshot.js';
import { conflictRecheckMs } from '../../engine/observe/ensemble-conflicts.js';
import { type Address, addressesIn, addressOf } from '../../model/ensemble.js';
import { withFittingRemedies } from '../../output/status/fit-remedies.js';
import { clusterStatus, withChecks, withServices } from '../../output/status/status.js';
import type { ClusterStatus } from '../../output/status/status-schema.js';
import { judgeStatus } from '../../output/status/verdict.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { skippingCluster } from '../../platforms/contract/skip-unreachable.js';
import { zookeeperLock } from '../../servers/actions/znodes/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { refuseIfAborted } from '../problem.js';
import { deadline, deepCheckLimitMs } from './cluster.js';
import { type LocalRuns, noLocalRuns } from './local-runs.js';
import { isReachable, observeCluster } from './observe-cluster.js';
import { type Survey, surveyCluster, type SurveyPorts } from './survey-cluster.js';
import { withLoadAlarms } from './watch-load.js';
import type { MemberChecks } from '../../engine/contract/member-checks.js';

/** What `status` has besides the cluster. With `monitor`, it does not wait for unreachable hosts. */
interface StatusSources {
  readonly stop?: AbortSignal;
  readonly monitor?: ReachabilityMonitor;
  readonly runs?: LocalRuns;
  /** Default: `quick`. */
  readonly depth?: 'quick' | 'every-disk';
  /** The cluster file as the operator has named it, for the commands in the remedies. */
  readonly clusterFile?: string | undefined;
  readonly say?: (text: string) => void;
}

/** Observes the present members, and observes them again if they contradict each other. */
export async function readStatus(filed: LiveCluster, sources: StatusSources = {}): Promise<ClusterStatus> {
  const { stop, runs = noLocalRuns } = sources;
  const { readServices, readChecks, askPorts, ...live } = livePorts(filed, sources);
  const { name, ensemble, hosts } = filed;
  const survey = (): Promise<Survey> =>
    surveyCluster({ ...live, ...runs }, { ensemble, hosts: hosts.listed });
  // The members are usually those of the file, so the questions for their services and their checks need not wait.
  const [first, filedServices, filedChecks] = await Promise.all([
    survey(),
    readServices(addressesIn(ensemble)),
    readChecks(addressesIn(ensemble)),
  ]);
  refuseIfAborted(stop);
  let status = statusOf(name, ensemble, first);
  if (status.conflicts.length > 0) {
    await pause(conflictRecheckMs, deadline(30_000, stop));
    status = statusOf(name, ensemble, await survey());
  }
  status = await withLoadAlarms(status, askPorts, stop);
  const lostLock = first.lock.kind === 'free' && status.run === null ? await runs.expectedHolder() : null;
  if (lostLock !== null) status = { ...status, lostLock };
  const voters = status.members.flatMap(({ id, observer, address }) =>
    id === null || observer === true ? [] : [address],
  );
  const areFiled = voters.toSorted().join() === addressesIn(ensemble).toSorted().join();
  const services = areFiled ? filedServices : await readServices(voters);
  const servers = status.members.flatMap(({ id, address }) =>
    id === null || status.change?.joining.includes(address) === true ? [] : [address],
  );
  const areChecked = servers.toSorted().join() === addressesIn(ensemble).toSorted().join();
  const checks = areChecked ? filedChecks : await readChecks(servers);
  refuseIfAborted(stop);
  status = { ...withChecks(status, withFittingRemedies(status, checks)), platform: filed.platform };
  return withVerdict(services === null ? status : withServices(status, services));
}

export function withVerdict(status: ClusterStatus): ClusterStatus {
  const { schema, cluster, ...rest } = status;
  return { schema, cluster, verdict: judgeStatus(status).verdict, ...rest };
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

interface LivePorts extends Omit<SurveyPorts, keyof LocalRuns> {
  /** Null on a platform without other services. */
  readonly readServices: (members: readonly Address[]) => Promise<ServiceStatus | null>;
  readonly readChecks: (members: readonly Address[]) => Promise<MemberChecks>;
  readonly askPorts: (members: readonly Address[], signal: AbortSignal) => Promise<Services>;
}

function livePorts(
  filed: LiveCluster,
  { stop, monitor, depth = 'quick', say, clusterFile }: StatusSources,
): LivePorts {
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
      if (hosts.length > 0) cluster = await cluster.withHosts(hosts);
      return hosts.map(({ address }) => address);
    },
    observe: (addresses): Promise<ClusterSnapshot> => observeCluster(over(addresses), stop),
    askPorts: (members, signal) => observeServices(over(members).platformFor([]), members, signal),
    readLock: (members) => zookeeperLock(cluster.reach, members).holder(deadline(3000, stop)),
    readChecks: async (members) => {
      const signal = deadline(depth === 'quick' ? 30_000 : deepCheckLimitMs, stop);
      return (await over(members).platformFor([]).examine({ depth, members, say, clusterFile }, signal))
        .checks;
    },
    readServices: async (members) => over(members).services?.status(members, deadline(30_000, stop)) ?? null,
  };
}
