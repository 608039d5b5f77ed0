// Rules for the next step: one quorum, one server per id, one server at a time.

import { at } from '../../model/invariant.js';
import { count, filterSet, has, membersOf, type ServerSet, setOf } from '../../model/bit-set.js';
import { fitsOneQuorum } from '../../model/ensemble.js';
import type { RestartStepKind } from '../../model/stage.js';
import { type Topology } from '../../proof/zookeeper/topology.js';
import { stepEffect, type Effect, type Moment, type ServerStep } from '../predict/predict.js';

export interface AllowedStep extends ServerStep {
  readonly effect: Effect;
}

/**
 * Whether a server can stop although another one does not serve: never, or only when that one waits for this
 * step.
 */
export type Strictness = 'strict' | 'lenient';

/**
 * Whether the stage is complete: all members run with the new list, and all outgoing members are stopped and
 * fenced.
 */
export function isComplete(topology: Topology, moment: Moment): boolean {
  const done = moment.running & moment.to & moment.installed;
  return (
    ((topology.survivors | topology.newMembers) & ~done) === 0 &&
    (topology.outgoingMembers & (moment.running | ~moment.fenced)) === 0
  );
}

/**
 * All steps that the rules allow. First, a running server with different data is stopped, because it could be
 * elected and spread them. An outgoing member that could restart is fenced.
 */
export function allowedSteps(
  topology: Topology,
  moment: Moment,
  strictness: Strictness = 'strict',
): readonly AllowedStep[] {
  const differing = differingIn(topology, moment);
  const later = notInTurn(topology, moment);
  const unfenced = topology.outgoingMembers & ~moment.running & ~moment.fenced & ~later;
  const present = topology.survivors | topology.newMembers | topology.outgoingMembers;
  return membersOf(differing || unfenced || present).flatMap((server) =>
    kindsFor(topology, moment, server).flatMap((kind) => {
      const step = { kind, server };
      if (kind !== 'restart' && has(later, server)) return [];
      if (!canBegin(topology, moment, step, strictness)) return [];
      const effect = stepEffect(topology, moment, step, 'leader');
      return isSafeAfter(topology, moment, step, effect.after) ? [{ ...step, effect }] : [];
    }),
  );
}

/** Servers that can't come or go yet, because a StatefulSet adds and removes only its last pod. */
function notInTurn(topology: Topology, { running, fenced, to }: Moment): ServerSet {
  if (!topology.byTemplate) return 0;
  const leaving = membersOf(topology.outgoingMembers & (running | ~fenced));
  const coming = membersOf(topology.newMembers & ~running & ~to);
  return setOf([...leaving.slice(0, -1), ...coming.slice(1)]);
}

/**
 * Whether the first new member starts before it can join. A single pod stops serving when it gets the new list, and the operator
 * must not need to change the chart during that outage.
 */
function startsEarly({ byTemplate, views }: Topology): boolean {
  return byTemplate && views.from.size === 1;
}

function differingIn({ reseeded }: Topology, { running, installed }: Moment): ServerSet {
  return reseeded & running & ~installed;
}

/** The first step of a detour. Null: it breaks a rule, or its server would not serve afterwards. */
export function allowedDetour(topology: Topology, moment: Moment, step: ServerStep): AllowedStep | null {
  const isReplaced = membersOf(topology.newMembers & moment.installed).some((newMember) =>
    has(at(topology.predecessors, newMember), step.server),
  );
  if (isReplaced || differingIn(topology, moment) !== 0) return null;
  if (!canBegin(topology, moment, step, 'strict')) return null;
  const effect = stepEffect(topology, moment, step, 'leader');
  const serves = (effect.after.serving & (1 << step.server)) !== 0;
  return serves && isSafeAfter(topology, moment, step, effect.after) ? { ...step, effect } : null;
}

/**
 * Members with the new list can't follow a leader that leaves, or whose id changes. So it can also restart
 * with the old list, and another member leads. A leader that leaves does this only if its stop would leave no
 * member that can restart without an outage.
 */
function kindsFor(topology: Topology, moment: Moment, server: number): readonly RestartStepKind[] {
  const next = nextKind(topology, moment, server);
  const kind = next === 'update' && topology.restarts ? 'restart' : next;
  const leaves = (topology.outgoingMembers & (1 << server)) !== 0;
  const isNeeded = leaves
    ? count(moment.running) - 2 < topology.views.from.quorum
    : !topology.stable && kind === 'update';
  const givesWay = moment.leader === server && isNeeded;
  return [...(kind === null ? [] : [kind]), ...(givesWay ? (['restart'] as const) : [])];
}

/**
 * New members that do not serve. They lack writes, and their votes could complete a quorum (R7). No other
 * server restarts meanwhile.
 */
function idleNewMembers(topology: Topology, moment: Moment): ServerSet {
  return (
    (topology.newMembers | topology.fresh) & moment.installed & moment.running & moment.to & ~moment.serving
  );
}

/**
 * While a server runs with the old list, or could return with it, too few servers run for two separate
 * quorums. A leader with the old list can get a write acknowledged by an old quorum, whatever lists its
 * members have, and a disjoint new quorum would not have that write. Before any server has the new list,
 * there is only one kind of quorum.
 */
