// The state of a run, and questions about it. fold-journal.ts computes the state from the journal.
//
// The library exports these types, so their fields keep their names. Points in time are in ms since 1970. The
// word "epoch" always means ZooKeeper's epoch, which grows with each election.

import type { Address, Ensemble } from '../../model/ensemble.js';
import type { ServerReport } from '../../model/server-report.js';
import { observersAtEnd } from '../../planner/observer-changes.js';
import type { ObserverChange, Stage } from '../../planner/plan.js';
import type { FinalVerdict } from '../contract/final-verdict.js';
import type { Failure } from '../contract/failure.js';
import type {
  GateEvidence,
  JournalRecord,
  LoadedList,
  RunOptions,
  SimulationFacts,
  StepAction,
  StepProof,
  TakenStep,
} from './events.js';
import type { ApprovalRequest, ApprovalScope } from '../contract/approvals.js';
import type { LostMember } from '../contract/lost-member.js';
import type { KnownObserver } from '../contract/observer.js';
import type { RecordedTask } from '../contract/task.js';
import type { TaskPart, TaskPlace } from '../contract/task-data.js';
import { leavesServerDown } from '../../model/stage.js';
import { runKindOf } from '../../planner/work/run-kind.js';

/** The record of one kind of event. */
export type RecordOf<Kind extends JournalRecord['kind']> = Extract<JournalRecord, { readonly kind: Kind }>;

/** A run whose process has died is still `running` here. Only its locks show that no process works on it. */
export type RunStatus = 'running' | 'paused' | 'stopped' | 'finished' | 'abandoned';

/** A step that has begun. */
export interface StepState {
  readonly step: TakenStep;
  /**
   * The value of `RunState.resumes` when the step began. If both are equal, the present process took the
   * step. Times can't tell that, because the clock can have been set.
   */
  readonly session: number;
  readonly startedAt: number;
  /** The proof of this step and the rest of its stage, or null if the journal has none. */
  readonly proof: StepProof | null;
  /** The instance that the step has found on its host, if that has instances. */
  readonly instance?: string;
  /** How the action ended, or null if it has not ended or the process died during it. */
  readonly result: RecordOf<'step-acted'>['result'] | null;
  /** The duration of the action, without the gate after it. It is null whenever `result` is. */
  readonly actedMs: number | null;
  /** What the action reported. After an unknown result, the first line is the reason. */
  readonly evidence: readonly string[];
  /** What to check after an unknown result. */
  readonly remedy?: string;
  /**
   * Set if the run left the step before its gate passed. It is the time of the last record of the process
   * that ended, or the start of the next step. A resumed run can still find the step done, and then clears
   * this.
   */
  readonly interruptedAt: number | null;
  /** Set when the gate after the step has passed. */
  readonly done: ({ readonly at: number } & Pick<RecordOf<'step-done'>, 'tookMs' | 'heldMs' | 'gate'>) | null;
}

/** A stage that has begun. */
export interface StageProgress {
  readonly number: number;
  readonly startedAt: number;
  readonly epochBefore: number | null;
  /** What the gate before the first step observed. */
  readonly gate: GateEvidence;
  readonly endedAt: number | null;
  /** The time up to its end, or up to the last record. Unlike `endedAt - startedAt`, it omits clock jumps. */
  readonly tookMs: number;
  readonly epochAfter: number | null;
  readonly steps: readonly StepState[];
  /** Planned steps that the run has left out. `after`: how many steps it had taken until then. */
  readonly unneeded: readonly (StepAction & { readonly after: number })[];
}

/** A task that has begun. */
export interface TaskState extends RecordedTask {
  readonly place: TaskPlace;
  /** Set if the task is one part of a larger piece of work. */
  readonly part: TaskPart | null;
  readonly sentence: string;
  readonly startedAt: number;
  readonly result: RecordOf<'task-acted'>['result'] | null;
  readonly done:
    | ({ readonly at: number } & Pick<RecordOf<'task-done'>, 'tookMs' | 'evidence' | 'outputs' | 'ignoredBy'>)
    | null;
}

