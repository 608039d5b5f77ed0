// The port for work around the stages: preflight, configuration, certificates, agents, DNS, soak.

import type { Address } from '../../model/ensemble.js';
import type { Ensemble } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import type { Failure } from './failure.js';
import type { GateHost } from '../gate/wait-for-gate.js';
import type { Outcome } from './platform.js';
import type { TaskKind } from './task-kinds.js';
import type { AgentResult, AgentsLeft, TaskOutputs, TaskPart, TaskProgress } from './task-data.js';

/** State of a task, from fresh observations. */
export type TaskReading =
  /** Nothing is left to do. */
  | { readonly kind: 'done'; readonly evidence: readonly string[]; readonly outputs?: TaskOutputs }
  | { readonly kind: 'to-do'; readonly evidence: readonly string[] }
  /** The run must stop. The operator can ignore it with `--ignore KIND` when its kind is `ignorable`. */
  | { readonly kind: 'refused'; readonly failure: Failure };

/** How a watch of the ensemble ended. Times in ms. */
export type WatchEnd =
  /** `elections`: counted by epochs; null when no server reports its epoch. `longestBreakMs`: of any condition. */
  | { readonly kind: 'held'; readonly longestBreakMs: number; readonly elections: number | null }
  | { readonly kind: 'failed'; readonly failure: Failure }
  | { readonly kind: 'interrupted' };

/** The records of a round over the agents. Each is on disk when its promise resolves. */
export interface AgentLog {
  /** The results of this task in their order, also those of earlier processes. The last one of an agent counts. */
  results(): readonly AgentResult[];
  /** The agents that the preflight or any round of this run has selected. Mesos can have forgotten them. */
  known(): readonly Address[];
  /** Before the first of these agents is changed. From then on they are `known`. */
  listed(agents: readonly Address[], down: AgentsLeft): Promise<void>;
  ended(result: AgentResult): Promise<void>;
  /** Whether the run has stopped for this task since its last result. Only then does the operator know its failures. */
  hasStopped(): boolean;
  /** Whether the operator has requested a pause: no further agent begins. */
  isPausing(): boolean;
}

/** What a task can use. */
export interface TaskContext extends Pick<GateHost, 'now' | 'elapsedMs' | 'sleep'> {
  /** Id of the run. */
  readonly run: string;
  /** Path of the cluster file, for commands in messages. */
  readonly clusterFile: string;
  /** `<run>-<task>`: names what is started on hosts, so that it is found again and never started twice. */
  readonly id: string;
  /** Outputs of the tasks that are done; later ones replace earlier ones. */
  readonly outputs: TaskOutputs;
  readonly signal: AbortSignal;
  /** Shows how far the task is. The journal keeps the last `agents` progress. */
  readonly progress: (progress: TaskProgress) => void;
  readonly agentLog: AgentLog;
  /**
   * Waits until every condition of the ensemble holds as between two steps, then watches for `holdMs`. A break that
   * lasts is a failure.
   */
  readonly watchEnsemble: (holdMs: number) => Promise<WatchEnd>;
}

/** A piece of such work. Looked at before and after it is performed; safe to repeat. */
export interface Task {
  /** Unique within the run, and the same after a resume: `2.configure`. Never parsed. */
  readonly id: string;
  readonly kind: TaskKind;
  /** What is done and why, as a sentence without its full stop. The same for all parts. */
  readonly sentence: string;
  /** Set when several tasks are one piece of work. */
  readonly part?: TaskPart;
  /** Duration of a task that only waits, in ms; absent: as long as it takes. */
  readonly lastsMs?: number;
  /** Read-only. */
  look(context: TaskContext): Promise<TaskReading>;
  /** Does what is to do. Reports progress during long waits. */
  perform(context: TaskContext): Promise<Outcome>;
}

/** The tasks of a run, and when they come. Pure: the same answers after a resume. */
export interface RunTasks {
  /** Once, before anything is changed: read-only checks, audits, backups. */
  beforeRun(): readonly Task[];
  /** Before the steps of a stage (or of the one that undoes it). */
  beforeStage(stage: Stage): readonly Task[];
  /** When the stage's ensemble is reached, before the next stage begins. `next`: the ensemble after the following stage, or null. */
  afterStage(stage: Stage, next: Ensemble | null): readonly Task[];
  /** After the last stage. */
  afterRun(): readonly Task[];
  /** The quiet time after each changed member, in ms; absent: none. */
  readonly settleMs?: number | undefined;
}
