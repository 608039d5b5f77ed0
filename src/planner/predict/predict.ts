// Predicts serving members and leader, now and after a step, without faults.

import { filterSet, has, membersOf, type ServerSet } from '../../model/bit-set.js';
import type { Address } from '../../model/ensemble.js';
import { invariant, at } from '../../model/invariant.js';
import {
  canJoin,
  elect,
  findsLeader,
  join,
  keepsLeading,
  noService,
  seesQuorum,
  type Service,
  type Voters,
} from '../../proof/zookeeper/election/election.js';
import { failureToleranceOf, type FailureToleranceDepth } from './failure-tolerance.js';
import {
  predictReconfigure,
  predictReconfigureStep,
  type Prediction,
  type StepPrediction,
} from './reconfigure.js';
import { addressesOfSet, topologyOf, type Topology } from '../../proof/zookeeper/topology.js';
import type { StageState } from '../stage-state.js';
import { type StepKind, isByRestart, type RestartStepKind, type ServerState } from '../../model/stage.js';
import { isReconfigureState } from '../../proof/zookeeper/script.js';

/**
 * A stage at one moment, with values that the observed state lacks: the serving members and the quality of
 * their data.
 */
export interface Moment extends Service {
  readonly running: ServerSet;
  /** Servers with the list `from` or `to`, running or not. The two sets are disjoint. */
  readonly from: ServerSet;
  readonly to: ServerSet;
  readonly fenced: ServerSet;
  /** Hosts of `fresh` that were installed in this stage, and all other hosts. */
  readonly installed: ServerSet;
  readonly current: ServerSet;
  readonly filled: ServerSet;
}

export interface ServerStep {
  readonly kind: RestartStepKind;
  readonly server: number;
}

export interface Effect {
  readonly after: Moment;
  /** The lowest failure tolerance during the step and right after it. -1: no service for some time. */
  readonly failureTolerance: number;
  /** Number of elections that clients notice. */
  readonly elections: number;
  /** Whether the leader after the step is elected only when an earlier winner has given up, after `initLimit` (M.11). */
  readonly stalls: boolean;
}

/**
 * The result of a state without further action. Throws `InvariantError` when the state lacks a server of its
 * lists.
 */
export function predict(stageState: StageState): Prediction {
  if (isReconfigureState(stageState)) return predictReconfigure(stageState);
  const topology = topologyOf(stageState);
  const moment = momentOf(topology, stageState);
  return {
    ...describe(topology, moment),
    failureTolerance: failureTolerance(topology, moment, 'exact'),
  };
}

export function predictStep(
  stageState: StageState,
  kind: StepKind,
  host: Address,
): StepPrediction & { readonly after: StageState } {
  const { steps, end } = playSteps(stageState, [{ kind, host }]);
  return { ...at(steps, 0), after: end };
}

/**
 * The steps with new predictions, and the state after the last one. Throws `InvariantError` for a host
 * outside the stage, and for a kind of step that the stage cannot have.
 */
export function playSteps<Played extends { readonly kind: StepKind; readonly host: Address }>(
  start: StageState,
  steps: readonly Played[],
): { readonly steps: readonly (Played & StepPrediction)[]; readonly end: StageState } {
  const played: (Played & StepPrediction)[] = [];
  if (isReconfigureState(start)) {
    let now = start;
    for (const step of steps) {
      const { after, ...prediction } = predictReconfigureStep(now, step.kind, step.host);
      played.push({ ...step, ...prediction });
      now = after;
    }
    return { steps: played, end: now };
  }
  const topology = topologyOf(start);
  let moment = momentOf(topology, start);
  for (const step of steps) {
    const { kind, host } = step;
    if (kind === 'seed' || kind === 'move') {
      const tolerance = failureTolerance(topology, moment, 'exact');
      played.push({ ...step, ...describe(topology, moment), failureTolerance: tolerance, elections: 0 });
      continue;
    }
    invariant(isByRestart(kind), `${kind} is a step of a stage by restart`);
    const server = topology.addresses.indexOf(host);
    const effect = stepEffect(topology, moment, { kind, server }, 'exact');
    moment = effect.after;
    played.push({
      ...step,
      failureTolerance: effect.failureTolerance,
      ...describe(topology, moment),
      elections: effect.elections,
    });
  }
  const moved = start.move !== undefined &&
    steps.some(({ kind }) => kind === 'move') && { move: { ...start.move, phase: 'done' as const } };
  return { steps: played, end: { ...start, ...stageStateOf(topology, moment), ...moved } };
}