/** An approval that the run waits for, or waited for. */
export interface ApprovalState extends ApprovalRequest {
  readonly requestedAt: number;
  /** Whether the run waits for the answer. After a pause, a stop or a `resume` it does not, until it asks again. */
  readonly isOpen?: boolean;
  readonly given: ({ readonly at: number } & Pick<RecordOf<'approval-given'>, 'by' | 'via' | 'from'>) | null;
}

/** Everything that the journal says about a run. */
export interface RunState extends Pick<
  RecordOf<'run-started'>,
  'run' | 'purpose' | 'cluster' | 'clusterFile' | 'by' | 'plan' | 'settings'
> {
  /** The ZooKeeper observers at the start of the run. */
  readonly observers: readonly KnownObserver[];
  /** The options of the latest process. A simulation and a run of Succession 0.1.0 have none. */
  readonly options: RunOptions | null;
  /** Set if the servers are simulated. */
  readonly simulation: SimulationFacts | null;
  /** Set by a rollback: the number of the stage that it undoes. See {@link isRollback}. */
  readonly undoes: number | null;
  /** The servers that the operator has given up during the run. `plan` has them as gone. */
  readonly lost: readonly LostMember[];
  /** The members that the plan would have reached, if a loss has ended it early. Otherwise null. */
  readonly missedTarget: Ensemble | null;
  /** Whether the operator has agreed to an outage that the plan did not have, because members were lost. */
  readonly isOutageAccepted: boolean;
  readonly status: RunStatus;
  readonly startedAt: number;
  readonly lastAt: number;
  /** The time from the first record to the last. Unlike `lastAt - startedAt`, it omits clock jumps. */
  readonly tookMs: number;
  /** How often the run has been resumed. */
  readonly resumes: number;
  readonly stages: readonly StageProgress[];
  readonly tasks: readonly TaskState[];
  /** The value of `--approve`, or null if the run needs no approvals. */
  readonly approvalScope: ApprovalScope | null;
  readonly approvals: readonly ApprovalState[];
  /** The hosts that start again from an empty disk, because their data differed from the leader's. */
  readonly reseeds: readonly { readonly stage: number; readonly host: Address }[];
  /** For each host, the server list that its newest observed ZooKeeper process read at its start. */
  readonly loaded: readonly LoadedList[];
  /** The processes of the servers around the restarts that were to change them. Absent: none. */
  readonly processes?: readonly RecordOf<'process-read'>[];
  /** Where the run has differed from its plan. */
  readonly deviations: readonly RecordOf<
    'reseed' | 'steps-reordered' | 'fewer-faults-tolerated' | 'mesos-restart'
  >[];
  readonly failure: Failure | null;
  /** What the servers reported when the run stopped or finished. Empty if they were not asked, or if the run has gone on. */
  readonly serversAtStop: readonly ServerReport[];
  readonly verifiedWrites: Pick<RecordOf<'writes-verified'>, 'acknowledged' | 'members'> | null;
  /** The members whose files the run has copied after a loss. Absent: none. */
  readonly keptAfterLoss?: readonly Address[];
  /** What the checks of `status` have found at the end. Absent: they have not run. */
  readonly verdict?: FinalVerdict;
  /** The number of records in the journal. */
  readonly records: number;
}

/** The last step, if its gate has not passed. It can be interrupted: compare {@link stepUnderWay}. */
export function stepInFlight(state: RunState): StepState | null {
  const last = state.stages.at(-1)?.steps.at(-1);
  return last && last.done === null ? last : null;
}

/** The last step, if its gate has not passed and the run has not left it. */
export function stepUnderWay(state: RunState): StepState | null {
  const step = stepInFlight(state);
  return step !== null && isUnderWay(step) ? step : null;
}

