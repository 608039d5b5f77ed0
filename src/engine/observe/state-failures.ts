// The failures for observations that match no state of a stage.

import { emptyQuorumDanger } from '../../model/empty-servers.js';
import { type Address, describeEnsemble, type Ensemble } from '../../model/ensemble.js';
import { serverReports } from '../../model/server-report.js';
import type { Stage } from '../../planner/plan.js';
import type { Failure } from '../contract/failure.js';
import type { StoppedHost, HostObservation } from '../contract/observation.js';
import type { ClusterSnapshot } from './cluster-snapshot.js';
import { otherUse } from './other-ensemble.js';

/** A host of the stage does not report the state of its server. */
export function hostUnknown(address: Address, reason: string): Failure {
  return {
    code: 'host-unknown',
    responsible: 'cluster',
    message: `${address} can't be observed: ${reason}`,
    seen: [`${address}: ${reason}`],
    expected: 'every host of the stage reports its server',
    next: [`correct the connection to ${address}, or the command that has failed there`],
  };
}

/** The failure for a new member that is in use outside the ensemble `ours`, or null if nothing shows that. */
export function inOtherEnsemble(address: Address, ours: Ensemble, snapshot: ClusterSnapshot): Failure | null {
  const found = snapshot.hosts.get(address);
  const host = found?.kind === 'observed' ? found : undefined;
  const use = otherUse(ours, host, snapshot.services.get(address));
  if (use === null) return null;
  return {
    code: 'leftover-data',
    responsible: 'operator',
    message: `${address} ${use.seen}`,
    servers: serverReports(snapshot.services),
    seen: host === undefined ? [] : remarksOf(host),
    expected: 'a new member that belongs to no ensemble',
    next: [use.remedy],
  };
}

/** A new member runs a server that the run has not started. `ours` is the ensemble before the stage. */
export function unexpectedServer(host: HostObservation, ours: Ensemble, snapshot: ClusterSnapshot): Failure {
  return (
    inOtherEnsemble(host.address, ours, snapshot) ?? {
      code: 'leftover-data',
      responsible: 'operator',
      message: `the new member ${host.address} runs a ZooKeeper that this run did not install`,
      seen: [
        `${host.address}: process ${host.process ?? 'unknown'}, stamp ${host.stamp ?? 'none'}`,
        ...remarksOf(host),
      ],
      expected: 'no ZooKeeper on a new member before its install',
      next: [
        `check the name. Only if no ensemble and no client uses the server on ${host.address}: stop it. \`succession explain leftover-data\` says how to set its data aside`,
      ],
    }
  );
}

/** A member is stopped, and no step of the run has stopped it. */
export function memberDown(host: HostObservation, snapshot: ClusterSnapshot): Failure {
  return {
    code: 'member-down',
    responsible: 'cluster',
    message: `${host.address} is down, but this run did not stop it`,
    servers: serverReports(snapshot.services),
    seen: [`${host.address}: no process`, ...remarksOf(host)],
    expected: 'every member that no step works on runs',
    next: host.hasData
      ? [`read its log on ${host.address}, correct the cause, and start it`]
      : [
          `do not start ${host.address} by hand, because it has no data: ${emptyQuorumDanger}`,
          'if its disk is not mounted, mount it and start the server. Otherwise it needs a rebuild: a new copy of the data from the other members',
        ],
  };
}

/** Like {@link memberDown}, where the platform knows why the server is stopped. */
export function memberStopped({ address, reason }: StoppedHost, snapshot: ClusterSnapshot): Failure {
  return {
    code: 'member-down',
    responsible: 'cluster',
    message: `${address} is down, but this run did not stop it`,
    servers: serverReports(snapshot.services),
    seen: [`${address}: ${reason}`],
    expected: 'every member that no step works on runs',
    next: [`correct the cause, and wait until ${address} serves`],
  };
}

/** The files of a server are neither those before its step nor those after it. `what` says how. */
export function unexpectedConfiguration(host: HostObservation, what: string, stage?: Stage): Failure {
  return {
    code: 'unexpected-configuration',
    responsible: 'operator',
    message: `the configuration of ${host.address} belongs to no state of this stage: ${what}`,
    seen: [
      `${host.address}: myid ${host.serverId ?? 'missing'}, list ${host.ensemble ? describeEnsemble(host.ensemble) : 'missing'}`,
      ...remarksOf(host),
    ],
    expected: stage
      ? `${describeEnsemble(stage.from)} before its step, ${describeEnsemble(stage.ensemble)} after it`
      : 'a server that runs with the list in its file',
    next: [`find out what changed the configuration of ${host.address}, and restore the expected list`],
  };
}

/** `id`: that of its line in the server list. Null: it has none. */
export function wrongId(host: HostObservation, id: number | null, stage: Stage): Failure {
  const failure = unexpectedConfiguration(
    host,
    `its myid is ${host.serverId ?? 'missing or no number'}`,
    stage,
  );
  return id === null
    ? failure
    : { ...failure, next: [`write ${id} into myid in the dataDir of ${host.address}`] };
}

/** Two servers report at the same moment that they lead. */
export function twoLeaders(
  leaders: readonly Address[],
  snapshot: Pick<ClusterSnapshot, 'services'>,
): Failure {
  return {
    code: 'two-leaders',
    responsible: 'cluster',
    message: `two servers lead at once: ${leaders.join(' and ')}`,
    servers: serverReports(snapshot.services),
    seen: [],
    expected: 'exactly one leader over the old and the new addresses',
    next: [
      'restart and update nothing',
      'stop the servers outside the majority of the last safe ensemble, and keep their disks',
      ...leaders
        .filter((address) => snapshot.services.get(address)?.mode === 'standalone')
        .map(
          (address) =>
            `${address} is standalone: if it has the data that you need, keep it running, and stop the others instead`,
        ),
    ],
  };
}

/** The remarks of a host, as lines of a failure. */
export function remarksOf({ address, remarks }: HostObservation): readonly string[] {
  return (remarks ?? []).map((remark) => `${address}: ${remark}`);
}
