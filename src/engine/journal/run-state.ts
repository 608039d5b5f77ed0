// The state of a run. journal/fold-journal.ts computes it from the journal.

import type { Address, Ensemble } from '../../model/ensemble.js';
import { observersAtEnd } from '../../planner/observer-changes.js';
import type { ObserverChange, Stage } from '../../planner/plan.js';
import type { Failure } from '../contract/failure.js';
import type {
  GateEvidence,
  JournalRecord,
  LoadedList,
  RunOptions,
  SimulationFacts,
  StepProof,
  TakenStep,
} from './events.js';
import type { ApprovalRequest, ApprovalScope } from '../contract/approvals.js';
import type { KnownObserver } from '../contract/observer.js';
import type { AgentResult, AgentsProgress, TaskPart, TaskPlace } from '../contract/task-data.js';
import type { TaskKind } from '../contract/task-kinds.js';

/** The fields of an event. */
export type RecordOf<Kind extends JournalRecord['kind']> = Extract<JournalRecord, { readonly kind: Kind }>;

/** `running` also covers a run whose process died: only its lock shows the difference. */
export type RunStatus = 'running' | 'paused' | 'stopped' | 'finished' | 'abandoned';

/** A step that has begun. Times in ms since the epoch. */
export interface StepState {
  readonly step: TakenStep;
  /** How often the run had been resumed by then. It identifies the session, even if the clock was set. */
  readonly session: number;
  readonly startedAt: number;
  /** Of the rest of the stage, before the step; null: not known. */
  readonly proof: StepProof | null;
  readonly result: RecordOf<'step-acted'>['result'] | null;
  /** Duration of the action without its gate; null: not known. */
  readonly actedMs: number | null;
  /** Output of the action. */
  readonly evidence: readonly string[];
  /**
   * When the run left the step without an observed end: at the last record of a process that ended, or when another step
   * began. Null otherwise. A resumed run can still find that it is done.
   */
  readonly interruptedAt: number | null;
  readonly done: ({ readonly at: number } & Pick<RecordOf<'step-done'>, 'tookMs' | 'heldMs' | 'gate'>) | null;
}

/** A stage that has begun. Times in ms since the epoch. */
export interface StageProgress {
  readonly number: number;
  readonly startedAt: number;
  readonly epochBefore: number | null;
  /** What the gate before the first step saw. */
  readonly gate: GateEvidence;
  readonly endedAt: number | null;
  /** From its start to its end, or to the last record. Not `endedAt - startedAt`: the clock could have been set. */
  readonly tookMs: number;
  readonly epochAfter: number | null;
  readonly steps: readonly StepState[];
}

/** A task that has begun. Times in ms since the epoch. */
export interface TaskState {
  readonly id: string;
  readonly kind: TaskKind;
  readonly place: TaskPlace;
  /** Null: the task is not a part of a larger one. */
  readonly part: TaskPart | null;
  readonly sentence: string;
  /** Progress of a round over the agents when it ended last; null: it has not ended yet. */
  readonly agents: AgentsProgress | null;
  /** One for each `agent-ended` of all sessions. */
  readonly agentResults: readonly AgentResult[];
  /** The agents that the run first saw in an inventory of this task. */
  readonly addedAgents?: readonly Address[];
  /** Whether it has failed after the last of `agentResults`. */
  readonly hasFailed?: boolean;
  readonly startedAt: number;
  readonly result: RecordOf<'task-acted'>['result'] | null;
  readonly done:
    | ({ readonly at: number } & Pick<RecordOf<'task-done'>, 'tookMs' | 'evidence' | 'outputs' | 'ignoredBy'>)
    | null;
}

/** An approval that the run waits for, or waited for. Times in ms since the epoch. */
export interface ApprovalState extends ApprovalRequest {
  readonly requestedAt: number;
  readonly given: ({ readonly at: number } & Pick<RecordOf<'approval-given'>, 'by' | 'via' | 'from'>) | null;
}

/** Everything that the journal contains about a run. */
export interface RunState extends Pick<
  RecordOf<'run-started'>,
  'run' | 'purpose' | 'cluster' | 'clusterFile' | 'by' | 'plan' | 'settings'
