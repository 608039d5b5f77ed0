// The protocol model of an ensemble that changes its own server list (docs/internals/proof-model.md,
// "Reconfiguration").

import { has, lowest, type ServerSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import { classesOf, type Segment } from '../explorer/symmetry.js';
import { emptyEvent, protocolModel, type ProtocolModel } from '../explorer/protocol-model.js';
import type { BrokenRule } from '../zookeeper/model.js';
import { isQuorum, type CompiledReconfiguration } from './compiled-schedule.js';
import {
  beginTerm,
  canFollowLeader,
  electionsBy,
  findsOwnId,
  mayMissCommits,
  reaching,
  seenBy,
} from './list-election.js';
import {
  enforceBothQuorums,
  keepsBothQuorums,
  type ListEventKind,
  type ListExpansion,
  type ListModelOptions,
} from './list-event.js';
import { scriptEvent } from './script-event.js';
import { listEncoding, versionOf, withVersion } from './state.js';

export function listModel(
  compiled: CompiledReconfiguration,
  options: ListModelOptions,
): ProtocolModel<ListEventKind, BrokenRule> {
  const start = { ...compiled.start };
  enforceBothQuorums(compiled, start);
  return protocolModel(
    listEncoding,
    emptyEvent<ListEventKind>('gate'),
    start,
    segmentsIn(compiled),
    (after) => enforceBothQuorums(compiled, after),
    () => undefined,
    (expansion) => {
      const complete = { ...expansion, compiled, options, electionsIn: electionsBy(compiled) };
      return () => expandState(complete);
    },
  );
}

/**
 * Few servers have steps, so the whole script is one segment. All members that stay are interchangeable: only
 * lists, steps and gates distinguish two servers.
 */
function segmentsIn({
  points,
  lists,
  addresses,
  fresh,
  sharedIds,
}: CompiledReconfiguration): readonly Segment[] {
  const sets = [
    fresh,
    ...lists.map(({ counts }) => counts),
    ...sharedIds,
    ...points.flatMap((point) => [
      point.due,
      point.revivable,
      point.fenced,
      point.installed,
      point.serving,
      point.target,
      point.outside,
    ]),
  ];
  const isAlike = (a: number, b: number): boolean => sets.every((set) => has(set, a) === has(set, b));
  const segment = { symmetry: classesOf(addresses.length, isAlike) };
  return points.map(() => segment);
}

function expandState(expansion: ListExpansion): BrokenRule | null {
  const { compiled, options, state } = expansion;
  if (compiled.sharedIds.some((pair) => (state.up & pair) === pair)) return 'shared-id';
  const broken = elections(expansion);
  if (broken !== null) return broken;
  scriptEvent(expansion, at(compiled.points, state.point));
  joins(expansion);
  changes(expansion);
  starts(expansion, 'restart', at(compiled.points, state.point).due);
  if (state.faults < options.faults) faults(expansion);
  return options.canFinish(state) ? null : 'stuck';
}

function elections(expansion: ListExpansion): BrokenRule | null {
  const { compiled, electionsIn, state, after, event, begin, emit } = expansion;
  for (const election of electionsIn(state)) {
    begin('elect', election.leader, election.group);
    // The present leader has a quorum, which has writes that the voters do not have.
    if (state.leader >= 0) return 'split-brain';
    // A leader with an older list loses a committed change.
    if (election.version < state.committed) return 'lost-write';
    for (const voters of election.voterSets) {
      event.voters = voters;
      if (mayMissCommits(compiled, state, voters)) return 'lost-write';
    }
    beginTerm(compiled, after, election);
    emit();
  }
  return null;
}

/**
 * The followers acknowledge a proposal, the leader commits it, and the followers activate it (C.2 to C.4).
 */
function changes({ compiled, state, after, begin, emit }: ListExpansion): void {
  const { leader, group, active, seen, logged } = state;
  if (leader < 0) return;
  const [inForce, newest] = [versionOf(active, leader), seenBy(state, leader)];
  for (let rest = group & ~(1 << leader); rest !== 0; rest &= rest - 1) {
    const [server, bit] = [lowest(rest), rest & -rest];
    const own = versionOf(active, server);
    if (versionOf(logged, server) < newest && own >= newest - 1) {
      begin('acknowledge', server);
      after.logged = withVersion(logged, server, newest);
      if (own < newest) after.seen |= bit;
      emit();
    }
    if (own < inForce && versionOf(logged, server) >= inForce) {
      begin('activate', server);
      after.active = withVersion(active, server, inForce);
      after.seen &= ~bit;
      emit();
    }
  }
  if (newest > inForce) {
    const acknowledged = reaching(logged, newest, group);
    if (
      !isQuorum(at(compiled.lists, inForce), acknowledged) ||
      !isQuorum(at(compiled.lists, newest), acknowledged)
    )
      return;
    begin('commit', leader);
    after.active = withVersion(active, leader, newest);
    after.seen = seen & ~(1 << leader);
    after.committed = newest;
    emit();
  } else if ((at(compiled.lists, inForce).counts & (1 << leader)) === 0) {
    begin('hand-over', leader);
    after.leader = -1;
    after.group = 0;
    emit();
  }
}

/** C.5, C.6 */
function joins({ compiled, state, after, begin, emit }: ListExpansion): void {
  if (state.leader < 0) return;
  const [inForce, newest] = [versionOf(state.active, state.leader), seenBy(state, state.leader)];
  for (let rest = state.up & ~state.group; rest !== 0; rest &= rest - 1) {
    const [server, bit] = [lowest(rest), rest & -rest];
    if (!canFollowLeader(compiled, state, server)) continue;
    // During a change, NEWLEADER has the proposed list, and UPTODATE activates it at once or not.
    for (let version = inForce; version <= newest; version += 1) {
      begin('join', server);
      after.group |= bit;
      after.holders |= bit;
      after.blank &= ~bit;
      after.active = withVersion(after.active, server, version);
      after.seen = version < newest ? after.seen | bit : after.seen & ~bit;
      const had = Math.min(versionOf(state.logged, server), newest);
      after.logged = withVersion(after.logged, server, Math.max(had, version));
      emit();
    }
  }
}

/** A server that its own list leaves out ends at once (C.8). */
function starts(
  { compiled, state, after, begin, emit }: ListExpansion,
  kind: 'restart' | 'revive',
  servers: ServerSet,
): void {
  for (let rest = servers & ~state.up; rest !== 0; rest &= rest - 1) {
    if (!findsOwnId(compiled, state, lowest(rest))) continue;
    begin(kind, lowest(rest));
    after.up |= rest & -rest;
    if (kind === 'revive') after.faults += 1;
    emit();
  }
}

function faults(expansion: ListExpansion): void {
  const { compiled, state, after, begin, emit } = expansion;
  const { leader, group, up } = state;
  for (let rest = up; rest !== 0; rest &= rest - 1) {
    begin('crash', lowest(rest));
    after.faults += 1;
    after.up &= ~(rest & -rest);
    emit();
  }
  starts(expansion, 'revive', at(compiled.points, state.point).revivable);
  if (leader < 0) return;
  begin('dissolve', leader);
  after.faults += 1;
  after.leader = -1;
  after.group = 0;
  emit();
  const followers = group & ~(1 << leader);
  for (let cut = followers; cut !== 0; cut = (cut - 1) & followers) {
    if (!keepsBothQuorums(compiled, state, group & ~cut)) continue;
    begin('cut', leader, cut);
    after.faults += 1;
    after.group &= ~cut;
    emit();
  }
}
