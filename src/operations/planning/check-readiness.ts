// Finds out whether `apply` would start a plan now, with the checks that `apply` itself makes. Read-only.

import type { Failure } from '../../engine/contract/failure.js';
import {
  type HostProblem,
  hintNote,
  remainingDefects,
  sharedOnce,
} from '../../engine/contract/host-problem.js';
import type { MemberFinding } from '../../engine/contract/member-checks.js';
import type { KnownObserver } from '../../engine/contract/observer.js';
import type { Platform } from '../../engine/contract/platform.js';
import type { CheckContext, Task } from '../../engine/contract/task.js';
import { taskTraits } from '../../engine/contract/task-kinds.js';
import { hasEnded } from '../../engine/lifecycle/abandon.js';
import { type ClusterSnapshot, servingOf } from '../../engine/observe/cluster-snapshot.js';
import { asObserved } from '../../engine/observe/evidence.js';
import { examineFor } from '../../engine/observe/member-problems.js';
import {
  notReadyForPlan,
  type PassedCheck,
  planMisfit,
  snapshotFor,
} from '../../engine/observe/preflight.js';
import { idOf } from '../../model/ensemble.js';
import type { ReleaseReview } from '../../planner/findings/release-change-findings.js';
import { instructionsText } from '../../output/status/failure-text.js';
import type { Plan } from '../../planner/plan.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { zookeeperLock } from '../../servers/actions/znodes/cluster-lock.js';
import { pause } from '../../remote/pause.js';
import { deepCheckLimitMs, within } from '../cluster/cluster.js';
import type { OperationContext } from '../operate.js';
import type { AnnotatedPlan } from '../operator.js';
import { givenUpDisksIn } from './given-up-disks.js';
import type { OfferedCommand } from '../../engine/contract/next-command.js';

/** A plan and its cluster, which has all hosts of the plan. */
interface PlannedCluster {
  readonly file: string;
  readonly cluster: LiveCluster;
  readonly plan: Plan;
  /** `--give-up-disk`, as typed. */
  readonly giveUpDisk?: readonly string[] | undefined;
  readonly observers: readonly KnownObserver[];
  /** What the members have reported a moment ago. Null: they were not asked. */
  readonly snapshot: ClusterSnapshot | null;
}

interface PlanReadiness {
  /** Set if a present member is not ready. Then the operator needs no plan, but a repair. */
  readonly refusal: Failure | null;
  /** Set if the checks of the hosts have passed. A run that begins at once need not repeat them. */
  readonly hostCheck: PassedCheck | null;
  /** Why `apply` would not start, a clause each. */
  readonly obstacles: readonly string[];
  /** Remedies and hints, a sentence each. */
  readonly notes: readonly string[];
  readonly laterCommands: readonly OfferedCommand[];
  readonly remarks: Pick<AnnotatedPlan, 'agentCount' | 'correction' | 'offeredOptions'>;
  readonly findings: readonly MemberFinding[];
  /** Undefined: the plan brings no change of ZooKeeper. */
  readonly releases: ReleaseReview | undefined;
}

/**
 * Checks the hosts, the members and the lock. On DC/OS it also makes the checks with which a run begins.
 *
 * @param purpose with `apply`, the checks that a platform makes in the first task of a run are left to that run.
 */
export async function checkReadiness(
  { signal: stop, say, home }: OperationContext,
  { file, cluster, plan, observers, snapshot: known, giveUpDisk }: PlannedCluster,
  purpose: 'plan' | 'apply',
): Promise<PlanReadiness> {
  const platform = cluster.platformFor(observers, plan);
  const givenUpDisks = givenUpDisksIn(plan, giveUpDisk);
  const [{ readiness, used, findings, withOtherData, releases }, snapshot, agentCount] = await Promise.all([
    within(deepCheckLimitMs, stop, (signal) =>
      examineFor(
        asObserved(platform, known),
        plan,
        { depth: 'deep', plan, say, clusterFile: file, givenUpDisks },
        signal,
      ),
    ),
    within(30_000, stop, (signal) => snapshotFor(platform, plan, signal, known)),
    countAgents(cluster, plan, stop),
  ]);
  const { kind, faults, hints } = readiness;
  const tasks = purpose === 'plan' ? cluster.runTasks(plan, observers).beforeRun() : [];
  const failure =
    kind === 'ready'
      ? await within(
          180_000,
          stop,
          async (signal) =>
            (await startObstacle(
              { reach: cluster.reach, home },
              platform,
              plan,
              { snapshot, used },
              signal,
            )) ?? (await taskObstacle(tasks, file, signal)),
        )
      : null;
  const correction = onlyCorrection(faults, failure);
  const offeredOptions = [
    ...new Set((kind === 'not-ready' ? faults : hints).flatMap(({ option }) => option ?? [])),
  ];
  return {
    findings,
    releases,
    remarks: {
      ...(agentCount !== null && { agentCount }),
      ...(correction !== null && { correction }),
      ...(offeredOptions.length > 0 && { offeredOptions }),
    },
    laterCommands: hints.flatMap(({ laterCommands = [] }) => laterCommands),
    refusal: kind === 'not-ready' ? withConflicts(notReadyForPlan(readiness), releases) : null,
    hostCheck:
      kind === 'ready' && used.length === 0
        ? { atMs: performance.now(), withOtherData, defects: remainingDefects(readiness) }
        : null,
    obstacles: failure === null ? faults.map(({ host, seen }) => `${host}: ${seen}`) : [failure.message],
    notes: [
      ...sharedOnce(faults).map(faultNote),
      ...(failure === null ? [] : [failureNote(failure)]),
      ...sharedOnce(hints).map(hintNote),
    ],
  };
}

