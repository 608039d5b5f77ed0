// Checks that the live cluster is the one that the plan was made for, before the run begins.

import {
  type Address,
  addressesIn,
  describeEnsemble,
  type Ensemble,
  idOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import { familyOf, hasRollingChangeBug } from '../../model/family.js';
import type { HostObservation } from '../contract/observation.js';
import type { Plan } from '../../planner/plan.js';
import { changesRunningList } from '../../planner/verify/check-plan.js';
import { rulesOf, startedBy } from '../../planner/stage-state.js';
import type { Failure } from '../contract/failure.js';
import { notReady, readinessOf } from '../contract/host-problem.js';
import type { Platform } from '../contract/platform.js';
import { serverReports } from '../../model/server-report.js';
import { readState } from './reconfigure-state.js';
import { reconfigurableHost, takeSnapshot, type ClusterSnapshot } from './cluster-snapshot.js';
import { unplannedVersion } from './check-versions.js';
import { inOtherEnsemble, remarksOf } from './state-failures.js';

/** `stopped`: only new members are not ready, so the run can begin after their correction. `refused`: the cluster is not as planned. */
export interface PreflightEnd {
  readonly kind: 'stopped' | 'refused';
  readonly failure: Failure;
}

/** The first difference from the plan, or null. `areReady`: the hosts have just been checked. Read-only. */
export async function preflight(
  platform: Platform,
  plan: Plan,
  signal: AbortSignal,
  areReady = false,
): Promise<PreflightEnd | null> {
  const found = areReady ? [] : ((await platform.checkHosts?.(plan, signal)) ?? []);
  const readiness = readinessOf(found);
  if (readiness.kind !== 'ready') {
    const kind = readiness.kind === 'new-members-not-ready' ? 'stopped' : 'refused';
    return { kind, failure: notReady(readiness.faults, 'hosts that are ready for every step of the plan') };
  }
  const addresses = [
    ...addressesIn(plan.from, ...plan.stages.map((stage) => stage.ensemble)),
    ...newObservers(plan),
  ];
  // A new machine can have the address of one that is gone. It is observed like any other.
  const gone = plan.gone.filter((address) => !plan.stages.some((stage) => stage.fresh.includes(address)));
  const failure = checkSnapshot(plan, await takeSnapshot(platform, addresses, signal, gone));
  return failure && { kind: 'refused', failure };
}

/** Observers that were neither members nor observers, and never become members. */
function newObservers({ from, stages, observers }: Plan): readonly Address[] {
  const known = [from, observers?.from ?? [], ...stages.map((stage) => stage.ensemble)];
  return addressesIn(observers?.to ?? []).filter((address) =>
    known.every((servers) => idOf(servers, address) === undefined),
  );
}

/** The pure part of {@link preflight}. */
export function checkSnapshot(plan: Plan, snapshot: ClusterSnapshot): Failure | null {
  const [stage] = plan.stages;
  const family = familyOf(plan.zookeeper);
  if (stage === undefined || family === undefined) return null;
  const added = [...plan.stages.flatMap((one) => one.fresh), ...newObservers(plan)].filter((address) =>
    [plan.from, plan.observers?.from ?? []].every((servers) => idOf(servers, address) === undefined),
  );
  // This comes first: the version and the settings of such a host would be taken for those of the members.
  const [inUse] = added.flatMap((address) => inOtherEnsemble(address, plan.from, snapshot) ?? []);
  if (inUse !== undefined) return inUse;
  const versions = [...snapshot.services.values()].flatMap((service) =>
    service.version === null ? [] : [service.version],
  );
  const unplanned = unplannedVersion(stage, snapshot.services);
  if (unplanned !== null) return unplanned;
  const foreign = stage.upgrade ? undefined : versions.find((version) => familyOf(version) !== family);
  if (foreign !== undefined) {
    return notAsPlanned(
      `the servers run ZooKeeper ${foreign}. The plan is for ${plan.zookeeper}, which has other joining rules`,
      snapshot,
      `ZooKeeper ${plan.zookeeper}`,
      [`make the plan again with --zookeeper ${foreign}`],
    );
  }
  const faulty = changesRunningList(plan) ? versions.find(hasRollingChangeBug) : undefined;
  if (faulty !== undefined) {
    return notAsPlanned(
      `the servers run ZooKeeper ${faulty}, which can elect a leader that can't commit (ZOOKEEPER-3829)`,
      snapshot,
      'ZooKeeper 3.5.9, 3.6.2 or later',
      ['update ZooKeeper on every member to a later patch version, then make the plan again'],
    );
  }
  const back = plan.gone.find((address) => snapshot.services.get(address)?.port === 'open');
  if (back !== undefined) {
    return notAsPlanned(
      `by the plan the machine of ${back} is gone, but it answers`,
      snapshot,
      'no connection to a member that is gone',
      ['make the plan again without --gone: the run then stops and fences this member'],
    );
  }
  const dynamic = reconfigurableHost(snapshot);
  const rolling = plan.stages.some(
    (one) => one.method === 'restart' && !sameEnsemble(one.from, one.ensemble),
  );
  if (rolling && dynamic !== null) {
    return notAsPlanned(
      `the servers run with reconfigEnabled=true (seen on ${dynamic}). They exchange their server list, so restarts can't change it one by one`,
      snapshot,
      'servers with reconfigEnabled=false for a plan by restarts',
      ['make the plan again with --reconfig'],
    );
  }
  const unsure = listUnknown(plan.from, snapshot);
  if (unsure !== null) return unsure;
  // They run until the stage begins.
  const openHosts = (stage.observers?.from ?? []).map((observer) => observer.address);
  const planned = { rules: rulesOf(plan, stage), gone: plan.gone, down: startedBy(plan) };
  const reading = readState(
    { stage, family, stamp: '', openHosts, reseeds: [], loaded: [], begun: false, ...planned },
    snapshot,
  );
  if (reading.kind === 'refused') return reading.failure;
  const changes = describeEnsemble(stage.from) !== describeEnsemble(stage.ensemble);
  const moved = reading.stageState.servers.find(
    (server) => changes && server.holds === 'to' && idOf(plan.from, server.address) !== undefined,
  );
  if (moved) {
    return notAsPlanned(
      `${moved.address} already has the server list of stage 1`,
      snapshot,
      `${describeEnsemble(plan.from)} on every member`,
      [
        'resume the run that began this change (`succession runs`), or make a new plan from the present ensemble',
      ],
    );
  }
  for (const address of added) {
    const failure = newMemberIsClean(address, snapshot);
    if (failure) return failure;
  }
  return null;
}

/** A container can write its files when it starts, before the server replaces the script in the same process. */
const startSeconds = 60;

/**
 * A member that serves with a server list that can't be known: it does not report it, and its file is newer. Null: none. If all members
 * serve, and none has started since the first change of a file, no change of the ensemble has begun: a setting or a comment changed.
 */
export function listUnknown(members: Ensemble, snapshot: ClusterSnapshot): Failure | null {
  const agesOf = ({ address }: Ensemble[number]): HostObservation['ages'] => {
    const host = snapshot.hosts.get(address);
    const serves = snapshot.services.get(address)?.mode != null;
    return host?.kind === 'observed' && serves ? host.ages : undefined;
  };
  const edited = members.flatMap((member) => {
    const ages = agesOf(member);
    const isEdited = ages !== undefined && ages.processSeconds > ages.listSeconds + startSeconds;
    return isEdited && !snapshot.services.get(member.address)?.ensemble ? [{ ...member, ...ages }] : [];
  });
  const [unsure] = edited;
  if (unsure === undefined) return null;
  const firstChange = Math.max(...edited.map(({ listSeconds }) => listSeconds));
  if (members.every((member) => (agesOf(member)?.processSeconds ?? 0) > firstChange)) return null;
  return notAsPlanned(
    `it is unknown which server list ${unsure.address} runs with: its file changed after its start, and it does not report the list`,
    snapshot,
    'members that run with the server list in their files',
    [`restart the server on ${unsure.address}, so that it reads its file`],
  );
}

function newMemberIsClean(address: Address, snapshot: ClusterSnapshot): Failure | null {
  const host = snapshot.hosts.get(address);
  if (host === undefined || host.kind === 'unknown') {
    return notAsPlanned(
      `the new member ${address} can't be observed: ${host?.reason ?? 'no answer'}`,
      snapshot,
      'every new member can be reached',
      [`correct the connection to ${address}`],
    );
  }
  if (!host.running && !host.hasData) return null;
  const what = host.running ? 'already runs ZooKeeper' : 'has data of an earlier server';
  return {
    ...notAsPlanned(
      `the new member ${address} ${what}`,
      snapshot,
      'an empty data directory on every new member',
      [
        `check the name. Only if no ensemble and no client needs them: remove the data and the earlier installation on ${address}`,
      ],
    ),
    code: 'leftover-data',
    seen: remarksOf(host),
  };
}

function notAsPlanned(
  message: string,
  snapshot: ClusterSnapshot,
  expected: string,
  next: readonly string[],
): Failure {
  return {
    code: 'not-as-planned',
    responsible: 'operator',
    message,
    servers: serverReports(snapshot.services),
    seen: [],
    expected,
    next,
  };
}
