// The events of a script by reconfiguration: gates, steps and proposed changes of the server list.

import { at } from '../../model/invariant.js';
import { lowest } from '../../model/bit-set.js';
import { isQuorum, type CompiledReconfiguration, type ListPoint } from './compiled-schedule.js';
import type { ListExpansion } from './list-event.js';
import { versionOf, withVersion, type ListState } from './state.js';

/**
 * The gate passes with the expected active list, running and serving servers, and a leader that is in its
 * list and knows no proposal.
 */
export function gateHolds(
  { lists }: CompiledReconfiguration,
  { version, serving, due, outside }: ListPoint,
  { leader, active, seen, group, up }: ListState,
): boolean {
  if (up !== due || (group & ~outside) !== serving) return false;
  if (leader < 0) return serving === 0;
  const bit = 1 << leader;
  return (
    versionOf(active, leader) === version && (seen & bit) === 0 && (at(lists, version).counts & bit) !== 0
  );
}

export function scriptEvent(expansion: ListExpansion, point: ListPoint): void {
  const { compiled, state, after, begin, emit } = expansion;
  const server = point.target === 0 ? -1 : lowest(point.target);
  if (point.phase === 'gate') {
    if (gateHolds(compiled, point, state)) {
      begin('gate', server);
      after.point += 1;
      syncGroup(after);
      emit();
    } else if (mayPropose(compiled, state, point.version)) propose(expansion, point.step - 1, 0);
  } else if (point.phase === 'act') {
    if (point.kind === 'add' || point.kind === 'remove') proposeChange(expansion, point, server);
    else {
      begin('step', server);
      endStep(compiled, after, point);
      emit();
    }
  }
}

/** When a gate passes, all earlier writes and changes have reached the whole group. */
function syncGroup(after: ListState): void {
  if (after.leader < 0) return;
  const version = versionOf(after.active, after.leader);
  after.holders = after.group;
  after.seen &= ~after.group;
  for (let rest = after.group; rest !== 0; rest &= rest - 1) {
    after.active = withVersion(after.active, lowest(rest), version);
    after.logged = withVersion(after.logged, lowest(rest), version);
  }
}

function endStep(
  { fresh }: CompiledReconfiguration,
  after: ListState,
  { kind, target, installed }: ListPoint,
): void {
  after.point += 1;
  const server = lowest(target);
  if (kind === 'stop' || kind === 'fence') {
    if (kind === 'stop') after.up &= ~target;
    return;
  }
  after.up |= target;
  if (kind !== 'join') return;
  // It starts with a static list, which has version 0 (C.1).
  after.active = withVersion(after.active, server, 0);
  after.seen &= ~target;
  if ((fresh & target & ~installed) === 0) return;
  after.group &= ~target;
  after.blank |= target;
  after.logged = withVersion(after.logged, server, 0);
}

/** The leader refuses a change during another one, or if the group is no quorum of the new list (C.2). */
export function mayPropose(
  { lists }: CompiledReconfiguration,
  { leader, active, seen, group }: ListState,
  version: number,
): boolean {
  return (
    leader >= 0 &&
    (seen & (1 << leader)) === 0 &&
    versionOf(active, leader) === version - 1 &&
    isQuorum(at(lists, version), group)
  );
}

/**
 * The answer can be lost. So the next gate checks the active list, and a forgotten change is proposed again.
 */
function proposeChange(expansion: ListExpansion, point: ListPoint, server: number): void {
  const { compiled, state, after, begin, emit } = expansion;
  const { version } = at(compiled.points, state.point + 1);
  const inForce = state.leader >= 0 && versionOf(state.active, state.leader) === version;
  if (inForce || version === point.version) {
    begin('step', server);
    after.point += 1;
    return emit();
  }
  if (mayPropose(compiled, state, version)) return propose(expansion, point.step, 1);
  // The run returns to the gate. There it waits, or computes another order of steps.
  begin('refused', server);
  after.point -= 1;
  emit();
}

function propose({ compiled, state, after, begin, emit }: ListExpansion, step: number, points: number): void {
  const { target } = at(compiled.points, 2 * step);
  begin('propose', lowest(target));
  after.point += points;
  after.seen |= 1 << state.leader;
  after.logged = withVersion(after.logged, state.leader, versionOf(state.active, state.leader) + 1);
  emit();
}
