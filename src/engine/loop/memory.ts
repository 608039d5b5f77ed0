// What a process remembers between the rounds of its stages.
//
// Nothing here is needed for safety. A process that resumes a run starts with an empty memory: it then waits a little
// longer at its first gate, and compares the remaining steps with the plan instead of with the previous round.

import type { StepAction } from '../journal/events.js';
import type { Address } from '../../model/ensemble.js';
import type { DigestTrack } from '../observe/digest-tracks.js';
import type { PassedCheck } from '../observe/preflight.js';

export interface Memory {
  /** The steps that should come next. If the proof finds another order, the run journals that. */
  expectedSteps: readonly StepAction[] | 'as planned' | 'anything';
  /**
   * The last epoch in which a gate has seen the ensemble stable for the whole `settings.holdMs`. Until the next election
   * changes the epoch, later gates need not wait that long again.
   */
  stableEpoch: number | null;
  /** The last epoch in which a new member has started without that wait, which then runs while it copies (`overlap.ts`). */
  owedEpoch: number | null;
  /** The deep check with which this process has begun the run, until the first stage has asked for it. */
  preflightCheck: PassedCheck | null;
  /** The constant counts of wrong digests at the last gate, without the host of the step after it. */
  digests: Map<Address, DigestTrack>;
  /** When the data of the members were last compared: see `compare-members.ts`. */
  compared: { readonly stage: number; readonly epoch: number | null; readonly starts: number } | null;
  /** Whether that comparison had digests. A server with `digest.enabled=false` also reports a count of wrong ones. */
  hasDigests: boolean;
  /** The last epoch in which the logs of the members had no hole: see `log-holes.ts`. */
  wholeLogsIn: number | null;
  /** Whether this process has taken the remedy `renew-log` of `model/releases.ts`. */
  hasRenewedLog: boolean;
  /** When this process began its last step, by `elapsedMs`. */
  stepBegunMs: number | null;
  /** The unread members for which the next step waits, and since when by `elapsedMs`. */
  unread: { readonly members: readonly Address[]; readonly sinceMs: number } | null;
  /** How many further faults the last proof tolerated. */
  provedFaults: number | null;
  /** How many gates have failed only because a member that counts as down has come or gone. */
  downChanges: number;
  /** For each restart of a stuck leader of the dependent service, the number of its stage. */
  readonly stuckIn: number[];
  /** The members that have served at a gate before a step. */
  readonly served: Set<Address>;
}

export function emptyMemory(): Memory {
  return {
    expectedSteps: 'as planned',
    stableEpoch: null,
    owedEpoch: null,
    preflightCheck: null,
    digests: new Map(),
    compared: null,
    hasDigests: false,
    wholeLogsIn: null,
    hasRenewedLog: false,
    stepBegunMs: null,
    unread: null,
    provedFaults: null,
    downChanges: 0,
    stuckIn: [],
    served: new Set(),
  };
}
