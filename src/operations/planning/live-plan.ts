// Plans the change that a request names, for a running cluster or for members that the request lists.

import { notReady } from '../../engine/contract/host-problem.js';
import { type ClusterSnapshot, longestSyncMs } from '../../engine/observe/cluster-snapshot.js';
import type { PassedCheck } from '../../engine/observe/preflight.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import { plannedTasksOf } from '../../engine/tasks/planned-tasks.js';
import { podsOptionOf } from '../../model/change.js';
import { compareVersions } from '../../model/change/upgrade.js';
import { type Address, addressesIn, type Ensemble, idOf, noObservers } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import { needsRemedy } from '../../model/releases.js';
import { formatList } from '../../model/wording.js';
import { withDuration } from '../../output/plan/timetable.js';
import { silenceWords } from '../../output/status/silence.js';
import type { MeasuredElections } from '../../planner/durations.js';
import { planWithUnstartable } from '../../planner/unstartable-members.js';
import { withSchema } from '../../planner/formats.js';
import type { Plan } from '../../planner/plan.js';
import type { PlannedTasks } from '../../planner/planned-tasks.js';
import { traitsOf } from '../../planner/platform-traits.js';
import type { PlanRequest } from '../../planner/request.js';
import { dcosVersion } from '../../platforms/dcos/versions.js';
import type { LiveCluster, PlannedHost } from '../../platforms/contract/live-cluster.js';
import { clientNotes, withClientAddresses } from '../cluster/client-notes.js';
import { within } from '../cluster/cluster.js';
import { planStart } from '../cluster/half-done.js';
import { identityOf } from '../cluster/cluster-runs.js';
import { localRuns } from '../cluster/local-runs.js';
import {
  firstSnapshot,
  otherListError,
  type PlanningFacts,
  planningFacts,
} from '../cluster/observe-cluster.js';
import { membersOfAbandonedRun } from '../cluster/survey-cluster.js';
import { halfDoneServers, halfDonePods } from '../../engine/observe/server-lists.js';
import { observerNotes } from '../cluster/observers.js';
import { measuredElections } from '../history/measured-times.js';
import { calculating, type OperationContext } from '../operate.js';
import type { Planned } from '../operator.js';
import { badInput, ProblemError } from '../problem.js';
import { version } from '../version.js';
import { type ChangeRequest, currentEnsemble, namesChange, requestedChange } from './change-request.js';
import { type KnownNames, namesOf, shortNameNotes, unusedPartNotes, withFullNames } from './full-names.js';
import { addresses, oneAddress } from './typed-hosts.js';
import { checkAgrees, namedDcos, assumedDependent } from './dcos-version.js';
import type { Input } from './plan-file.js';
import { observedSecurity } from './observed-security.js';
import { withObservedSize } from './observed-size.js';
import { checkReadiness } from './check-readiness.js';
import { type RestartsNeeded, restartsNeeded } from './restarts-needed.js';
import { isIpAddress } from '../../model/address.js';
import { movesIn, hasPods } from '../../planner/work/stage-work.js';
import { surveyedMoves } from './surveyed-moves.js';
import { withRecentMembers } from '../cluster/recent-members.js';
import { refusalOfChange } from '../../planner/refused-work.js';
import { withReleaseReview } from '../../planner/findings/release-change-findings.js';
import { faultFinding } from '../../planner/findings/request-findings.js';

/** A cluster file and the cluster that it describes. */
export interface NamedCluster {
  /** `--give-up-disk`, as typed. */
  readonly giveUpDisk?: readonly string[] | undefined;
  readonly file: string;
  readonly cluster: LiveCluster;
}

export interface LivePlan {
  readonly planned: Planned;
  /** Of the cluster, right before the plan was made; null: none. */
  readonly snapshot: ClusterSnapshot | null;
  /** Null: the hosts are not ready for the plan, or that is unknown. */
  readonly hostCheck: PassedCheck | null;
}

