// A task is work around the stages: a preflight, a backup, the update of observers, a DNS change, a soak.
//
// The platform says which tasks a run has. The engine checks each task, performs it if it is not done, and
// checks it again (tasks/run-tasks.ts). A process can die at any moment, so a task must be safe to repeat.

import type { Address, Ensemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { Condition } from './expectation.js';
import type { Failure } from './failure.js';
import type { GateMoment, Outcome } from './platform.js';
import type { TaskOutputs, TaskPart, TaskProgress } from './task-data.js';
import type { AgentEvent, AgentRecords } from './task-data-dcos.js';
import type { IgnoredName, TaskKind } from './task-kinds.js';
import type { TaskAnswer, TaskQuestion } from './task-question.js';
import type { RunDisks } from './kept-disk.js';

export type TaskReading =
  /** `isRoutine`: the evidence has nothing unusual, or the report has it. Only a verbose log then prints it. */
  | {
      readonly kind: 'done';
      readonly evidence: readonly string[];
      readonly outputs?: TaskOutputs;
      readonly isRoutine?: boolean;
    }
  | { readonly kind: 'to-do'; readonly evidence: readonly string[] }
  /** The run must stop, unless the kind of the task is `ignorable` and the operator gave `--ignore KIND`. */
  | { readonly kind: 'refused'; readonly failure: Failure; readonly outputs?: TaskOutputs };

export type WatchEnd =
  | {
      readonly kind: 'held';
      /** The longest time for which any condition was not met. */
      readonly longestBreakMs: number;
      /** The growth of the epoch during the watch, or null if no server reports its epoch. */
      readonly elections: number | null;
    }
  | { readonly kind: 'failed'; readonly failure: Failure }
  | { readonly kind: 'interrupted' };

/** What the journal says about a task that has begun. */
export interface RecordedTask extends AgentRecords {
  readonly id: string;
  readonly kind: TaskKind;
  /** Null until a check has found the task done. */
  readonly done: { readonly outputs: TaskOutputs } | null;
}

/** The journal, for a long task that records its own progress so that `resume` continues in the middle. */
export interface TaskJournal {
  /** All tasks of the run that have begun, also in earlier processes. */
  readonly tasks: () => readonly RecordedTask[];
  /** Resolves when the record is on disk and `tasks` shows it. */
  readonly append: (event: AgentEvent) => Promise<void>;
}

/** The outputs of all tasks that are done. If two tasks write the same field, the later task wins. */
export function outputsOf({ tasks }: { readonly tasks: readonly RecordedTask[] }): TaskOutputs {
  return tasks.reduce<TaskOutputs>((outputs, task) => ({ ...outputs, ...task.done?.outputs }), {});
}

export interface TaskContext {
  /** The name of the run. */
  readonly run: string;
  /** The path of the cluster file, for commands in messages. */
  readonly clusterFile: string;
  /**
   * `<run>-<task>`. A task gives this name to the work that it starts on a host. After a `resume` it finds
   * that work again, and does not start it twice.
   */
  readonly id: string;
  /** Whether an earlier process of the run has begun this task. */
  readonly isResumed?: boolean;
  /** See {@link outputsOf}. */
  readonly outputs: TaskOutputs;
  readonly journal: TaskJournal;
  /** For the actions of the task. */
  readonly disks?: RunDisks | undefined;
  /** Whether the operator has requested a pause. A long task should then end soon, with an unknown outcome. */
  readonly pauseRequested: () => boolean;
  /** Aborts when the task must end at once. */
  readonly signal: AbortSignal;
  /** The time in ms since 1970. The clock can be set at any moment, so compute no duration from it. */
  readonly now: () => number;
  /** A time in ms from a clock that is never set, for durations. */
  readonly elapsedMs: () => number;
  readonly sleep: (ms: number, signal: AbortSignal) => Promise<void>;
  /** `--allow-task-loss`: Mesos tasks that end with the restart of their agent need no question. */
  readonly allowsTaskLoss: boolean;
  /** The checks that the operator ignores with `--ignore`. */
  readonly ignored?: readonly IgnoredName[] | undefined;
  /** `--clients-ready`: the clients know the new members, so the run need not wait for that. */
  readonly areClientsReady: boolean;
  /** Whether a person has confirmed the plan, and so expects a question that the run could do without. */
  readonly asksAboutClients?: boolean;
  /** Asks the operators, and waits for their answer. Only `perform` may call it. */
  readonly ask: (question: TaskQuestion) => Promise<TaskAnswer>;
  /** Shows the operator how far the task is. */
  readonly progress: (progress: TaskProgress) => void;
}

/** The part of the context that exists without a run. */
export type CheckContext = Pick<
  TaskContext,
  'clusterFile' | 'signal' | 'elapsedMs' | 'sleep' | 'allowsTaskLoss' | 'progress'
>;

/** One piece of work around the stages. */
export interface Task {
  /** Unique within the run, and the same after a `resume`: `2.configure`. No code parses it. */
  readonly id: string;
  readonly kind: TaskKind;
  /** With this name, `--ignore` means only this task, and not the others of its kind. */
  readonly narrowName?: IgnoredName;
  /** The server that the task starts or waits for. If the task fails, the run looks for the cause there. */
  readonly server?: Address;
  /** What the task does and why, as a sentence without its full stop. All parts have the same sentence. */
  readonly sentence: string;
  /** How long it takes, if that is far from the estimate for its kind. */
  readonly estimateMs?: number;
  /** Set when several tasks are one piece of work for the operator. */
  readonly part?: TaskPart;
  /** Set if the task only looks at the clients. It then needs no ensemble that has been stable for some time. */
  readonly isAboutClients?: true;
  /** Finds out whether the task is done. Changes nothing. */
  check(context: TaskContext): Promise<TaskReading>;
  /** Tells `plan` whether this task of `beforeRun` would refuse the run. See {@link alsoWithoutRun}. */
  readonly checkWithoutRun?: (context: CheckContext) => Promise<TaskReading>;
  /** Does the work that is left, and reports progress during long waits. */
  perform(context: TaskContext): Promise<Outcome>;
  /**
   * If a task has this method, a failed `perform` does not stop the run. The journal records that attempt as
   * `unknown`, and this method replaces the next check. So the task can still count as done, or refuse in a
   * way that the operator can ignore. Changes nothing.
   */
  checkAfterFailure?(context: TaskContext, reason: string): Promise<TaskReading>;
}

/** One check for the run and for `plan`, so that both refuse the same clusters. */
export function alsoWithoutRun(
  check: (context: CheckContext) => Promise<TaskReading>,
): Pick<Task, 'check' | 'checkWithoutRun'> {
  return { check, checkWithoutRun: check };
}

/** One sample of a gate, with what its run knows. */
export interface RunGateMoment
  extends GateMoment, Pick<TaskContext, 'run' | 'outputs' | 'signal' | 'elapsedMs' | 'sleep'> {
  readonly stage: Stage;
  /** Whether the stage has ended, as in the soak. */
  readonly isStageDone: boolean;
  /** The same in all samples of one gate. */
  readonly gate: symbol;
  readonly platformConditions: readonly Condition[];
  readonly ignored: readonly IgnoredName[];
}

/** The tasks of a run, and when they come. The functions must give the same tasks after a `resume`. */
export interface RunTasks {
  /** Why no process may begin, resume or roll back this run now. It is asked before the consent. Read-only. */
  readonly obstacle?: (ignored: readonly IgnoredName[], signal: AbortSignal) => Promise<Failure | null>;
  /** Once, before the first change: read-only checks, audits and backups. */
  beforeRun(): readonly Task[];
  /** Before the steps of a stage, also of the stage that a rollback adds. */
  beforeStage(stage: Stage): readonly Task[];
  /**
   * When the ensemble of `stage` is reached, before the next stage begins. `next` is the ensemble that the
   * next stage will reach, or null after the last stage.
   */
  afterStage(stage: Stage, next: Ensemble | null): readonly Task[];
  /** After the last stage. `stages` are those that `afterStage` was called for: all but an undone one. */
  afterRun(stages: readonly Stage[]): readonly Task[];
  /**
   * Conditions that compare with what a task has found, such as the agents that were active. They count before a serving member
   * stops, at the end of a stage and while the run only watches. No gate before a start or within a rollback has them. Read-only.
   */
  readonly conditions?: (moment: RunGateMoment) => Promise<readonly Condition[]>;
  /** For how long the run watches the ensemble after `afterRun`, unless `--soak` says it (tasks/soak.ts). */
  readonly soakMs?: number;
  /** The last tasks of the run. They come also if it has no soak. */
  afterSoak?(stages: readonly Stage[]): readonly Task[];
  /** Set if the run must wait and only watch after each changed member (tasks/quiet-time.ts). */
  readonly settleMs?: number | undefined;
  /** For a recovery, which can't be rolled back: the commands that begin another one instead. Read-only. */
  otherRecoveries?(
    state: Pick<TaskContext, 'run' | 'clusterFile' | 'signal'> & { readonly tasks: readonly RecordedTask[] },
  ): Promise<NonNullable<Failure['commands']>>;
}
