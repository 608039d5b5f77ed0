// Order of steps for a full stop: when members that stay get new ids, can't restart one at a time, or must not outlive
// their leader.

import { at } from '../../model/invariant.js';
import { filterSet, lowest, membersOf, type ServerSet } from '../../model/bit-set.js';
import { stepEffect, type Moment, type ServerStep } from '../predict/predict.js';
import { type Topology } from '../../proof/zookeeper/topology.js';
import { isComplete, type AllowedStep } from './rules.js';
import { leavesServerDown, type RestartStepKind } from '../../model/stage.js';

/** The steps of a stage. Those from the index `fullStopFrom` on are a full stop, which is none if it is their number. */
export interface Order {
  readonly steps: readonly AllowedStep[];
  readonly fullStopFrom: number;
}

/**
 * Stops the servers, the leader last. Fences the outgoing members. Starts the remaining ones with the new
 * list, each when its new id is free: every quorum of them has every write, and after a crash the order of
 * the stops is unknown. Then adds the new members one at a time. Two lists are never in use at the same time
 * (R4, R5). Null when a new member would not join at once, or would lead.
 *
 * `further`: servers that stop although they have had their step in the stage, or need none.
 */
export function fullStopSteps(
  topology: Topology,
  start: Moment,
  further: ServerSet = 0,
): readonly AllowedStep[] | null {
  const steps: AllowedStep[] = [];
  for (let [moment, rest] = [start, further & start.running]; !isComplete(topology, moment);) {
    const next = nextStep(topology, moment, rest);
    if (next === null) return null;
    rest &= ~(1 << next.server);
    const effect = stepEffect(topology, moment, next, 'exact');
    const isNew = ((topology.newMembers | topology.fresh) & (1 << next.server)) !== 0;
    const starts = !leavesServerDown(next.kind);
    if (isNew && starts && !joins(effect.after, next.server)) return null;
    steps.push({ ...next, effect });
    moment = effect.after;
  }
  return steps;
}

/** The running servers that have not had their step in the stage. */
export function awaitingStop({ outgoingMembers }: Topology, { running, to, installed }: Moment): ServerSet {
  return running & (outgoingMembers | ~to | ~installed);
}

function nextStep(topology: Topology, moment: Moment, further: ServerSet): ServerStep | null {
  const differing = topology.reseeded & moment.running & ~moment.installed;
  if (differing !== 0) return step('stop', differing);
  const unfenced = topology.outgoingMembers & ~moment.running & ~moment.fenced;
  if (unfenced !== 0) return step('fence', unfenced);
  const stopping = awaitingStop(topology, moment) | further;
  if (stopping !== 0) return firstToStop(topology, moment, stopping);
  const down = topology.survivors & moment.installed & ~moment.running;
  if (down !== 0) return nextToReturn(topology, moment, down);
  const empty = (topology.survivors | topology.newMembers) & ~moment.running & ~moment.installed;
  if (empty !== 0) return step('install', empty);
  const returning = topology.newMembers & ~moment.running;
  return returning === 0 ? null : step('update', returning);
}

/**
 * A server starts when no server that could return after a reboot still uses its new id. If the ids form a
 * cycle, one of the servers is fenced until its turn.
 */
function nextToReturn(topology: Topology, moment: Moment, down: ServerSet): ServerStep {
  // A server that only has to start comes first: the step of another one can install a release, or reboot its host.
  const ready = down & moment.to & ~moment.fenced;
  if (ready !== 0 && topology.stable) return step('start', ready);
  if (topology.restarts) return step((moment.to & (1 << lowest(down))) === 0 ? 'restart' : 'start', down);
  const rivals = membersOf(down).map((server) => rivalsOf(topology, moment, server));
  const free = membersOf(down).filter((_, index) => rivals[index] === 0);
  return free[0] === undefined ? step('fence', at(rivals, 0)) : { kind: 'update', server: free[0] };
}

/** Servers with the old list that could start after a reboot with the new id of `server`. */
function rivalsOf({ ids }: Topology, { from, fenced }: Moment, server: number): ServerSet {
  return filterSet(from & ~fenced & ~(1 << server), (other) => ids.from[other] === ids.to[server]);
}

function step(kind: RestartStepKind, set: ServerSet): ServerStep {
  return { kind, server: lowest(set) };
}

/**
 * Outgoing members first, so that the last writes are on members that stay. The leader last, because it has
 * all writes. A StatefulSet gives up only its last pod.
 */
function firstToStop(topology: Topology, { leader }: Moment, running: ServerSet): ServerStep {
  const followers = leader < 0 ? running : running & ~(1 << leader);
  const outgoing = membersOf(followers & topology.outgoingMembers);
  const server = outgoing.at(topology.byTemplate ? -1 : 0) ?? lowest(followers || running);
  return { kind: 'stop', server };
}

function joins(after: Moment, server: number): boolean {
  return (after.serving & (1 << server)) !== 0 && after.leader !== server;
}