function haveOneQuorum(topology: Topology, moment: Moment): boolean {
  const couldRun = moment.running | ((moment.from | moment.to) & ~moment.fenced);
  const { from, to } = topology.views;
  return (
    (couldRun & moment.to) === 0 ||
    (couldRun & moment.from) === 0 ||
    fitsOneQuorum(count(couldRun), from.size, to.size)
  );
}

/** The next step for one server, independent of the others. Null when there is none. */
function nextKind(topology: Topology, moment: Moment, server: number): RestartStepKind | null {
  const bit = 1 << server;
  const running = (moment.running & bit) !== 0;
  if ((topology.outgoingMembers & bit) !== 0)
    return running ? 'stop' : (moment.fenced & bit) === 0 ? 'fence' : null;
  if ((moment.installed & bit) === 0) return running ? 'stop' : 'install';
  if (running) {
    if ((moment.to & bit) === 0) return 'update';
    return (idleNewMembers(topology, moment) & bit) === 0 || topology.byTemplate ? null : 'stop';
  }
  if ((moment.fenced & bit) !== 0) return 'update';
  if ((moment.to & bit) !== 0) return 'start';
  return (moment.from & bit) !== 0 && servesOnlyWithOldList(topology, moment, server) ? 'start' : 'update';
}

/** Whether a stopped member could serve again with its present list, but not with the new one. */
function servesOnlyWithOldList(topology: Topology, moment: Moment, server: number): boolean {
  const serves = (kind: RestartStepKind): boolean =>
    serveAfter(topology, moment, { kind, server }, 1 << server);
  return !serves('update') && serves('start');
}

/** Whether all of these servers serve after a step. */
function serveAfter(topology: Topology, moment: Moment, step: ServerStep, servers: ServerSet): boolean {
  return (servers & ~stepEffect(topology, moment, step, 'leader').after.serving) === 0;
}

function canBegin(topology: Topology, moment: Moment, step: ServerStep, strictness: Strictness): boolean {
  const { kind, server } = step;
  const bit = 1 << server;
  const waiting = idleNewMembers(topology, moment) & ~bit;
  if (kind === 'fence') return true;
  if ((moment.running & bit) !== 0) {
    // Only the operator can stop a waiting pod. Its vote counts in the proof as that of an empty server.
    if (kind !== 'stop' && waiting !== 0 && !topology.byTemplate) return false;
    const isIdle = moment.leader >= 0 && (moment.serving & bit) === 0;
    const absent = missing(topology, moment, bit);
    if (isIdle || absent === 0) return true;
    // Example: an outgoing member leads, and members with the new list cannot follow it. They wait for this
    // step.
    const isRunning = (absent & ~moment.running) === 0;
    return strictness === 'lenient' && isRunning && serveAfter(topology, moment, step, absent);
  }
  if (!startsNewMember(topology, moment, server)) return true;
  const notInstalled = topology.fresh & ~moment.installed;
  return (
    waiting === 0 &&
    predecessorIsGone(topology, moment, server) &&
    (missing(topology, moment, bit) & ~notInstalled) === 0
  );
}

function isSafeAfter(
  topology: Topology,
  before: Moment,
  { kind, server }: ServerStep,
  after: Moment,
): boolean {
  if (kind === 'fence' || kind === 'stop') return true;
  if (!haveOneQuorum(topology, after) || !idsAreUnique(topology, after)) return false;
  if (!startsNewMember(topology, before, server)) return true;
  if (startsEarly(topology) && (before.to & before.running) === 0) return true;
  return (after.serving & (1 << server)) !== 0 && after.leader !== server;
}

/** Whether this start adds a server that lacks writes and can have a reused id. */
function startsNewMember(topology: Topology, moment: Moment, server: number): boolean {
  const bit = 1 << server;
  return (moment.running & bit) === 0 && ((topology.newMembers | topology.fresh) & bit) !== 0;
}

/** Whether no two servers that run, or could return, have the same id. Always true while ids stay. */
function idsAreUnique(topology: Topology, { running, from, to, fenced }: Moment): boolean {
  if (topology.stable) return true;
  const ids = membersOf(running | ((from | to) & ~fenced)).map((server) =>
    at((to & (1 << server)) === 0 ? topology.ids.from : topology.ids.to, server),
  );
  return new Set(ids).size === ids.length;
}

/** Whether the former owner of this id is stopped and fenced (R6). */
function predecessorIsGone(topology: Topology, moment: Moment, server: number): boolean {
  return (at(topology.predecessors, server) & (moment.running | ~moment.fenced)) === 0;
}

/**
 * Servers other than `touched` that should serve but do not: members that stay, and new members that stopped
 * and could serve again now. Without a service, it is enough that they run.
 */
function missing(topology: Topology, moment: Moment, touched: ServerSet): ServerSet {
  const present = moment.leader >= 0 ? moment.serving : moment.running;
  const down = topology.newMembers & topology.fresh & moment.installed & ~moment.running & ~touched;
  const couldReturn = filterSet(
    down,
    (server) =>
      predecessorIsGone(topology, moment, server) &&
      serveAfter(topology, moment, { kind: 'start', server }, 1 << server),
  );
  return couldReturn | (topology.survivors & ~present & ~touched);
}