/**
 * Throws when the request is invalid, or the hosts are not ready for it. `configuration`: a `config.yaml` of
 * DC/OS whose master list must match the members before or after the change.
 */
export async function planLive(
  context: OperationContext,
  typed: ChangeRequest,
  named: NamedCluster | null,
  purpose: 'plan' | 'apply',
  configuration?: Input,
): Promise<LivePlan> {
  const given = named === null ? typed : withFullNames(typed, namesOf(named.cluster));
  if (named !== null) checkAgrees(given, named.cluster.platformVersion, named.file);
  // An edited file tells which change is missing in the request.
  if (named !== null && !namesChange(given)) await comparedList(configuration, named.cluster.ensemble, given);
  const live: PlanningFacts =
    named === null ? { current: currentEnsemble(given) } : await liveFacts(context, given, named);
  const request = withFullNames({ ...given, platform: live.platform ?? given.platform }, observedNames(live));
  const moves = named === null ? {} : await surveyedMoves(named.cluster, request, live, context.signal);
  return planChecked(context, { request, live: { ...live, ...moves }, named, purpose, configuration }, null);
}

async function comparedList(
  configuration: Input | undefined,
  current: Ensemble,
  request: ChangeRequest,
): Promise<readonly Address[] | undefined> {
  if (configuration === undefined) return undefined;
  // The module needs the YAML parser, and `plan` without a cluster starts faster without it.
  return (await import('./matching-master-list.js')).matchingMasterList(configuration, current, request);
}

interface LiveRequest {
  readonly request: ChangeRequest;
  readonly live: PlanningFacts;
  readonly named: NamedCluster | null;
  readonly purpose: 'plan' | 'apply';
  readonly configuration: Input | undefined;
}

/** Plans, and checks the hosts for that plan. If they show that members must restart first, it plans once more with `needed`. */
async function planChecked(
  context: OperationContext,
  liveRequest: LiveRequest,
  needed: RestartsNeeded | null,
): Promise<LivePlan> {
  const { signal } = context;
  const { request, live, named, purpose, configuration } = liveRequest;
  const { observers = [], closed = [], snapshot = null } = live;
  const listed = await comparedList(configuration, live.current, request);
  const measured = await measuredElections(context.home, versionFor(request, live));
  const serviceGate = dcosVersion(named?.cluster.platformVersion ?? '')?.bootstrapGate;
  const { kind, plan: forSmallTree } = planRequested(
    context,
    request,
    { ...live, ...needed, serviceGate },
    measured,
    listed,
  );
  const sized = withObservedSize(forSmallTree, snapshot?.services.values() ?? [], measured);
  const syncTimeMs = longestSyncMs(snapshot);
  const plan = syncTimeMs === null ? sized : { ...sized, syncTimeMs };
  const unexplained = unexplainedSilence(request, live);
  const assumesHealth = unexplained.length + closed.length > 0;
  const notes = [
    ...shortNameNotes(request, addressesIn(live.current)),
    ...silenceNotes(unexplained, live),
    ...silenceWords(closed),
    ...(live.idle ?? []).map(
      (address) =>
        `${address} runs, but does not serve. The plan counts it as down, and the run stops it first.`,
    ),
    ...observerNotes(observers, named?.cluster.hosts.listed ?? []),
    ...(live.unchecked ?? []),
  ];
  if (named === null || plan.stages.length === 0)
    return { planned: { kind, plan: withDuration(plan), notes, assumesHealth }, snapshot, hostCheck: null };
  const unlisted = unlistedHosts(plan, named.cluster);
  if (unlisted.length > 0)
    throw badInput(
      `The plan needs ${formatList(unlisted)}, but ${named.file} has no such entry under hosts.`,
      '  Add the address and the directory, then try again. With `transport: local`, each host must be on this machine.',
    );
  const cluster = await withPlannedHosts(named.cluster, plan);
  const withRecent = await withRecentMembers(context.home, named, plan);
  const withPods = await withPodsKept(cluster, request, withRecent, signal);
  const configured = await withNewConfiguration(cluster, withClientAddresses(withPods, cluster), signal);
  const subject = { ...named, cluster, plan: configured, observers, snapshot };
  const readiness = await checkReadiness(context, subject, purpose);
  const restarts =
    needed === null ? restartsNeeded(plan, readiness.findings, readiness.refusal !== null) : null;
  if (restarts !== null) return planChecked(context, liveRequest, restarts);
  if (readiness.refusal !== null) {
    const { offeredOptions } = readiness.remarks;
    throw new ProblemError({
      kind: 'not-ready',
      failure: readiness.refusal,
      ...(offeredOptions && { offeredOptions }),
    });
  }
  const plannedTasks = tasksOfRun(cluster, configured, observers);
  const planned = {
    kind,
    plan: withDuration({ ...withReleaseReview(configured, readiness.releases), plannedTasks }),
    notes: [
      ...notes,
      ...unusedPartNotes(request, cluster, named.file),
      ...(await clientNotes(cluster, configured, signal)),
      ...readiness.notes,
    ],
    assumesHealth,
    notReady: readiness.obstacles,
    laterCommands: readiness.laterCommands,
    ...readiness.remarks,
  };
  return { planned, snapshot, hostCheck: readiness.hostCheck };
}

