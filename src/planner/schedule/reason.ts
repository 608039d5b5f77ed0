// Explains in one sentence why a step comes now.

import { at } from '../../model/invariant.js';
import { count, filterSet, lowest, type ServerSet } from '../../model/bit-set.js';
import type { Moment } from '../predict/predict.js';
import { addressesOfSet, noId, type Topology } from '../../proof/zookeeper/topology.js';
import type { AllowedStep } from './rules.js';

interface StepContext {
  readonly topology: Topology;
  readonly before: Moment;
  readonly step: AllowedStep;
  readonly fullStop: boolean;
}

/** One sentence without a full stop. */
export function reasonFor(context: StepContext): string {
  const { kind } = context.step;
  if (kind === 'stop') return withOutage(context, stopReason(context));
  if (kind === 'fence') return fenceReason(context);
  if (kind === 'install') return installReason(context);
  if (kind === 'update') return withOutage(context, updateReason(context));
  if (kind === 'restart') return withOutage(context, restartReason(context));
  return 'it is down: it starts with its present list';
}

function stopReason({ topology, before, step, fullStop }: StepContext): string {
  const bit = 1 << step.server;
  const leads = before.leader === step.server;
  if ((topology.reseeded & bit) !== 0 && (before.installed & bit) === 0) return reseedReason;
  if (fullStop) {
    return leads
      ? 'the leader stops last: it has every write'
      : `all servers stop before the first one starts ${topology.restarts ? 'again' : 'with the new list'}`;
  }
  if ((topology.outgoingMembers & bit) === 0) {
    return (before.installed & bit) === 0
      ? 'it must start with an empty disk'
      : 'it cannot join yet and lacks writes: it must not vote while others restart';
  }
  const successor = successorOf(topology, bit);
  const why =
    successor === 0
      ? 'it leaves the ensemble'
      : `${nameOf(topology, successor)} replaces it and takes id ${idOf(topology, step.server)}`;
  return leads ? `${why}; it is the leader, so the others elect a new one` : why;
}

/** Why a server with different data is stopped. */
export const reseedReason: string =
  'its data differs from the leader’s: it must not lead, and starts again with an empty disk';

function restartReason({ topology, before, step, fullStop }: StepContext): string {
  if (topology.restarts) {
    if (fullStop) return 'all servers have stopped: it starts with its present files';
    const bit = 1 << step.server;
    if ((before.running & bit) === 0) return 'it is down, so it starts before others restart';
    if (before.leader !== step.server) return 'it is a follower, so no election is needed';
    return (before.from & ~bit) === 0
      ? 'the leader is last: one election instead of several'
      : 'it leads: the others elect a new leader';
  }
  if (before.leader !== step.server)
    return 'it can’t join with its list: it gets the list of the others and serves before another server stops';
  const { leader } = step.effect.after;
  const next = leader < 0 ? 'another member' : nameOf(topology, 1 << leader);
  if ((topology.outgoingMembers & (1 << before.leader)) !== 0)
    return `it leaves the ensemble, and members with the new list could not follow it: ${next} becomes the leader`;
  const [from, to] = [at(topology.ids.from, before.leader), at(topology.ids.to, before.leader)];
  return from === to
    ? `${next} becomes the leader`
    : `its id changes from ${from} to ${to}, and members with the new list could not follow it: ${next} becomes the leader`;
}

function fenceReason({ topology, step }: StepContext): string {
  const successor = successorOf(topology, 1 << step.server);
  if (successor === 0) return 'it must not restart with the old list';
  return `it must not restart: two servers must never run with id ${idOf(topology, step.server)}`;
}

function installReason({ topology, before, step }: StepContext): string {
  const bit = 1 << step.server;
  if ((step.effect.after.serving & bit) === 0)
    return 'it starts first and waits, so that the outage is one restart';
  if (before.leader < 0) return 'it completes a quorum and copies the data of the others';
  if ((topology.survivors & bit) !== 0) return 'all others serve and know its address, so it joins at once';
  const { from, to } = topology.views;
  const old = count(before.from & ~before.fenced);
  const running = count(before.running);
  if (from.size > 1 && from.size < to.size && old === 0 && running + 1 >= from.quorum + to.quorum) {
    return 'no server has the old list any more, so no second quorum can form';
  }
  const higher = before.running & ~(bit | (bit - 1));
  if (topology.family !== '3.5.4' && higher !== 0 && (higher & before.to) !== 0) {
    return `enough servers know its address, including the leader ${nameOf(topology, 1 << before.leader)}, so it joins at once`;
  }
  return 'it reaches a quorum and the leader, so it joins at once';
}

