// The state of a stage at one moment. The scheduler searches it, and the engine observes it.

import { type Address, idOf, type Member, noObservers } from '../model/ensemble.js';
import type { ObservedState } from '../proof/zookeeper/script.js';
import { type ByList, isGone, type StageEnsembles, topologyOf } from '../proof/zookeeper/topology.js';
import type { Plan, ServiceGate, Stage } from './plan.js';
import { plannedReleases, type ReleaseRules, releaseRules } from './stage-releases.js';
import { emptyHostsOf, fullStopReleaseOf, type StageWork, workOf, workOn } from './work/stage-work.js';

/** A stage and its present state. Servers are all addresses of `from` and `to`. */
export interface StageState extends StageEnsembles, Omit<ObservedState, 'serving'> {
  /** Whether all servers stop in any case. See `isRequestedFullStop`. */
  readonly fullStop: boolean;
  /**
   * Whether a server must stop when its leader ends, before its step in the stage and after it. The order is then a full
   * stop if a leader must end. Absent: no.
   */
  readonly mustNotOutlive?: ByList<boolean>;
  /** With `mustNotOutlive`, and while no leader can serve: the servers that have run since the last one did. Absent: not known. */
  readonly stale?: readonly Address[];
  /**
   * The serving members, if they were observed. Otherwise they are inferred from the leader. A server that
   * restarted by itself with the old list can run but be unable to join.
   */
  readonly serving?: readonly Address[];
  /** Hosts that copy the data as unlisted observers before they are installed; absent: none. */
  readonly seeds?: readonly Address[];
  /**
   * With `reconfigEnabled=true`, a seed takes over the leader's list and follows without a vote
   * (`QuorumPeer.updateLearnerType`).
   */
  readonly seedsFollow?: true;
  /** A member with the new list can't get the old one back in this stage. */
  readonly isNewListFinal?: true;
  /**
   * Outgoing members that have failed during the run. They start again if that saves an outage. Absent: none.
   */
  readonly startable?: readonly Address[];
  /** When the dependent service of a restarted member starts. Absent: the order of the steps ignores that service. */
  readonly serviceGate?: ServiceGate;
  /** The member that leads the dependent service. It restarts last where the order is free. Absent: not known. */
  readonly dependentLeader?: Address;
  /** The members that clients know. Where the order is free, one of them always serves. Absent: that does not matter. */
  readonly known?: readonly Address[];
  /** Members that `servers` has as down, although a step must still make that true. Absent: none. */
  readonly idle?: readonly IdleMember[];
}

/** A member that does not serve, and the step that it needs before all others. */
export interface IdleMember {
  readonly address: Address;
  /** `none`: its own step replaces the host as a whole, and that stops the process. */
  readonly step: 'stop' | 'fence' | 'none';
}

/**
 * The state at the start of a stage: all members of `from` run with it, except those that are down or lost,
 * and no new member is installed.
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

/** What changes the rules of a stage. */
export type StageRules = Pick<
  StageEnsembles,
  'admitted' | 'addsObservers' | 'restarts' | 'move' | 'byTemplate'
> &
  ReleaseRules;

/** The rules of a stage of this plan, besides its ensembles. */
export function rulesOf(
  plan: Pick<Plan, 'platform' | 'quorumKerberos' | 'observers' | 'stages' | 'zookeeper' | 'otherReleases'>,
  stage: Stage,
): StageRules {
  const { platform, quorumKerberos, observers = noObservers, stages } = plan;
  const work = workOn(platform, stage);
  const accepted = quorumKerberos === true ? acceptedHosts(observers.from, stages.map(workOf)) : 'all';
  return { ...rulesOfWork(work, stage.fresh, accepted), ...releaseRules(work, plannedReleases(plan)) };
}

/** Whether all servers stop, whoever leads. For a hazard of their release they stop only if a leader must end. */
export function isRequestedFullStop(stage: Stage): boolean {
  return stage.fullStop && fullStopReleaseOf(stage) === undefined;
}

/**
 * With Kerberos between the servers, a member accepts only hosts on its server list. Besides the members,
 * these are the present observers, and the hosts that an `admit` stage adds.
 */
export function acceptedHosts(observers: readonly Member[], works: readonly StageWork[]): readonly Member[] {
  return [...observers, ...works.flatMap((work) => (work.kind === 'admit' ? work.hosts : []))];
}

/** The rules for this work. `accepted`: the hosts that the members let join. */
export function rulesOfWork(
  work: StageWork,
  fresh: readonly Address[],
  accepted: readonly Member[] | 'all',
): StageRules {
  const admission =
    accepted === 'all' ? {} : { admitted: fresh.filter((address) => idOf(accepted, address) !== undefined) };
  switch (work.kind) {
    case 'membership':
    case 'observers':
    case 'recovery':
      return admission;
    case 'resize':
      return { ...admission, byTemplate: true };
    case 'admit':
      return accepted === 'all' ? {} : { ...admission, addsObservers: true };
    case 'move':
      return { move: { member: work.move.member, host: work.move.to.host, phase: 'before' } };
    // A restart brings no new host, so Kerberos does not matter.
    case 'rolling':
      return { restarts: work.servers };
  }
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

/**
 * Members whose machines are lost at the start of this stage. For a rollback, those of the original stage.
 */
export function goneIn(
  { gone, stages }: Pick<Plan, 'gone' | 'stages'>,
  { number }: Pick<Stage, 'number'>,
): readonly Address[] {
  return notRebuiltYet(
    gone,
    stages.filter((stage) => stage.number < number),
  );
}

/** Former members that start with an empty disk, in order. */
export function rebuiltHosts(stages: readonly Stage[]): readonly Address[] {
  return stages.flatMap((stage, index) =>
    emptyHostsOf(stage).filter((address) =>
      stages.slice(0, index + 1).some((earlier) => idOf(earlier.from, address) !== undefined),
    ),
  );
}