/** Throws when the members have other server lists than the cluster file, and the request does not lead to one of them. */
async function liveFacts(
  context: OperationContext,
  given: ChangeRequest,
  named: NamedCluster,
): Promise<PlanningFacts> {
  const { cluster, file } = named;
  const { signal: stop } = context;
  const change = requestedChange({ ...given, platform: cluster.platform });
  const refusal = refusalOfChange(cluster.platform, change);
  if (refusal !== null) throw new ProblemError({ kind: 'invalid-change', findings: [faultFinding(refusal)] });
  const former = (): Promise<Ensemble> =>
    membersOfAbandonedRun(localRuns(context, identityOf(cluster, file)));
  const start = await planStart(named, change, await firstSnapshot(cluster, stop), { former, stop });
  if (start.kind === 'other-lists') throw otherListError(cluster, file, start.snapshot, start.lines);
  const facts = planningFacts(cluster, start.current, start.snapshot);
  return start.kind === 'half-done' ? { ...facts, halfDoneTarget: start.target } : facts;
}

function observedNames({ current, observers = [] }: PlanningFacts): KnownNames {
  return { servers: addressesIn(current, observers), spares: [] };
}

/** The part of a request that starts from the observed servers, if a change was left half done. */
function halfDoneRequest({
  snapshot,
  current,
  halfDoneTarget: target,
  idle = [],
  platform = 'zookeeper',
}: PlanningFacts): Partial<Pick<PlanRequest, 'change' | 'halfDone'>> {
  if (target === undefined || snapshot === undefined) return {};
  if (hasPods({ platform })) return { halfDone: halfDonePods(snapshot, { from: current, to: target }) };
  const halfDone = halfDoneServers(snapshot, { from: current, to: target }, idle);
  return { change: { kind: 'target-with-ids', members: target }, halfDone };
}

/**
 * The ZooKeeper version for a plan: from the request, the cluster, or the default of the platform. An upgrade
 * begins with the oldest one that runs.
 */
function versionFor(request: ChangeRequest, live: PlanningFacts): string {
  const [oldest] = [...(live.versions?.values() ?? [])].sort(compareVersions);
  return (
    (request.upgradeTo === undefined ? undefined : oldest) ??
    request.zookeeper ??
    live.zookeeper ??
    namedDcos(request)?.zookeeper ??
    traitsOf(request.platform).zookeeper
  );
}