function updateReason({ topology, before, step, fullStop }: StepContext): string {
  const bit = 1 << step.server;
  if (fullStop) return 'all servers have stopped: it starts with the new list';
  const moves = at(topology.ids.from, step.server) !== at(topology.ids.to, step.server);
  if (moves && (topology.survivors & bit) !== 0)
    return `its id changes from ${at(topology.ids.from, step.server)} to ${at(topology.ids.to, step.server)}, which is free now`;
  if ((before.running & bit) === 0) return 'it is down: it starts with the new list';
  if (topology.views.from.size === 1)
    return 'a single server accepts no others: it needs the new list before a member can join';
  const leads = before.leader === step.server;
  const serves = step.effect.failureTolerance >= 0;
  if (leads && serves && (topology.survivors & ~before.to & ~bit) === 0) {
    return 'the leader is last: one election instead of two';
  }
  const awaited = topology.newMembers & ~before.running;
  if (topology.family !== '3.5.4' && (awaited & (bit - 1)) !== 0) {
    const newMember = nameOf(topology, awaited & (bit - 1));
    return `in ZooKeeper 3.4 the higher id opens each connection, so it must know the new member ${newMember} first`;
  }
  const next = step.effect.after.leader;
  if (leads && next > step.server && (step.effect.after.serving & bit) === 0)
    return `the leader is first: if it had the lowest id, a later election would stall`;
  if (leads && next >= 0 && (before.to & (1 << next)) !== 0) {
    return `the leader is next: ${nameOf(topology, 1 << next)} already has the new list and takes over`;
  }
  return followerReason(topology, before, awaited);
}

function followerReason(topology: Topology, before: Moment, awaited: ServerSet): string {
  const leaving = topology.outgoingMembers & before.serving;
  if (awaited !== 0 && leaving !== 0) {
    return `it gets the new list while ${namesOf(topology, leaving)} still serves, which keeps the failure tolerance higher`;
  }
  const { from, to } = topology.views;
  if (awaited !== 0 && count(before.running) + 1 >= from.quorum + to.quorum) {
    return `${nameOf(topology, awaited)} can start only when every member has the new list, or two quorums could form`;
  }
  if (awaited !== 0) {
    return `it needs the new list to follow ${nameOf(topology, awaited)}, which can become the leader after it has joined`;
  }
  const arrived = topology.newMembers & before.running;
  if (arrived !== 0) return `it gets the list that contains ${namesOf(topology, arrived)}`;
  return topology.outgoingMembers === 0
    ? 'it gets the new list'
    : `it gets the list without ${namesOf(topology, topology.outgoingMembers)}`;
}

/** Adds the reason when there is no service meanwhile. */
function withOutage({ topology, before, step, fullStop }: StepContext, why: string): string {
  if (step.effect.failureTolerance >= 0 || fullStop) return why;
  const { from, to } = topology.views;
  if (from.size === 1 && step.effect.after.leader >= 0) return `${why}; no service while it restarts`;
  if (from.size === 1) return `${why}; no service until then: 1 of ${to.size} is no quorum`;
  const list = (before.to & before.serving) === before.serving ? to : from;
  const present = before.leader < 0 ? before.running : before.serving;
  const others = count(present & list.members & ~(1 << step.server));
  const when = step.kind === 'stop' ? 'until the next member joins' : 'while it restarts';
  return others < list.quorum
    ? `${why}; no service ${when}: ${others} of ${list.size} is no quorum`
    : `${why}; no service ${when}: the others cannot elect a leader`;
}

function successorOf({ newMembers, predecessors }: Topology, outgoingMember: ServerSet): ServerSet {
  return filterSet(newMembers, (server) => (at(predecessors, server) & outgoingMember) !== 0);
}

function idOf(topology: Topology, server: number): number {
  const id = at(topology.ids.from, server);
  return id === noId ? at(topology.ids.to, server) : id;
}

function nameOf(topology: Topology, server: ServerSet): string {
  return at(topology.addresses, lowest(server));
}

function namesOf(topology: Topology, servers: ServerSet): string {
  return addressesOfSet(topology, servers).join(' and ');
}
