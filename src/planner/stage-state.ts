// The state of a stage at one moment. The scheduler searches it, and the engine observes it.

import { type Address, idOf } from '../model/ensemble.js';
import { familyOf } from '../model/family.js';
import type { ObservedState } from '../proof/zookeeper/script.js';
import { isGone, type StageEnsembles, topologyOf } from '../proof/zookeeper/topology.js';
import type { Plan, Stage } from './plan.js';

/** A stage and its present state. Servers are all addresses of `from` and `to`. */
export interface StageState extends StageEnsembles, Omit<ObservedState, 'serving'> {
  readonly fullStop: boolean;
  /**
   * The serving members, if they were observed. Otherwise they are inferred from the leader. A server that restarted by
   * itself with the old list can run but be unable to join.
   */
  readonly serving?: readonly Address[];
  /** Hosts that copy the data as unlisted observers before they are installed; absent: none. */
  readonly seeds?: readonly Address[];
  /** With `reconfigEnabled=true`, a seed takes over the leader's list and follows without a vote (`QuorumPeer.updateLearnerType`). */
  readonly seedsFollow?: true;
  /** A member with the new list can't get the old one back in this stage. */
  readonly isNewListFinal?: true;
  /** Outgoing members that have failed during the run. They start again if that saves an outage. Absent: none. */
  readonly startable?: readonly Address[];
}

/**
 * The state at the start of a stage: all members of `from` run with it, except those that are down or lost, and no new
 * member is installed.
 */
export function stateAtStart(stage: Omit<StageState, 'servers'>, down: readonly Address[] = []): StageState {
  const servers = topologyOf(stage).addresses.map((address) => {
    const member = idOf(stage.from, address) !== undefined;
    const isDone = stage.restarts?.includes(address) === false;
    return {
      address,
      holds: isDone ? ('to' as const) : member ? ('from' as const) : ('nothing' as const),
      running: member && !down.includes(address) && !isGone(stage, address),
      fenced: isGone(stage, address),
      installed: !stage.fresh.includes(address),
    };
  });
  return { ...stage, servers };
}

/** A plan or its draft. */
interface KerberosPlan extends Pick<Plan, 'observers'> {
  readonly quorumKerberos?: boolean | undefined;
  readonly stages: readonly Pick<Stage, 'admits'>[];
}

/** What changes the rules of a stage. */
export type StageRules = Pick<StageEnsembles, 'admitted' | 'addsObservers' | 'restarts' | 'nextFamily'> &
  Partial<Pick<StageEnsembles, 'family'>>;

/**
 * The rules of a stage, besides its ensembles. With Kerberos between the servers, members accept only present observers, and hosts
 * that a stage of the kind `admit` adds to their lists.
 */
export function rulesOf(
  { quorumKerberos, observers, stages }: KerberosPlan,
  { kind, fresh, restarts, upgrade }: Pick<Stage, 'kind' | 'fresh' | 'restarts' | 'upgrade'>,
): StageRules {
  const [family, nextFamily] = [familyOf(upgrade?.from ?? ''), familyOf(upgrade?.to ?? '')];
  // A restart brings no new host.
  if (restarts !== undefined) return { restarts, ...(family && nextFamily && { family, nextFamily }) };
  if (quorumKerberos !== true) return {};
  const listed = [...(observers?.from ?? []), ...stages.flatMap(({ admits = [] }) => admits)];
  return {
    admitted: fresh.filter((address) => idOf(listed, address) !== undefined),
    ...(kind === 'admit' ? { addsObservers: true } : {}),
  };
}

/** Members of `down` that no earlier stage has started with an empty disk. */
export function notRebuiltYet(
  down: readonly Address[],
  earlier: readonly { readonly fresh: readonly Address[] }[],
): readonly Address[] {
  const renewed = new Set(earlier.flatMap((stage) => stage.fresh));
  return down.filter((address) => !renewed.has(address));
}

/** Members that are down and stay in the ensemble: the plan starts them. */
export function startedBy({ down, gone, to }: Pick<Plan, 'down' | 'gone' | 'to'>): readonly Address[] {
  return down.filter((address) => !gone.includes(address) && idOf(to, address) !== undefined);
}

/** Members whose machines are lost at the start of this stage. For a rollback, those of the original stage. */
export function goneIn(
  { gone, stages }: Pick<Plan, 'gone' | 'stages'>,
  { number }: Pick<Stage, 'number'>,
): readonly Address[] {
  return notRebuiltYet(
    gone,
    stages.filter((stage) => stage.number < number),
  );
}