/** Converts an observed state. The serving members are inferred, because the state names only the leader. */
export function momentOf(topology: Topology, stageState: StageState): Moment {
  const states = new Map(stageState.servers.map((state) => [state.address, state]));
  const having = (test: (state: ServerState | undefined) => boolean): ServerSet =>
    filterSet(topology.all, (server) => test(states.get(at(topology.addresses, server))));
  const to = having((state) => state?.holds === 'to' || (topology.unchanged && state?.holds === 'from'));
  const visible = {
    running: having((state) => state?.running === true),
    from: having((state) => state?.holds === 'from') & ~to,
    to,
    fenced: having((state) => state?.fenced === true),
    installed: having((state) => state?.installed === true) | (topology.all & ~topology.fresh),
    leader: stageState.leader === null ? -1 : topology.addresses.indexOf(stageState.leader),
  };
  const { serving } = stageState;
  if (serving === undefined) return inferMoment(topology, visible);
  return observedMoment(
    topology,
    visible,
    having((state) => state !== undefined && serving.includes(state.address)),
  );
}

/**
 * Whether an observer without earlier knowledge infers the same service from the state after a step. During
 * an election that the step caused, it must also infer whether there will be a leader.
 */
export function isObservable(
  topology: Topology,
  { after, elections }: Pick<Effect, 'after' | 'elections'>,
): boolean {
  const { leader, serving } = inferMoment(topology, after);
  if (leader !== after.leader || serving !== after.serving) return false;
  return leader < 0 || elections === 0 || inferMoment(topology, { ...after, leader: -1 }).leader >= 0;
}

type Visible = Pick<Moment, 'running' | 'from' | 'to' | 'fenced' | 'installed' | 'leader'>;

/** A running server that was not seen to serve must reach a quorum by itself. */
function observedMoment(topology: Topology, visible: Visible, serving: ServerSet): Moment {
  const bare = bareMoment(topology, visible);
  const { leader } = visible;
  const service = leader < 0 ? noService : { leader, serving: serving & visible.running };
  return settle(topology, withService(bare, service), visible.running & ~serving).moment;
}

function inferMoment(topology: Topology, visible: Visible): Moment {
  const bare = bareMoment(topology, visible);
  const asBefore = { ...bare, running: bare.running | (topology.survivors & bare.installed) };
  const service = inferService(
    topology,
    votersOf(topology, bare),
    votersOf(topology, asBefore),
    visible.leader,
  );
  return settle(topology, withService(bare, service)).moment;
}

function bareMoment(topology: Topology, { running, from, to, fenced, installed }: Visible): Moment {
  const undone = topology.fresh & topology.survivors & ~installed;
  return {
    running,
    from,
    to,
    fenced,
    installed,
    ...noService,
    // An install that was not seen to serve perhaps never synced. It counts as empty.
    current: (topology.all & ~topology.newMembers & ~topology.fresh) | undone,
    filled: (topology.all & ~topology.fresh) | undone,
  };
}

export function stepEffect(
  topology: Topology,
  moment: Moment,
  step: ServerStep,
  depth: FailureToleranceDepth,
): Effect {
  const bit = 1 << step.server;
  if (step.kind === 'fence') {
    const after = { ...moment, fenced: moment.fenced | bit };
    return {
      after,
      failureTolerance: failureTolerance(topology, moment, depth),
      elections: 0,
      stalls: false,
    };
  }
  const down = settle(topology, { ...moment, running: moment.running & ~bit });
  const downFailureTolerance = failureTolerance(topology, down.moment, depth);
  if (step.kind === 'stop')
    return {
      after: down.moment,
      failureTolerance: downFailureTolerance,
      elections: down.elections,
      stalls: false,
    };
  const kind = step.kind === 'restart' && topology.restarts ? 'update' : step.kind;
  const up = settle(topology, started(down.moment, kind, bit), bit);
  return {
    after: up.moment,
    failureTolerance: Math.min(downFailureTolerance, failureTolerance(topology, up.moment, depth)),
    elections: down.elections + up.elections,
    stalls:
      up.moment.leader >= 0 && down.stalled !== 0 && !completesQuorum(moment, step, down.stalled, up.moment),
  };
}

/**
 * Whether a server that returns votes for the winner that waits, which then has its quorum. That is certain only for a
 * follower of that winner. A former leader can have a longer log, and votes for itself.
 */
function completesQuorum(before: Moment, { server }: ServerStep, stalled: ServerSet, after: Moment): boolean {
  return before.leader !== server && leaderOf(before) === stalled && after.leader === before.leader;
}