> {
  /** The observers at the start. */
  readonly observers: readonly KnownObserver[];
  /** The options that hold now. Null: the journal has none, as in a simulation and in a run of Succession 0.1.0. */
  readonly options: RunOptions | null;
  /** Null: the servers are real. */
  readonly simulation: SimulationFacts | null;
  /** The stage that a rollback undoes; null: no rollback. */
  readonly undoes: number | null;
  readonly status: RunStatus;
  readonly startedAt: number;
  readonly lastAt: number;
  /** From the first record to the last one. Not `lastAt - startedAt`: the clock could have been set. */
  readonly tookMs: number;
  readonly resumes: number;
  readonly stages: readonly StageProgress[];
  readonly tasks: readonly TaskState[];
  /** What must be approved; null: nothing. */
  readonly approvalScope: ApprovalScope | null;
  readonly approvals: readonly ApprovalState[];
  /** Hosts that start again from an empty disk because their data differed. */
  readonly reseeds: readonly { readonly stage: number; readonly host: Address }[];
  /** The server list that each process was started with. */
  readonly loaded: readonly LoadedList[];
  readonly deviations: readonly RecordOf<'reseed' | 'steps-reordered' | 'fewer-faults-tolerated'>[];
  readonly failure: Failure | null;
  readonly verifiedWrites: Pick<RecordOf<'writes-verified'>, 'acknowledged' | 'members'> | null;
  /** Number of records. */
  readonly records: number;
}

/** The step that has begun and whose gate has not passed; null: there is none. */
export function stepInFlight(state: RunState): StepState | null {
  const last = state.stages.at(-1)?.steps.at(-1);
  return last && last.done === null ? last : null;
}

/** The present step of the run; null after an interruption. */
export function stepUnderWay(state: RunState): StepState | null {
  const step = stepInFlight(state);
  return step !== null && isUnderWay(step) ? step : null;
}

/** Whether the run works on the step, or waits for its gate. */
export function isUnderWay({ interruptedAt, done }: StepState): boolean {
  return interruptedAt === null && done === null;
}

/** Until the end or the interruption of the step, in ms; null: neither has happened. */
export function stepTookMs({ startedAt, interruptedAt, done }: StepState): number | null {
  return done?.tookMs ?? (interruptedAt === null ? null : interruptedAt - startedAt);
}

/** The last ensemble that a stage reached completely. */
export function lastSafeEnsemble(state: RunState): Ensemble {
  const done = state.stages.findLast((stage) => stage.endedAt !== null && stage.number !== state.undoes);
  return state.plan.stages.find((stage) => stage.number === done?.number)?.ensemble ?? state.plan.from;
}

/** The observers when a stage begins. */
export function observersBefore(
  { plan, observers }: RunState,
  { number }: Pick<Stage, 'number'>,
): ObserverChange['from'] {
  const earlier = plan.stages.filter((stage) => stage.number < number);
  return observersAtEnd({ from: observers, to: [] }, earlier);
}

/** Hosts whose last step has no observed end. */
export function hostsOfOpenSteps(state: RunState): readonly Address[] {
  return lastSteps(state).flatMap(({ step, done }) => (done === null ? step.host : []));
}

/** Hosts whose last step is a stop. A schedule can start such a member again after other steps. */
export function stoppedHosts(state: RunState): readonly Address[] {
  return lastSteps(state).flatMap(({ step }) => (step.kind === 'stop' ? step.host : []));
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

/** Whether the gate before the first step of `stage` has passed. */
export function hasBegun(state: RunState, stage: Stage): boolean {
  return state.stages.some((begun) => begun.number === stage.number);
}

/** The id of the next step of `stage`. Steps are numbered as they are taken: `2.3` is the third of stage 2. */
export function nextStepId(state: RunState, stage: Stage): string {
  const taken = state.stages.find((begun) => begun.number === stage.number)?.steps.length ?? 0;
  return `${stage.number}.${taken + 1}`;
}

/** The hosts that start again from an empty disk in `stage`, because their data differed from the others'. */
export function reseedsOf(state: RunState, stage: Stage): readonly Address[] {
  return state.reseeds.filter((reseed) => reseed.stage === stage.number).map((reseed) => reseed.host);
}

/**
 * Whether a step of `stage` may leave the ensemble without a quorum. The operator has agreed to an outage only
 * in the stages for which the plan shows one. A rollback always may: a half-changed ensemble would be worse.
 */
export function acceptsOutage(state: RunState, { fullStop, steps }: Stage): boolean {
  return fullStop || steps.some((planned) => planned.failureTolerance < 0) || isRollback(state);
}