/**
 * Plans the requested change. Throws when it is invalid. `listed`: the members in the order of a
 * configuration file.
 */
export function planRequested(
  context: OperationContext,
  typed: ChangeRequest,
  live: PlanningFacts & RestartsNeeded & Pick<PlanRequest, 'serviceGate'>,
  measured?: MeasuredElections,
  listed?: readonly Address[],
): Pick<Planned, 'kind' | 'plan'> {
  const request = withFullNames(typed, observedNames(live));
  const { addressKind: kind, idPolicy } = traitsOf(request.platform);
  const zookeeper = versionFor(request, live);
  if (familyOf(zookeeper) === undefined) {
    throw badInput(
      `--zookeeper: version '${zookeeper}' is not supported.`,
      '  Supported are 3.4.5 and later, such as 3.4.8 or 3.8.',
    );
  }
  const { stageFindings, shortcuts } = { ...assumedDependent(request), ...live };
  const rebuilt = addresses(request.rebuild, kind, '--rebuild');
  // Where members never resolve a name again, an empty host can be a new machine that they would not find.
  const renewed = !needsRemedy([zookeeper], 'restart-for-address')
    ? []
    : (live.empty ?? []).filter((host) => rebuilt.includes(host) && !isIpAddress(host));
  // A run never waits for an observer that does not serve, so the plan needs no word of it.
  const voters = (texts: readonly string[], option: string): readonly Address[] =>
    addresses(texts, kind, option).filter((address) => idOf(live.observers ?? [], address) === undefined);
  const gone = [...new Set([...voters(request.gone, '--gone'), ...renewed])];
  const leader = request.leader === undefined ? live.leader : oneAddress(request.leader, kind, '--leader');
  const planRequest: PlanRequest = {
    platform: request.platform,
    idPolicy: live.idPolicy ?? idPolicy,
    zookeeper,
    cluster: live.cluster ?? null,
    createdBy: `succession ${version}`,
    current: live.current,
    change: requestedChange(request),
    leader: leader ?? null,
    consents: {
      allowRebuild: request.allowRebuild,
      allowRenumber: request.allowRenumber,
      allowOutage: request.allowOutage,
    },
    faults: request.faults,
    spares: addresses(request.spare, kind, '--spare'),
    candidates: request.candidate,
    down: [
      ...new Set([...voters(request.down, '--down'), ...gone, ...(live.down ?? []), ...(live.idle ?? [])]),
    ],
    gone,
    empty: live.empty ?? [],
    restartFirst: live.restartFirst ?? [],
    ...(live.restartTogether === true ? { restartTogether: true } : {}),
    cachingNames: live.cachingNames ?? [],
    serviceGate: live.serviceGate ?? namedDcos(request)?.bootstrapGate,
    // A person would have to set a route on each master, and remove it again.
    shortcuts: shortcuts?.filter(
      (name) => request.shortcuts && (request.byHand === undefined || name !== 'unreachable-route'),
    ),
    observers: (live.observers ?? []).map(({ id, address }) => ({ id, address })),
    ...(live.versions === undefined ? {} : { versions: live.versions }),
    ...(live.moves === undefined ? {} : { moves: live.moves }),
    ...(measured === undefined ? {} : { measured }),
    ...(stageFindings === undefined ? {} : { stageFindings }),
    ...(listed === undefined ? {} : { listed }),
    ...(request.reconfig || live.reconfigure === true ? { reconfigure: true } : {}),
    ...(live.fixedLists !== undefined && live.fixedLists.length > 0 ? { fixedLists: live.fixedLists } : {}),
    ...(live.quorumKerberos === true ? { quorumKerberos: true } : {}),
    ...observedSecurity(live),
    ...halfDoneRequest(live),
  };
  const result = calculating(context, (onStage) =>
    planWithUnstartable({ ...planRequest, onStage }, live.unstartable ?? []),
  );
  if (result.kind !== 'invalid') return result;
  throw new ProblemError({ kind: 'invalid-change', findings: result.findings });
}

