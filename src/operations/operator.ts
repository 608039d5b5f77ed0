// The person or program that an operation works for: it answers questions and receives events.

import type { ApprovalRequest, ApprovalDecision } from '../engine/contract/approvals.js';
import type { TaskProgress } from '../engine/contract/task-data.js';
import type { DependentReading } from '../engine/contract/dependent.js';
import type { GateProgress } from '../engine/gate/wait-for-gate.js';
import type { JournalRecord } from '../engine/journal/events.js';
import type { RunState } from '../engine/journal/run-state.js';
import type { Services } from '../engine/observe/cluster-snapshot.js';
import type { Address } from '../model/ensemble.js';
import type { WriteProbeReading } from '../model/write-probe.js';
import type { ConfirmedRisk } from '../planner/confirmed-risks.js';
import type { Finding, Plan } from '../planner/plan.js';
import type { OfferedOption } from '../engine/contract/host-problem.js';
import type { OfferedCommand } from '../engine/contract/next-command.js';
import type { WaitCause } from '../engine/journal/live-state.js';

/**
 * Every member is optional. An operator without `confirm` consents to nothing, so `apply` changes nothing.
 */
export interface Operator {
  /** Who the journal and the cluster's lock name. Default: `user@host` of this process. */
  readonly name?: string;
  /** Decides whether `apply` starts its run. Nothing has been changed before the answer. */
  readonly confirm?: Callback<Review, Confirmation | Promise<Confirmation>>;
  /**
   * Decides about a stage, a step, or the early end of a quiet time. `false` pauses the run. Meanwhile
   * `succession approve` and the dashboard can decide too, and without this function only they can.
   * `closed` is aborted when the run no longer waits for the answer.
   */
  readonly approve?: (
    request: ApprovalRequest & { readonly run: string },
    closed: AbortSignal,
  ) => boolean | ApprovalDecision | Promise<boolean | ApprovalDecision>;
  /** False if `approve` reaches nobody, as in a script. A task then asks no question, unless the run has approvals. */
  readonly canAnswer?: boolean;
  /** Like `approve`, when the soak begins. `true` ends the soak. To let it last, answer only after `closed`. */
  readonly endSoak?: NonNullable<Operator['approve']>;
  /** A run calls this often. After `true` it completes its current step, and pauses. */
  readonly isPauseRequested?: () => boolean;
  /** Gets the name of a new run. The operation waits for this function before it creates anything. */
  readonly beforeRun?: (run: string) => void | Promise<void>;
  /** Gets each event. A slow function delays the run. If it is async, the run does not wait for its promise. */
  readonly onEvent?: Callback<OperationEvent, unknown>;
}

/** A plan, and what the operator must know about the hosts. */
export interface AnnotatedPlan {
  readonly plan: Plan;
  /** A sentence each. */
  readonly notes: readonly string[];
  /** Whether a member does not respond to this machine, and the plan assumes that it is healthy. */
  readonly assumesHealth: boolean;
  /** Why `apply` would not start now, a clause each. Absent without a cluster, or if there is nothing to change. */
  readonly notReady?: readonly string[];
  /** If there is only one such reason: the one of `notes` that is about it, and what to do. */
  readonly correction?: { readonly note: string; readonly instruction: string };
  /** Options of `apply` that `notes` offer under a condition. */
  readonly offeredOptions?: readonly OfferedOption[];
  /** The commands that bring back the disks which the run will keep, and that free their space. */
  readonly laterCommands?: readonly OfferedCommand[];
  /** The command that saves ZooKeeper's data. Absent without a cluster, or if the run saves them itself. */
  readonly backup?: OfferedCommand;
  /** DC/OS: how many agents an update of the agents restarts. Absent if they were not read. */
  readonly agentCount?: number;
}

/** `unreachable`: no plan is safe; the findings and alternatives of `plan` say why, and what helps. */
export interface Planned extends AnnotatedPlan {
  readonly kind: 'planned' | 'nothing-to-do' | 'unreachable';
}

/** The proved plan that `apply` is about to run. */
export interface Review extends AnnotatedPlan {
  /** The name of the cluster. */
  readonly cluster: string;
  /** Each of them needs its own consent. */
  readonly risks: readonly ConfirmedRisk[];
}

/** `true` starts a plan without risks. A plan with risks starts only if `acceptedRisks` names all of them. */
export type Confirmation = boolean | { readonly acceptedRisks: readonly ConfirmedRisk['kind'][] };

/** What an operation reports while it works. Later releases can add kinds. */
export type OperationEvent =
  /** Text for people. A warning needs their attention. */
  | { readonly kind: 'note' | 'warning'; readonly lines: readonly string[] }
  /** A value in the given plan differs from the value that the operation has derived, and uses. */
  | { readonly kind: 'finding'; readonly finding: Finding }
  /** Planning or proving, which blocks the event loop in between. */
  | { readonly kind: 'calculation-began' | 'calculation-ended' }
  /** `stage` is 0 while the planner searches for the stages. */
  | { readonly kind: 'proving'; readonly stage: number; readonly stages: number }
  /** The servers of a rehearsal have been started. A spare host has no id. */
  | {
      readonly kind: 'lab-started';
      readonly hosts: readonly {
        readonly id: number | null;
        readonly address: Address;
        readonly standIn: string;
      }[];
    }
  /** A line of `events.log` of a simulation. */
  | { readonly kind: 'simulation-event'; readonly line: string }
  | RunAttached
  | RunProgress
  /** The operation no longer drives the run. Its result follows. */
  | { readonly kind: 'run-detached' };

/** The operation begins to drive a new or a continued run. */
export interface RunAttached {
  readonly kind: 'run-attached';
  readonly run: string;
  readonly isSimulated: boolean;
  /** The run's clock, in ms since the epoch. It is virtual in a simulation. */
  readonly now: () => number;
  /** What the write probe has measured so far. */
  readonly readWrites: () => WriteProbeReading;
}

/** The events between `run-attached` and `run-detached`. */
export type RunProgress =
  /** A record of the journal is on the disk. `state` includes it. */
  | { readonly kind: 'record'; readonly record: JournalRecord; readonly state: RunState }
  /** The run waits until the conditions for its next step are met. */
  | { readonly kind: 'gate'; readonly progress: GateProgress }
  /** What the servers report while the run waits at no gate. */
  | { readonly kind: 'servers'; readonly services: Services }
  /** What the run observes of Mesos, on DC/OS. */
  | { readonly kind: 'mesos'; readonly reading: DependentReading }
  | { readonly kind: 'task'; readonly progress: TaskProgress }
  /** What the run waits for before it can take the cluster's lock. */
  | { readonly kind: 'waiting'; readonly text: string }
  /** What the operator must do before a step can go on, such as a change of the chart. */
  | { readonly kind: 'request'; readonly text: string }
  /** Why a wait takes longer than planned. Null: the cause has gone, or the wait has ended. */
  | { readonly kind: 'cause'; readonly cause: WaitCause | null }
  /** The run is not affected. */
  | { readonly kind: 'notification-failed'; readonly text: string };

/**
 * A function of the caller. Its argument gets new variants in later releases, such as a new version of plans. As the type
 * of a method, this also accepts a function that was declared with the argument of an earlier release.
 */
export type Callback<Argument, Result> = { call(argument: Argument): Result }['call'];