/** Running servers and their lists, in the form of `proof/zookeeper/election`. */
export function votersOf(topology: Topology, moment: Moment): Voters {
  return {
    holders: {
      from: moment.running & moment.from & topology.views.from.members,
      to: moment.running & moment.to & topology.views.to.members,
    },
    current: moment.current,
    filled: moment.filled,
  };
}

/** The service of this moment, by address. */
export function describe(topology: Topology, moment: Moment): Omit<Prediction, 'failureTolerance'> {
  return {
    serving: addressesOfSet(topology, moment.serving),
    leader: moment.leader < 0 ? null : at(topology.addresses, moment.leader),
  };
}

function failureTolerance(topology: Topology, moment: Moment, depth: FailureToleranceDepth): number {
  return failureToleranceOf(topology, votersOf(topology, moment), moment, depth);
}

/** The host runs again: with the new list, the old one, an empty disk, or unchanged. */
function started(down: Moment, kind: 'install' | 'update' | 'start' | 'restart', bit: ServerSet): Moment {
  const back = { ...down, running: down.running | bit };
  if (kind === 'start') return back;
  if (kind === 'restart') return { ...back, to: down.to & ~bit, from: down.from | bit };
  const updated = { ...back, to: down.to | bit, from: down.from & ~bit, fenced: down.fenced & ~bit };
  if (kind === 'update') return updated;
  return {
    ...updated,
    installed: down.installed | bit,
    current: down.current & ~bit,
    filled: down.filled & ~bit,
  };
}

/**
 * Applies elections and joins until no more follow. Servers in `arrived` start while the others are settled.
 */
function settle(
  topology: Topology,
  moment: Moment,
  arrived: ServerSet = 0,
): { readonly moment: Moment; readonly elections: number; readonly stalled: ServerSet } {
  const voters = votersOf(topology, moment);
  const running = voters.holders.from | voters.holders.to;
  const staying = { leader: moment.leader, serving: moment.serving & running };
  const stays = (running & leaderOf(moment)) !== 0 && keepsLeading(topology, voters, staying);
  if (stays)
    return {
      moment: withService(moment, join(topology, voters, staying, arrived)),
      elections: 0,
      stalled: 0,
    };
  const election = elect(topology, voters);
  const { leader, rounds, stalled } = election;
  return {
    moment: withService(moment, election),
    elections: leader < 0 ? 0 : rounds,
    stalled: leader < 0 ? stalled : 0,
  };
}

/** Serving members have every write, and only they. Without service there are no new writes. */
function withService(moment: Moment, { leader, serving }: Service): Moment {
  if (leader < 0) return { ...moment, ...noService };
  return { ...moment, leader, serving, current: serving, filled: moment.filled | serving };
}

function leaderOf({ leader }: Service): ServerSet {
  return leader < 0 ? 0 : 1 << leader;
}

/** The observable part of a moment. */
export function stageStateOf(topology: Topology, moment: Moment): Pick<StageState, 'servers' | 'leader'> {
  const servers = topology.addresses.map((address, server): ServerState => ({
    address,
    holds: has(moment.to, server) ? 'to' : has(moment.from, server) ? 'from' : 'nothing',
    running: has(moment.running, server),
    fenced: has(moment.fenced, server),
    installed: has(moment.installed, server),
  }));
  return { servers, leader: describe(topology, moment).leader };
}

/**
 * The service under this leader. None when `leader` is -1 or cannot have a quorum. A former member can follow
 * since an election. A new member must have joined. Each server that could follow counts as following: our
 * steps leave no server running that cannot, and followers stay when another one stops. `asBefore` contains
 * servers that are down now but are treated as running.
 */
function inferService(topology: Topology, voters: Voters, asBefore: Voters, leader: number): Service {
  const running = voters.holders.from | voters.holders.to;
  if (leader < 0 || (running & (1 << leader)) === 0) return noService;
  let group = asBefore.holders.from | asBefore.holders.to;
  for (let before = 0; before !== group;) {
    before = group;
    for (const server of membersOf(group)) {
      if (server !== leader && !mayFollow(topology, asBefore, server, leader, group)) group &= ~(1 << server);
    }
  }
  const service = { leader, serving: group & running };
  return keepsLeading(topology, voters, service) ? service : noService;
}

function mayFollow(
  topology: Topology,
  voters: Voters,
  server: number,
  leader: number,
  group: ServerSet,
): boolean {
  if ((topology.newMembers & (1 << server)) !== 0) return canJoin(topology, voters, server, leader, group);
  return findsLeader(topology, voters, server, leader) && seesQuorum(topology, voters, server, group);
}
