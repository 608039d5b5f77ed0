// The input of a proof: the state of a stage, and its remaining steps in their order.

import type { Address, Ensemble } from '../../model/ensemble.js';
import type { ServerState, StepKind } from '../../model/stage.js';
import type { StageEnsembles } from './topology.js';

/** The gate after the step waits until exactly the servers in `serving` serve. A seed changes no member. */
export interface ScriptStep {
  readonly kind: Exclude<StepKind, 'seed'>;
  readonly host: Address;
  readonly serving: readonly Address[];
}

/** What a run observes when it asks every server. */
export interface ObservedState {
  readonly servers: readonly ServerState[];
  /** Null if no server leads, or the leader is unknown. */
  readonly leader: Address | null;
  readonly serving: readonly Address[];
  /**
   * For a stage by reconfiguration: the active server list. It can be between `from` and `to`. All members
   * share it, so `holds` only says which servers are in it.
   */
  readonly configuration?: Ensemble;
}

/** Whether this is the state of a stage by reconfiguration. For a `Stage`, use `isByReconfiguration`. */
export function isReconfigureState<State extends Pick<ObservedState, 'configuration'>>(
  state: State,
): state is State & { readonly configuration: Ensemble } {
  return state.configuration !== undefined;
}

export interface Script extends StageEnsembles, ObservedState {
  readonly steps: readonly ScriptStep[];
}
