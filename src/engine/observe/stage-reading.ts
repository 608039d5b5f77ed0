// The input and the result of reading the state of a stage, and the rules that both readers share.
//
// The run never trusts its journal about the state of a host: a step can have been interrupted, and a server
// can have crashed. It reads the state from the hosts. The journal only explains what is found, for example
// that zk2 is down because the run has stopped it.

import type { Address } from '../../model/ensemble.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import type { ServerState } from '../../model/stage.js';
import type { Stage } from '../../planner/plan.js';
import type { StageRules, StageState } from '../../planner/stage-state.js';
import type { StageWork } from '../../planner/work/stage-work.js';
import type { Failure } from '../contract/failure.js';
import type { HostObservation } from '../contract/observation.js';
import type { LoadedList } from '../journal/events.js';
import type { SeedContext } from './seed-state.js';

/** What the plan and the journal add to the observations. The preflight leaves out what only a run has. */
export interface StageContext {
  readonly stage: Stage;
  readonly work: StageWork;
  readonly family: ZooKeeperFamily;
  /** The stamp that the steps of this stage leave on a disk. */
  readonly stamp: string;
  /** Hosts with a step whose end the run has not observed. That step can be half done. */
  readonly openHosts: readonly Address[];
  /** Hosts whose server the run has stopped, and has not started again. */
  readonly stopped?: readonly Address[];
  /** Members whose data differed from the leader's. They start again from an empty disk. */
  readonly reseeds: readonly Address[];
  /** Members whose machines the operator has declared gone. The run does not log in to them. */
  readonly gone?: readonly Address[];
  /** Rules of the plan and of the platform. They become a part of the state. */
  readonly rules?: StageRules & Pick<StageState, 'isNewListFinal' | 'serviceGate'>;
  /** For each process that the run has observed before, the server list that it started with. */
  readonly loaded: readonly LoadedList[];
  /** The instance that each host had at its first step in this stage. */
  readonly replaced?: ReadonlyMap<Address, string>;
  /** Members that need their restart once more. */
  readonly repeats?: readonly Address[];
  readonly seeds?: SeedContext;
  /** Members that were down when the plan was made, and that the run must still start with their data. */
  readonly down?: readonly Address[];
  /** Outgoing members that the run may start again if they fail. */
  readonly startable?: readonly Address[];
  /** Whether the stage has begun. Until then, all members of `stage.from` must run, except those above. */
  readonly begun: boolean;
}

/** The observations match no state of the stage, so the run must not take a step. */
export interface RefusedState {
  readonly kind: 'refused';
  readonly failure: Failure;
}

export type StateReading =
  | {
      readonly kind: 'state';
      readonly stageState: StageState;
      /**
       * Running servers whose files an interrupted step has left wrong. The process has the new server list
       * and the file has another one, or `myid` would block the next start.
       */
      readonly unwritten: readonly Address[];
      /** The server lists of the processes that the run observes for the first time. */
      readonly loaded: readonly LoadedList[];
      /** The present instance of each host that has one. */
      readonly instances?: ReadonlyMap<Address, string>;
      /** The machines that are declared gone, and whose client ports have just accepted no connection. */
      readonly stillGone?: readonly Address[] | undefined;
    }
  | RefusedState;

/** The state of one server of a stage. */
export type ServerReading = { readonly kind: 'server'; readonly server: ServerState } | RefusedState;

export function refusedState(failure: Failure): RefusedState {
  return { kind: 'refused', failure };
}

/** The stamp of a member that starts again from an empty disk, because its data differed. */
export function reseedStamp(stamp: string): string {
  return `${stamp}/reseed`;
}

/**
 * False for a host that must still start from an empty disk in this stage. The stamp shows that it has done
 * so. An install that was interrupted before the first start has left the stamp but no data, and is repeated.
 */
export function isInstalled({ stage, stamp, reseeds, work }: StageContext, host: HostObservation): boolean {
  const isReseeded = reseeds.includes(host.address);
  if (!isReseeded && !stage.fresh.includes(host.address)) return true;
  // The StatefulSet starts a new pod on a new claim, and nothing can write a stamp before that.
  if (!isReseeded && work.kind === 'resize') return host.running;
  return host.stamp === (isReseeded ? reseedStamp(stamp) : stamp) && (host.running || host.hasData);
}

/** Whether the server is stopped, and neither a reboot nor a supervisor can bring it back. */
export function isFenced({ running, enabled, start }: HostObservation): boolean {
  return !running && !enabled && start !== 'allowed';
}

/**
 * Whether the member is down as planned, and a later step starts it. That step needs the member's data: an
 * empty server would vote for a leader that lacks acknowledged writes.
 */
export function awaitsStart({ down = [] }: StageContext, { address, hasData }: HostObservation): boolean {
  return hasData && down.includes(address);
}