/** Whether the run works on the step, or waits for its gate. */
export function isUnderWay({ interruptedAt, done }: StepState): boolean {
  return interruptedAt === null && done === null;
}

/** The time until the step was done or interrupted, or null while it is under way. */
export function stepTookMs({ startedAt, interruptedAt, done }: StepState): number | null {
  return done?.tookMs ?? (interruptedAt === null ? null : interruptedAt - startedAt);
}

/** The ensemble of the last complete stage that was not undone, or else the one at the start of the run. */
export function lastSafeEnsemble(state: RunState): Ensemble {
  const done = state.stages.findLast((stage) => stage.endedAt !== null && stage.number !== state.undoes);
  return plannedStage(state, done?.number)?.ensemble ?? state.plan.from;
}

/** The ZooKeeper observers at the start of a stage. */
export function observersBefore(
  { plan, observers }: RunState,
  { number }: Pick<Stage, 'number'>,
): ObserverChange['from'] {
  const earlier = plan.stages.filter((stage) => stage.number < number);
  return observersAtEnd({ from: observers, to: [] }, earlier);
}

/**
 * The hosts whose last step has not passed its gate. The step can have happened fully, in part, or not at
 * all.
 */
export function hostsOfOpenSteps(state: RunState): readonly Address[] {
  return lastSteps(state).flatMap(({ step, done }) => (done === null ? step.host : []));
}

/** The hosts that the run has stopped and not touched since. A later step can start such a member again. */
export function stoppedHosts(state: RunState): readonly Address[] {
  return lastSteps(state).flatMap(({ step }) => (leavesServerDown(step.kind) ? step.host : []));
}

/** The pods that a rebuild has stopped, and whose `install` has not begun. A rollback releases them. */
export function heldBeforeInstall(state: RunState): readonly Address[] {
  if (currentStage(state)?.kind !== 'rebuild') return [];
  return lastSteps(state).flatMap(({ step, instance }) =>
    instance !== undefined && leavesServerDown(step.kind) ? step.host : [],
  );
}

/** The last step on each host, in the present stage or in the one that a rollback undoes. */
function lastSteps(state: RunState): readonly StepState[] {
  const steps = state.stages
    .filter((stage) => stage.endedAt === null || stage.number === state.undoes)
    .flatMap((stage) => stage.steps);
  return [...new Map(steps.map((step) => [step.step.host, step])).values()];
}

/** Whether `succession rollback` has turned the run around. It then only undoes the stage `undoes`. */
export function isRollback({ undoes }: Pick<RunState, 'undoes'>): boolean {
  return undoes !== null;
}

/** The last stage of which a step or a task has begun, or the stage of a rollback. Undefined before the first one. */
export function currentStage(state: RunState): Stage | undefined {
  if (isRollback(state)) return state.plan.stages.at(-1);
  return state.plan.stages.findLast(
    (stage) => hasBegun(state, stage) || state.tasks.some(({ place }) => place.stage === stage.number),
  );
}

/** Whether the run can have changed a host. The tasks before the run only check, and make backups. */
export function hasChangedCluster({ stages, tasks, undoes }: RunState): boolean {
  return (
    undoes !== null ||
    stages.some(({ steps, endedAt }) => steps.length > 0 || endedAt !== null) ||
    tasks.some(({ place }) => place.when !== 'before-run')
  );
}

/**
 * Whether the run has found every acknowledged write. The write probe then deletes its nodes, so a resumed run must not
 * verify again: it would report all writes as lost.
 */
export function areWritesVerified({ verifiedWrites }: RunState): boolean {
  return verifiedWrites !== null && verifiedWrites.members.every((member) => member.lost === 0);
}

/** What each gate that has passed has observed, the oldest first. */
export function gatesOf({ stages }: RunState): readonly GateEvidence[] {
  return stages.flatMap(({ gate, steps }) => [gate, ...steps.flatMap(({ done }) => done?.gate ?? [])]);
}

