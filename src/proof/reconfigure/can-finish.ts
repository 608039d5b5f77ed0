// Whether a run by reconfiguration can complete its script from a state, if nothing else fails.

import { filterSet, growSet, has, membersOf } from '../../model/bit-set.js';
import { idOf } from '../../model/ensemble.js';
import { at } from '../../model/invariant.js';
import { observableState } from '../zookeeper/can-finish.js';
import { isQuorum, type CompiledReconfiguration, type ListPoint } from './compiled-schedule.js';
import {
  beginTerm,
  canFollowLeader,
  electionsBy,
  findsOwnId,
  seenBy,
  type Elections,
} from './list-election.js';
import { gateHolds, mayPropose } from './script-event.js';
import { type ListState, versionOf, withVersion } from './state.js';
import type { ObservedState } from '../zookeeper/script.js';

/** As `finishCheck` for a stage by restart. */
export function listFinishCheck(
  compiled: CompiledReconfiguration,
  replan: (observed: ObservedState) => boolean,
): (state: ListState) => boolean {
  const electionsIn = electionsBy(compiled);
  const answers = new Map<string, boolean>();
  const canReplan = (state: ListState): boolean => {
    const { point, leader, group, up, active } = state;
    const list = leader < 0 ? state.committed : versionOf(active, leader);
    const key = [point, leader, group, up, list].join();
    const answer = answers.get(key) ?? replan(observedStateOf(compiled, state, list));
    answers.set(key, answer);
    return answer;
  };
  const holdsAfterProposal = (state: ListState, point: ListPoint): boolean => {
    if (!mayPropose(compiled, state, point.version)) return false;
    for (const rest of restStates(compiled, electionsIn, proposed(state)))
      if (gateHolds(compiled, point, rest)) return true;
    return false;
  };
  return (state) => {
    const point = at(compiled.points, state.point);
    if (point.phase !== 'gate' || gateHolds(compiled, point, state) || (state.up & ~point.due) !== 0)
      return true;
    const starting = filterSet(point.due & ~state.up, (server) => findsOwnId(compiled, state, server));
    for (const rest of restStates(compiled, electionsIn, { ...state, up: state.up | starting }))
      if (gateHolds(compiled, point, rest) || holdsAfterProposal(rest, point) || canReplan(rest)) return true;
    return false;
  };
}

/**
 * The states in which nothing more happens by itself: changes are complete, a leader is elected, and all
 * servers have joined.
 */
function* restStates(
  compiled: CompiledReconfiguration,
  electionsIn: Elections,
  state: ListState,
): Generator<ListState, void> {
  if (state.leader >= 0) {
    const after = completed(state);
    const list = at(compiled.lists, versionOf(after.active, after.leader));
    if (isQuorum(list, after.group) && has(list.counts, after.leader)) yield allJoined(compiled, after);
    else yield* restStates(compiled, electionsIn, { ...after, leader: -1, group: 0 });
    return;
  }
  const elections = electionsIn(state);
  if (elections.length === 0) yield state;
  for (const election of elections) {
    const after = { ...state };
    beginTerm(compiled, after, election);
    // A leader outside its own list hands over, and is not elected again.
    if (after.leader < 0) yield* restStates(compiled, electionsIn, after);
    else yield allJoined(compiled, after);
  }
}

/** A forgotten change is proposed again. */
function proposed(state: ListState): ListState {
  const { leader, active, logged, seen } = state;
  return {
    ...state,
    seen: seen | (1 << leader),
    logged: withVersion(logged, leader, versionOf(active, leader) + 1),
  };
}

/** The leader's change is committed and active on the whole group. */
function completed(state: ListState): ListState {
  const version = seenBy(state, state.leader);
  const after = { ...state, seen: state.seen & ~state.group, committed: version };
  for (const server of membersOf(state.group)) {
    after.active = withVersion(after.active, server, version);
    after.logged = withVersion(after.logged, server, version);
  }
  return after;
}

function allJoined(compiled: CompiledReconfiguration, state: ListState): ListState {
  const joins = (server: number, group: number): boolean =>
    canFollowLeader(compiled, { ...state, group }, server);
  return { ...state, group: growSet(state.group, state.up, joins) };
}

function observedStateOf(
  { script, addresses, lists, points }: CompiledReconfiguration,
  state: ListState,
  list: number,
): ObservedState {
  const configuration = at(lists, list).members;
  const observed = observableState(addresses, at(points, state.point), state, (address) => {
    if (idOf(configuration, address) === undefined) return 'nothing';
    return idOf(script.from, address) === undefined ? 'to' : 'from';
  });
  return { ...observed, configuration };
}
