// The port between the engine and a kind of cluster: observations of hosts, and actions on them.

import type { Address } from '../../model/ensemble.js';
import type { RoundTrip, ServiceObservation } from '../../model/server-report.js';
import type { Plan } from '../../planner/plan.js';
import type { Action } from './action.js';
import type { Condition, Expectation } from './expectation.js';
import type { HostFault } from './host-fault.js';
import type { HostObservation, HostQuestions, HostUnknown, SeedObservation } from './observation.js';
import type { TaskOutputs } from './task-data.js';
import type { TaskKind } from './task-kinds.js';
import type { FormerAction } from './former-action.js';

/** `unknown`, for example after a broken connection, is neither success nor failure: observe before you repeat. */
export type Outcome =
  | { readonly kind: 'done'; readonly evidence: readonly string[] }
  | {
      readonly kind: 'failed' | 'unknown';
      readonly reason: string;
      readonly evidence: readonly string[];
      /** What to correct, as an instruction. */
      readonly remedy: string;
    };

export interface ActionContext {
  /** `<run>-<step>`: the name of what the action starts on hosts, so that it is found again and never started twice. */
  readonly id: string;
  /** Outputs of the run's tasks that are done. */
  readonly outputs: TaskOutputs;
  /** The checks that the operator ignores; absent: none. */
  readonly ignored?: readonly TaskKind[] | undefined;
  readonly signal: AbortSignal;
  /** Shows how far the action is, as one line. */
  readonly say?: (text: string) => void;
}

/** What a gate expects and observes at one moment. */
export interface GateMoment {
  readonly expectation: Expectation;
  readonly services: ReadonlyMap<Address, ServiceObservation>;
}

export type PlannedSteps = Pick<Plan, 'from' | 'gone' | 'quorumKerberos' | 'stages'>;

/** A kind of cluster. It knows nothing of order or safety. No method throws because of the cluster. */
export interface Platform {
  /** Read-only, at most 2 s. */
  observeService(address: Address, signal: AbortSignal): Promise<ServiceObservation>;
  /** Read-only, at most 10 s. */
  observeHost(
    address: Address,
    signal: AbortSignal,
    questions?: HostQuestions,
  ): Promise<HostObservation | HostUnknown>;
  perform(action: Action | FormerAction, context: ActionContext): Promise<Outcome>;
  /**
   * What the steps of `plan` need and the hosts lack. Read-only, at most 30 s. `observeHost` reports unreachable hosts.
   * Absent: a preflight task checks the hosts.
   */
  checkHosts?(plan: PlannedSteps, signal: AbortSignal): Promise<readonly HostFault[]>;
  /** Further conditions before the next step. Changes no file and no server, and takes at most 30 s. */
  furtherConditions?(moment: GateMoment, signal: AbortSignal): Promise<readonly Condition[]>;
  /** What `address` has copied from the member `source`; null: not known. Read-only, at most 10 s. Absent: never known. */
  observeSeed?(address: Address, source: Address, signal: AbortSignal): Promise<SeedObservation | null>;
  /** Ends the seed beside a member and deletes its files, if there is one. Changes no member. Absent: no member has such a seed. */
  removeSecondServer?(address: Address, signal: AbortSignal): Promise<void>;
  /** Whether all services of every member can run now; absent: always. Pure. */
  isComplete?(moment: GateMoment): boolean;
  /** Writes a node through each address, reads it through the next one after a sync, and deletes it. */
  roundTrip(addresses: readonly Address[], signal: AbortSignal): Promise<RoundTrip>;
}