export function withPlannedHosts(cluster: LiveCluster, plan: Plan): Promise<LiveCluster> {
  return cluster.withHosts(hostsOf(plan));
}

/** The members of any stage that the cluster file must list under `hosts`, and does not. */
export function unlistedHosts(plan: Plan, { hosts }: LiveCluster): readonly Address[] {
  if (hosts.others === 'allowed') return [];
  return hostsOf(plan)
    .map(({ address }) => address)
    .filter((address) => !hosts.listed.includes(address));
}

/**
 * The members of all stages, and the new observers. Outgoing and new members are paired in the order of their
 * ids.
 */
function hostsOf({ from, to, stages, observers = noObservers }: Plan): readonly PlannedHost[] {
  const newObservers = observers.to.filter(({ address }) => idOf(observers.from, address) === undefined);
  const outgoing = from.filter(({ address }) => idOf(to, address) === undefined);
  const fresh = to.filter(({ address }) => idOf(from, address) === undefined);
  return [
    ...addressesIn(from, to, ...stages.map((stage) => stage.ensemble), newObservers).map((address) => ({
      address,
      replaces: outgoing[fresh.findIndex((member) => member.address === address)]?.address ?? null,
    })),
    ...movesIn(stages).map((move) => ({
      address: move.to.host,
      replaces: move.member,
      isMove: true as const,
    })),
  ];
}

/** Members that do not answer. Only the operator knows whether a machine is lost. */
function unexplainedSilence(
  { down, gone, platform }: ChangeRequest,
  { silent = [] }: PlanningFacts,
): readonly Address[] {
  const explained = addresses([...down, ...gone], traitsOf(platform).addressKind, '--down');
  return silent.filter((address) => !explained.includes(address));
}

function silenceNotes(
  unexplained: readonly Address[],
  { hostsUnobserved = [] }: PlanningFacts,
): readonly string[] {
  return [
    ...silenceWords(hostsUnobserved.map((host) => ({ ...host, serves: true }))),
    ...(hostsUnobserved.length === 0
      ? []
      : ['Server lists were compared only on hosts that answer. apply needs all hosts.']),
    ...(unexplained.length === 0
      ? []
      : [
          `No response from ${formatList(unexplained)}; the plan assumes that ${unexplained.length === 1 ? 'it is' : 'they are'} healthy. For a lost machine, add --gone ADDRESS.`,
        ]),
  ];
}

/** Unless the request chooses, a restart on Kubernetes keeps the pods that it can. */
async function withPodsKept(
  { withNeededPods }: LiveCluster,
  request: ChangeRequest,
  plan: Plan,
  stop: AbortSignal,
): Promise<Plan> {
  const change = requestedChange(request);
  if (withNeededPods === undefined || change.kind !== 'restart' || podsOptionOf(change) !== null) return plan;
  const { schema: _, ...kept } = await within(90_000, stop, (signal) => withNeededPods(plan, signal));
  return withSchema(kept);
}

/** Throws when the changed configuration of the platform can't be rolled out. */
async function withNewConfiguration(cluster: LiveCluster, plan: Plan, stop: AbortSignal): Promise<Plan> {
  const { services } = cluster;
  if (services === null) return plan;
  const found = await within(180_000, stop, (signal) => services.withNewConfiguration(plan, signal));
  if (found.kind === 'ok') return found.value;
  const failure = notReady(found.faults, 'a configuration that restarts can give to all hosts');
  throw new ProblemError({ kind: 'not-ready', failure });
}

/** The tasks that a run of the plan will do around its stages. */
export function tasksOfRun(
  cluster: LiveCluster,
  plan: Plan,
  observers: readonly KnownObserver[],
): PlannedTasks {
  return plannedTasksOf(cluster.runTasks(plan, observers), plan.stages, plan.soakMs);
}
