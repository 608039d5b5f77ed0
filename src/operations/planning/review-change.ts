// Everything that `apply` finds out before it asks the operator. It changes nothing.

import { isDeepStrictEqual } from 'node:util';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { ClusterSnapshot } from '../../engine/observe/cluster-snapshot.js';
import { observersIn } from '../../engine/observe/observers.js';
import { describeEnsemble, idOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { withDuration } from '../../output/plan/timetable.js';
import { unmonitoredWords } from '../../output/status/silence.js';
import { confirmedRisks } from '../../planner/confirmed-risks.js';
import { withReleaseReview } from '../../planner/findings/release-change-findings.js';
import type { Plan } from '../../planner/plan.js';
import type { PlannedTasks } from '../../planner/planned-tasks.js';
import { traitsOf } from '../../planner/platform-traits.js';
import { checkPlan } from '../../planner/verify/check-plan.js';
import { newConfigurationOf } from '../../planner/work/stage-work.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { clientNotes } from '../cluster/client-notes.js';
import { withoutBackup } from '../cluster/cluster.js';
import { clusterFile, readCluster } from '../cluster/cluster-file.js';
import { observeCluster } from '../cluster/observe-cluster.js';
import { observerNotes, refuseConflicts } from '../cluster/observers.js';
import { measuredElections } from '../history/measured-times.js';
import type { OperationContext } from '../operate.js';
import type { Planned, Review } from '../operator.js';
import { badInput, notAsExpected } from '../problem.js';
import { type ChangeRequest, namesChange, noChangeError } from './change-request.js';
import {
  type LivePlan,
  type NamedCluster,
  planLive,
  tasksOfRun,
  unlistedHosts,
  withPlannedHosts,
} from './live-plan.js';
import { type Input, inputName, readPlanFile } from './plan-file.js';
import { planToRun } from './plan-to-run.js';
import { checkReadiness } from './check-readiness.js';

interface ReviewRequest extends Omit<ChangeRequest, 'platform'> {
  readonly cluster?: string | undefined;
  readonly plan?: Input | undefined;
  readonly dryRun: boolean;
  readonly backup: boolean;
  readonly giveUpDisk: readonly string[];
}

/** A plan that can start if the operator consents. `cluster` has all hosts of the plan. */
interface ReadyChange extends NamedCluster, Pick<LivePlan, 'hostCheck'> {
  readonly kind: 'ready';
  readonly review: Review;
  readonly observers: readonly KnownObserver[];
  /** Null on a platform without observers, where `apply` needs no snapshot. */
  readonly snapshot: ClusterSnapshot | null;
}

/** Plans the change, or proves the given plan, and compares it with the cluster. */
export async function reviewChange(
  context: OperationContext,
  request: ReviewRequest,
): Promise<ReadyChange | Planned> {
  const { plan: input } = request;
  const given = input === undefined ? null : { name: inputName(input), plan: await readPlanFile(input) };
  const remedy =
    'Give a plan file, or any of --replace OLD=NEW, --add A, --remove A, --rebuild A, --restart, --target A,B,C.';
  if (given === null && !namesChange(request)) throw noChangeError(request, remedy);
  if (given !== null && namesChange(request))
    throw badInput('The plan file has the change, but options name one too.', `  ${remedy}`);
  if (!request.shortcuts && (given?.plan.shortcuts ?? []).length > 0)
    throw badInput(
      'The plan file has shortcuts, and its order and times depend on them.',
      '  Make the plan again: succession plan --no-shortcuts …. Nothing was changed.',
    );
  const file = clusterFile(context, request.cluster);
  const described = await readCluster(file, context.signal);
  const named = {
    file,
    cluster: request.backup ? described : withoutBackup(described),
    giveUpDisk: request.giveUpDisk,
  };
  const purpose = request.dryRun ? 'plan' : 'apply';
  const {
    planned,
    snapshot: atPlanning,
    hostCheck,
  } = given === null
    ? await planLive(context, { ...request, platform: described.platform }, named, purpose)
    : await provedPlan(context, given, named, purpose);
  const cluster = await withPlannedHosts(named.cluster, planned.plan);
  if (planned.plan.stages.length === 0 || request.dryRun) return planned;

  const snapshot = traitsOf(cluster.platform).capabilities.observers
    ? (atPlanning ?? (await observeCluster(cluster, context.signal)))
    : null;
  const observers = snapshot === null ? [] : observersIn(snapshot, cluster.ensemble);
  refuseConflicts(planned.plan, observers);
  const plan = given === null ? planned.plan : withTrueTasks(context, cluster, planned.plan, observers);
  const notes = new Set([
    ...planned.notes,
    ...observerNotes(observers, cluster.hosts.listed),
    ...unmonitoredWords([...(snapshot?.services.values() ?? [])]),
  ]);
  const { assumesHealth, notReady = [], laterCommands = [], agentCount, correction } = planned;
  const review = {
    cluster: cluster.name,
    plan,
    notes: [...notes],
    assumesHealth,
    notReady,
    laterCommands,
    ...(agentCount !== undefined && { agentCount }),
    ...(correction !== undefined && { correction }),
    risks: confirmedRisks(plan),
  };
  return { kind: 'ready', review, file, cluster, observers, snapshot, hostCheck };
}

/** The given plan, after a check that it fits the cluster, and a new proof. */
async function provedPlan(
  context: OperationContext,
  given: { readonly name: string; readonly plan: Plan },
  { file, cluster, giveUpDisk }: NamedCluster,
  purpose: 'plan' | 'apply',
): Promise<LivePlan> {
  const faults = [...misfits(given.plan, cluster, file)];
  if (faults.length > 0)
    throw notAsExpected(
      ...faults,
      `  Make the plan again: succession plan --cluster ${file} …. Nothing was changed.`,
    );
  const measured = await measuredElections(context.home, given.plan.zookeeper);
  const plan = planToRun(context, given.name, given.plan, measured);
  const notes = await clientNotes(cluster, given.plan, context.signal);
  // The plan assumes nothing about silent members: the checks before the first step wait for all members.
  const planned = { kind: kindOf(plan), plan, notes, assumesHealth: false };
  if (plan.stages.length === 0) return { planned, snapshot: null, hostCheck: null };
  const hasObservers = traitsOf(cluster.platform).capabilities.observers;
  const snapshot = hasObservers ? await observeCluster(cluster, context.signal) : null;
  const observers = snapshot === null ? [] : observersIn(snapshot, cluster.ensemble);
  const subject = {
    file,
    cluster: await withPlannedHosts(cluster, plan),
    plan,
    observers,
    snapshot,
    giveUpDisk,
  };
  // The run itself refuses hosts that are not ready.
  const readiness = await checkReadiness(context, subject, purpose);
  const reviewed = withReleaseReview(plan, readiness.releases);
  if (reviewed !== plan)
    context.warn(
      'The ensemble needs other warnings about the upgrade than the plan file has. The run shows and keeps the present ones.',
    );
  return {
    planned: {
      ...planned,
      plan: reviewed,
      notes: [...notes, ...readiness.notes],
      notReady: readiness.obstacles,
      laterCommands: readiness.laterCommands,
      ...readiness.remarks,
    },
    snapshot,
    hostCheck: readiness.hostCheck,
  };
}

function kindOf({ findings, stages }: Plan): Planned['kind'] {
  if (findings.some(({ severity }) => severity === 'error')) return 'unreachable';
  return stages.length === 0 ? 'nothing-to-do' : 'planned';
}

/** A sentence for each sign that the plan is for another cluster, or for other members. */
function* misfits(plan: Plan, cluster: LiveCluster, file: string): Iterable<string> {
  const { capabilities } = traitsOf(cluster.platform);
  if (plan.cluster !== null && plan.cluster !== cluster.name)
    yield `The plan is for ${plan.cluster}, but ${file} describes ${cluster.name}.`;
  // A plain ensemble can run the plan of any platform, as a test.
  if (cluster.platform !== plan.platform && !capabilities.foreignPlans)
    yield `The plan is for ${plan.platform}, but ${file} describes a cluster of ${cluster.platform}.`;
  if (!capabilities.configurationRollOut && plan.stages.some((stage) => newConfigurationOf(stage) !== null))
    yield `The plan changes the configuration of ${traitsOf(plan.platform).title}, but ${file} describes a plain ensemble.`;
  const unlisted = unlistedHosts(plan, cluster);
  if (unlisted.length > 0)
    yield `The plan needs ${formatList(unlisted)}, but ${file} has no such entry under hosts.`;
  const unknown = plan.from.filter(({ id, address }) => idOf(cluster.ensemble, address) !== id);
  // After a half-done change, the file can have either list. The checks before the run compare the plan with the hosts.
  const isElsewhere = plan.from.every(({ address }) => idOf(cluster.ensemble, address) === undefined);
  if (unknown.length > 0 && (plan.halfDone === undefined || isElsewhere))
    yield `The plan starts with ${describeEnsemble(unknown)}, but \`${cluster.membersKey}\` in ${file} does not.`;
  if (cluster.idPolicy === 'sorted' && plan.idPolicy !== 'sorted')
    for (const fault of checkPlan({ ...plan, idPolicy: 'sorted' }))
      yield `Server ids in ${file} must follow the order of the addresses. ${fault}`;
}

/**
 * A plan file lists the tasks around its stages, but a run takes its tasks from the cluster file and from the
 * request. Returns the plan with the tasks that the run will do, after a warning if the file lists others.
 * Only kinds and places are compared, so that a plan keeps its fingerprint when a later release words a task
 * differently.
 */
function withTrueTasks(
  context: Pick<OperationContext, 'warn'>,
  cluster: LiveCluster,
  plan: Plan,
  observers: readonly KnownObserver[],
): Plan {
  if (plan.plannedTasks === undefined) return plan;
  const plannedTasks = tasksOfRun(cluster, plan, observers);
  const listed = placedKinds(plan.plannedTasks);
  const real = placedKinds(plannedTasks);
  if (isDeepStrictEqual(listed, real)) return plan;
  context.warn(
    'The plan file lists other tasks than this run has. The cluster, its file and the options decide which tasks run.',
    ...differenceLine('Not in this run', listed, real),
    ...differenceLine('Not in the plan file', real, listed),
  );
  return withDuration({ ...plan, plannedTasks });
}

/** Such as `backup before the run`. */
function placedKinds({ beforeRun, stages, afterRun }: PlannedTasks): readonly string[] {
  return [
    ...at('before the run', beforeRun),
    ...stages.flatMap(({ before, after }, index) => [
      ...at(`before stage ${index + 1}`, before),
      ...at(`after stage ${index + 1}`, after),
    ]),
    ...at('after the run', afterRun),
  ];
}

function at(place: string, tasks: PlannedTasks['beforeRun']): readonly string[] {
  return tasks.map(({ kind }) => `${kind} ${place}`);
}

function differenceLine(
  label: string,
  tasks: readonly string[],
  others: readonly string[],
): readonly string[] {
  const missing = [...new Set(tasks)].filter((task) => !others.includes(task));
  return missing.length === 0 ? [] : [`  ${label}: ${formatList(missing)}.`];
}