/** Whether `status` has said "Failing" at the end of the run. */
export function isFailing({ verdict }: { readonly verdict?: FinalVerdict | undefined }): boolean {
  return verdict !== undefined && verdict.failures.length > 0;
}

/** Whether the cluster's lock must name this run. A run keeps the lock from its first change until it has verified its writes. */
export function mustHoldLock(state: RunState): boolean {
  const isChanging = hasChangedCluster(state) && !areWritesVerified(state) && !isOver(state);
  // A recovery replaces the data, and the lock is a part of them.
  return isChanging && runKindOf(state.plan).kind !== 'recovery';
}

/**
 * Whether the run is a recovery that has begun to stop the servers. From then on, `rollback` is refused, unless the hosts
 * show that none was stopped.
 */
export function hasBegunToStop({ tasks }: { readonly tasks: readonly Pick<TaskState, 'kind'>[] }): boolean {
  return tasks.some(({ kind }) => kind === 'stop-all');
}

/** Whether the run has ended for good. A run that is paused or stopped can still be continued. */
export function isOver({ status }: Pick<RunState, 'status'>): boolean {
  return status === 'finished' || status === 'abandoned';
}

export function plannedStage({ plan }: RunState, number: number | undefined): Stage | undefined {
  return plan.stages.find((stage) => stage.number === number);
}

/** What the journal says about `stage`. Undefined if it has not begun. */
export function begunStage({ stages }: RunState, stage: Stage): StageProgress | undefined {
  return stages.find(({ number }) => number === stage.number);
}

/** The steps that the run has begun in `stage`, in their order. */
export function stepsTakenIn(state: RunState, stage: Stage): readonly StepState[] {
  return begunStage(state, stage)?.steps ?? [];
}

/** Whether the last step that the run has begun leaves the ensemble without a leader, by its prediction. */
export function endsInOutage({ stages }: RunState): boolean {
  const last = stages.flatMap(({ steps }) => steps).at(-1);
  return (
    last !== undefined &&
    (last.step.serving.length === 0 || (last.done === null && last.step.failureTolerance < 0))
  );
}

/** The hosts whose servers the run has started since its last gate with a leader. */
export function startedWithoutLeader({ stages }: RunState): readonly Address[] {
  const steps = stages.flatMap((stage) => stage.steps);
  return steps
    .slice(steps.findLastIndex(({ done }) => done !== null && done.gate.leader !== null) + 1)
    .flatMap(({ step }) => (leavesServerDown(step.kind) || step.kind === 'seed' ? [] : step.host));
}

/** Whether the gate before the first step of `stage` has passed. */
export function hasBegun(state: RunState, stage: Stage): boolean {
  return begunStage(state, stage) !== undefined;
}

/** Whether `stage` has ended, or a rollback has given it up. Tasks after it can still be open. */
export function hasStageEnded({ stages }: RunState, stage: Stage): boolean {
  return stages.some(({ number, endedAt }) => number === stage.number && endedAt !== null);
}

/**
 * The id of the next step of `stage`. Steps are numbered as they are taken: `2.3` is the third of stage 2.
 */
export function nextStepId(state: RunState, stage: Stage): string {
  return `${stage.number}.${stepsTakenIn(state, stage).length + 1}`;
}

/** The hosts that start again from an empty disk in `stage`, because their data differed. */
export function reseedsOf(state: RunState, stage: Stage): readonly Address[] {
  return state.reseeds.filter((reseed) => reseed.stage === stage.number).map((reseed) => reseed.host);
}

/**
 * Whether a step of `stage` may leave the ensemble without a quorum. The operator has agreed to an outage
 * only in the stages for which the plan shows one, or after the loss of a member. A rollback always may: a half-changed ensemble would be
 * worse.
 */
export function acceptsOutage(state: RunState, { fullStop, steps }: Stage): boolean {
  const isPlanned = fullStop || steps.some((planned) => planned.failureTolerance < 0);
  return isPlanned || isRollback(state) || state.isOutageAccepted;
}