/** One refusal lists all that is in the way of an upgrade, also what does not prevent it. */
export function withConflicts(refusal: Failure, releases: ReleaseReview | undefined): Failure {
  const notes = releases?.conflicts.filter(({ isObstacle }) => !isObstacle) ?? [];
  return {
    ...refusal,
    seen: [...refusal.seen, ...notes.map(({ seen }) => `warning: ${seen}`)],
    next: [
      ...refusal.next,
      ...notes.map(({ release, remedy }) => `for the warning about ZooKeeper ${release}, ${remedy}`),
    ],
  };
}

/** The active agents that the cluster file selects. Null: not read. Only a sentence needs it, so it waits for no dead master. */
async function countAgents({ agents }: LiveCluster, plan: Plan, stop: AbortSignal): Promise<number | null> {
  if (agents === null || plan.down.length > 0) return null;
  const found = await within(5000, stop, (signal) => agents({ masters: [], known: [], left: [] }, signal));
  return found.kind === 'ok' ? found.value.addresses.length - found.value.down.length : null;
}

/** The part of a failure that a plan shows. */
type Obstacle = Pick<Failure, 'message' | 'next'> & Partial<Pick<Failure, 'code' | 'seen'>>;

/** Null if nothing is in the way, or several things are. */
function onlyCorrection(
  [fault, ...others]: readonly HostProblem[],
  failure: Obstacle | null,
): NonNullable<AnnotatedPlan['correction']> | null {
  if (failure !== null) return { note: failureNote(failure), instruction: failureNote(failure) };
  if (fault === undefined || others.length > 0) return null;
  return { note: faultNote(fault), instruction: `Before apply, ${fault.remedy}.` };
}

function faultNote({ host, opening = host, seen, remedy }: HostProblem): string {
  return `${opening} is not ready: ${seen}. Before apply, ${remedy}.`;
}

/** A note is broken into lines, so it has no long command that the operator would copy. */
function failureNote({ code, seen = [], next }: Obstacle): string {
  return code === 'leftover-data' && seen.length > 0
    ? `${seen.join('; ')}. Check the address. apply refuses such a host before any change, and says what to do.`
    : `Before apply: ${instructionsText(next)}.`;
}

/** A run that holds the lock explains a cluster that does not fit the plan, so that run is named first. */
async function startObstacle(
  { reach, home }: Pick<LiveCluster, 'reach'> & Pick<OperationContext, 'home'>,
  platform: Platform,
  plan: Plan,
  found: Parameters<typeof planMisfit>[2],
  stop: AbortSignal,
): Promise<Obstacle | null> {
  const misfit = await planMisfit(platform, plan, found, stop);
  // A new host that serves belongs to another ensemble.
  const serving = servingOf(found.snapshot.services).filter(
    (address) => idOf(plan.from, address) !== undefined,
  );
  if (serving.length === 0) return misfit;
  const limitMs = misfit === null ? 30_000 : 3000;
  const lock = await within(limitMs, stop, (signal) => zookeeperLock(reach, serving).holder(signal));
  switch (lock.kind) {
    case 'free':
      return misfit;
    case 'held':
      // `apply` releases the lock of such a run.
      if (await hasEnded(home, lock.by.run)) return misfit;
      return {
        message: `run ${lock.by.run} holds the cluster's lock`,
        next: ['that run must end. `succession status` shows its state, and how to go on'],
      };
    case 'unknown':
      return misfit ?? { message: "the cluster's lock can't be read", next: [lock.reason] };
  }
}

/** The first of these tasks that would stop the run, as far as that shows without a run. */
async function taskObstacle(
  tasks: readonly Task[],
  clusterFile: string,
  signal: AbortSignal,
): Promise<Obstacle | null> {
  const context: CheckContext = {
    clusterFile,
    signal,
    elapsedMs: () => performance.now(),
    sleep: pause,
    // The run asks about tasks that would end. They do not keep it from starting.
    allowsTaskLoss: true,
    progress: () => undefined,
  };
  for (const task of tasks) {
    const reading = await task.checkWithoutRun?.(context);
    if (reading?.kind !== 'refused') continue;
    const { message, seen, next } = reading.failure;
    const ignore = taskTraits[task.kind].ignorable === true ? [`or add --ignore ${task.kind}`] : [];
    return { message: [message, ...seen.slice(0, 1)].join(': '), next: [...next, ...ignore] };
  }
  return null;
}
