// The bounds and the result of a proof.

import type { FaultBounds } from './explorer/protocol-model.js';
import type { LogRule } from './mesos-log/model.js';
import type { BrokenRule } from './zookeeper/model.js';
import type { EnsembleTraceStep } from './zookeeper/trace.js';

export interface ProofBounds extends FaultBounds {
  /** The exploration stops after this number of states; `defaultMaxStates` by default. */
  readonly maxStates?: number;
}

/** `stale-server` needs no exploration: see planner/verify/stale-refutation.ts. */
export type AnyRule = BrokenRule | LogRule | 'stale-server';

/** A store that the members replicate by a quorum. Each has its own proof. */
export type Replicated = 'zookeeper' | 'mesos-log';

export interface Refutation {
  readonly broken: AnyRule;
  /** One entry for each event, and how the rule is broken. */
  readonly counterexample: readonly string[];
  /**
   * The events in a form that a rehearsal can repeat. Only for stages by restart, and empty for Mesos' log.
   */
  readonly trace: readonly EnsembleTraceStep[];
  /** The index of the last step that was started; -1 if none was. */
  readonly step: number;
  /** Whether the rule is broken before the first event. Then the script did not cause it. */
  readonly atStart: boolean;
}

export interface ScriptProof {
  /**
   * `cut-short`: more states than allowed, more servers than the model can have, or a mixture of versions
   * that it lacks.
   */
  readonly verdict: 'safe' | 'unsafe' | 'cut-short';
  readonly refutation: Refutation | null;
  readonly states: number;
  readonly transitions: number;
  /** Memory at the end, in bytes. */
  readonly bytes: number;
}
