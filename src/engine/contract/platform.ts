// The port between the engine and a kind of cluster: observations of hosts, and actions on them.

import type { Address, Ensemble } from '../../model/ensemble.js';
import type { RoundTrip, ServiceObservation } from '../../model/server-report.js';
import type { Action } from './action.js';
import type { DependentState, StepShortcuts } from './dependent.js';
import type { Examination, ExamRequest } from './examination.js';
import type { Condition, Expectation } from './expectation.js';
import type { OfferedOption } from './host-problem.js';
import type { HostObservation, HostQuestions, HostUnknown, SeedObservation } from './observation.js';
import type { ServiceStatus } from './service-status.js';
import type { TaskOutputs } from './task-data.js';
import type { IgnoredName } from './task-kinds.js';
import type { KeptAfterLoss, RunDisks } from './kept-disk.js';

/**
 * `unknown` is neither success nor failure. After a broken SSH connection, for example, the script can have done nothing, a
 * part, or everything. The caller observes the host before it repeats the action.
 */
export type Outcome =
  | { readonly kind: 'done'; readonly evidence: readonly string[] }
  | {
      readonly kind: 'failed' | 'unknown';
      readonly reason: string;
      readonly evidence: readonly string[];
      /** What to correct, as an instruction. */
      readonly remedy: string;
      /** The option of `resume` that goes on without the correction. */
      readonly option?: OfferedOption;
    };

export interface ActionContext {
  /** `<run>-<step>`. A script that outlives the connection gets this name, so that a repetition waits for it. */
  readonly id: string;
  /** The name of the run. Absent: the action is no step. */
  readonly run?: string;
  /** Outputs of the run's tasks that are done. */
  readonly outputs: TaskOutputs;
  /** The checks that the operator ignores with `--ignore`. */
  readonly ignored?: readonly IgnoredName[] | undefined;
  /** Absent: the action is no step, or the step has no shortcuts. */
  readonly shortcuts?: StepShortcuts | undefined;
  /** The instance that the step has journalled. The action must stop no other one. */
  readonly instance?: string | undefined;
  /** Whether the member is down by the plan, but no step has stopped it. Its service manager can have started it again. */
  readonly mayHaveRestarted?: boolean;
  /** Absent outside a run: an action then keeps the files of each disk that it empties. */
  readonly disks?: RunDisks | undefined;
  /**
   * Set if the server leads, and the election after its stop can stall. An action that starts the server again calls it after the
   * stop, and before anything that can start it. Unless the result is null, the server stays stopped.
   */
  readonly awaitSuccessor?: (() => Promise<Exclude<Outcome, { kind: 'done' }> | null>) | undefined;
  /** Set for each step up to the last stop of a full stop: the server list with which the servers return. */
  readonly fullStopTo?: Ensemble | undefined;
  readonly signal: AbortSignal;
  /** Whether the operator has requested a pause. An action that waits for a person then ends with an unknown outcome. */
  readonly pauseRequested?: () => boolean;
  /** Shows how far the action is, as one line. */
  readonly say?: (text: string) => void;
  /** Tells the operator what the action needs from a person. Unlike `say`, it shows at once, and also with `--quiet`. */
  readonly request?: ((text: string) => void) | undefined;
}

/** What a gate expects and observes at one moment. */
export interface GateMoment {
  readonly expectation: Expectation;
  readonly services: ReadonlyMap<Address, ServiceObservation>;
}

/**
 * A kind of cluster. A platform observes and acts on one host at a time, and leaves the order of steps and all rules of safety
 * to the engine. No method throws because of the cluster: it returns what it could not find out.
 */
export interface Platform {
  /** Asks the server on its client port. Read-only, and takes at most 2 s. */
  observeService(address: Address, signal: AbortSignal): Promise<ServiceObservation>;
  /** Reads the process and the files of the server on its host. Read-only, and takes at most 10 s. */
  observeHost(
    address: Address,
    signal: AbortSignal,
    questions?: HostQuestions,
  ): Promise<HostObservation | HostUnknown>;
  perform(action: Action, context: ActionContext): Promise<Outcome>;
  /** Gives a server a new process, with the files that it has. Absent: no election on this platform can stall. */
  readonly restartProcess?: (address: Address, signal: AbortSignal) => Promise<Outcome>;
  /**
   * The one examination of hosts: whether the members could start again and survive an election, why one does not serve, and
   * what the steps of a plan need. It changes no file and no node. Only a deep one takes longer than 30 s, or one that finds other znodes.
   */
  examine(request: ExamRequest, signal: AbortSignal): Promise<Examination>;
  /** Copies the snapshots and logs of a running or stopped server to a folder on its host, if that leaves the server enough space. */
  keepFiles(address: Address, signal: AbortSignal): Promise<KeptAfterLoss>;
  /**
   * The platform's own conditions for a gate, such as a recovered Mesos registrar. Changes no file and no server, and takes at
   * most 30 s.
   */
  furtherConditions(moment: GateMoment, signal: AbortSignal): Promise<readonly Condition[]>;
  /** Null: a new member can't copy the data before it joins. */
  readonly seeds: PlatformSeeds | null;
  /** Null: no service on the members depends on ZooKeeper. */
  readonly dependent: PlatformDependent | null;
  /** Writes a node through each address, reads it through the next address after a `sync`, and deletes it. */
  roundTrip(addresses: readonly Address[], signal: AbortSignal): Promise<RoundTrip>;
}

export interface PlatformSeeds {
  /** How much the seed on `address` has copied from the member `source`, if that is known. Read-only, at most 10 s. */
  observe(address: Address, source: Address, signal: AbortSignal): Promise<SeedObservation | null>;
  /** Ends the seed beside the member on `address` and deletes its files, if there is one. The member stays as it is. */
  removeBeside(address: Address, signal: AbortSignal): Promise<void>;
}

export interface PlatformDependent {
  /** Asks the service on `address`, if need be through one of `members`. Read-only, and takes at most 3 s. */
  readonly observe: (
    address: Address,
    members: readonly Address[],
    signal: AbortSignal,
  ) => Promise<DependentState>;
  /** The service as `status` reports it. Read-only. */
  status(members: readonly Address[], signal: AbortSignal): Promise<ServiceStatus['dependent']>;
  /** Restarts only this service on `address`, if it runs. Null, or why that is not known to have begun. */
  restart(address: Address, signal: AbortSignal): Promise<string | null>;
  /**
   * Whether it can run on every member at this point of the stage. On DC/OS it waits until all masters have the same list,
   * and the run must not take a quiet time in that state. Pure.
   */
  runsEverywhere(moment: GateMoment): boolean;
}
