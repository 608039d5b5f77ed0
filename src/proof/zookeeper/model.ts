// The protocol model of an ensemble whose servers restart with a new server list
// (docs/internals/proof-model.md).

import { count, growSet, has, lowest, type ServerSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import {
  emptyEvent,
  encoded,
  setEvent,
  type Expansion,
  type FaultBounds,
  type ProtocolModel,
} from '../explorer/protocol-model.js';
import { compileSchedule, type CompiledSchedule, type Point } from './compiled-schedule.js';
import { hasFalseStarts } from './election/false-starts.js';
import { mayJoin } from './election/hearing.js';
import type { EnsembleEventKind } from './event.js';
import {
  cutsFor,
  falseStartsFor,
  outcomesFor,
  searchTables,
  tablesOf,
  type PointTables,
  type SearchTables,
} from './point-tables.js';
import type { Script } from './script.js';
import { copyState, ensembleEncoding, type EnsembleState } from './state.js';
import { segmentsIn } from './symmetry.js';

/**
 * The rules of an ensemble:
 * - `split-brain`: a second leader is elected while the first one has a quorum.
 * - `lost-write`: a leader without an acknowledged write is elected.
 * - `shared-id`: two running servers claim one id.
 * - `stuck`: a gate can never pass, and no other order of the remaining steps is known.
 */
export type BrokenRule = 'split-brain' | 'lost-write' | 'shared-id' | 'stuck';

export interface ModelOptions extends FaultBounds {
  /**
   * For conformance tests: the model continues after a broken rule, and emits an election for each set of
   * voters.
   */
  readonly beyond?: true;
  /** Whether the script, or another order of its remaining steps, can be completed without another fault. */
  readonly canFinish: (state: EnsembleState) => boolean;
}

export interface EnsembleModel extends ProtocolModel<EnsembleEventKind, BrokenRule> {
  readonly compiled: CompiledSchedule;
  /** With `beyond`: the rule that the emitted event breaks, or null. */
  readonly broken: () => BrokenRule | null;
}

interface EnsembleExpansion extends Expansion<EnsembleState, EnsembleEventKind> {
  readonly compiled: CompiledSchedule;
  readonly options: ModelOptions;
  search: SearchTables;
  /** For each set of blank servers, the keys of `wereExplored`: point, faults and running servers. */
  readonly explored: Map<ServerSet, Set<number>>;
  /** The rule that the emitted election breaks. */
  broken: BrokenRule | null;
}

/** Throws `InvariantError` as `compileSchedule` does. */
export function ensembleModel(script: Script, options: ModelOptions): EnsembleModel {
  const compiled = compileSchedule(script);
  const tables = tablesOf(compiled);
  const event = emptyEvent<EnsembleEventKind>('gate');
  const [state, after] = [ensembleEncoding.create(), ensembleEncoding.create()];
  const initial = encoded(ensembleEncoding, firstState(compiled));
  let [words, emitWords] = [initial, (): void => undefined];
  const expansion: EnsembleExpansion = {
    compiled,
    options,
    state,
    after,
    event,
    begin: (kind, server, servers, voters) => {
      setEvent(event, kind, server, servers, voters);
      copyState(after, state);
    },
    emit: () => {
      if (expansion.search.takesShortcuts) simplify(after, at(tables, after.point));
      ensembleEncoding.encode(after, words);
      emitWords();
    },
    symmetry: () => expansion.search.symmetry,
    search: searchTables([], false),
    explored: new Map(),
    broken: null,
  };
  return {
    compiled,
    event,
    reset: (symmetry, takesShortcuts) => {
      expansion.explored.clear();
      expansion.search = searchTables(symmetry, takesShortcuts);
    },
    initial,
    layout: ensembleEncoding.layout,
    segments: segmentsIn(compiled),
    broken: () => expansion.broken,
    expand: (from, next, emit) => {
      ensembleEncoding.decode(from, state);
      [words, emitWords] = [next, emit];
      return expandState(expansion, at(tables, state.point));
    },
  };
}

function firstState({ start, points }: CompiledSchedule): EnsembleState {
  const { up, serving: group, leader, blank, holders } = start;
  const holdersList = leader >= 0 && has(at(points, 0).to, leader) ? 1 : 0;
  return { point: 0, faults: 0, up, group, leader, holders, holdersList, blank, evicted: 0 };
}

/**
 * The shortcuts of this model. Both meet the condition in `TransitionSystem.reset`.
 *
 * 1. A server that should run counts as running. After a crash it can restart at any moment, and until then
 *    it acts like a running server that stays silent, which the model allows anyway.
 * 2. Every server with data that could join the leader counts as a holder of the writes at once. That hides
 *    no lost write, because a write is only known to be on some quorum of the holders. With the holders zk1
 *    and zk2 of three members, both have each write. With zk3 as a third holder, a write can also be on zk1
 *    and zk3 alone, so more elections can miss it.
 */
function simplify(state: EnsembleState, { hearing, point }: PointTables): void {
  state.up |= point.due;
  const { leader } = state;
  if (leader < 0) return;
  const filled = state.up & ~state.blank;
  state.holders |= growSet(state.group, filled, (server, group) => mayJoin(hearing, server, leader, group));
}

function expandState(expansion: EnsembleExpansion, table: PointTables): BrokenRule | null {
  const { state, options } = expansion;
  if (options.beyond === undefined)
    for (const pair of table.sharedIds) if ((state.up & pair) === pair) return 'shared-id';
  const broken = elections(expansion, table);
  if (broken !== null) return broken;
  scriptEvent(expansion, table.point);
  joins(expansion, table);
  restarts(expansion, table.point);
  falseStarts(expansion, table);
  if (state.faults < options.faults) faults(expansion, table);
  return options.canFinish(state) ? null : 'stuck';
}

/**
 * Emits every election among the running servers that have no leader (M.2 in
 * docs/internals/joining-rules.md).
 */
function elections(expansion: EnsembleExpansion, table: PointTables): BrokenRule | null {
  const { options, state, event } = expansion;
  const looking = state.up & ~state.group;
  if (looking === 0) return null;
  const isExplored = expansion.search.takesShortcuts && wereExplored(expansion);
  const { all, fewest } = outcomesFor(expansion.search, table, looking, state.blank);
  const isSafe =
    options.beyond === undefined && meetsEveryWrite(state, looking & ~state.blank, fewest, table);
  if (isSafe && isExplored) return null;
  for (const { leader, group, voterSets } of all) {
    for (const voters of isSafe ? voterSets.slice(0, 1) : voterSets) {
      setEvent(event, 'elect', leader, group, voters);
      const misses = mayMissWrites(state, voters, table);
      const broken = misses ? (state.leader < 0 ? 'lost-write' : 'split-brain') : null;
      if (options.beyond === true) {
        expansion.broken = broken;
        lead(expansion, table.point);
      } else if (broken !== null) return broken;
    }
    if (options.beyond === undefined && !isExplored) lead(expansion, table.point);
  }
  expansion.broken = null;
  return null;
}

/** Emits the state after the election in `event`. The winner leads, and its group has synced with it. */
function lead({ state, after, event, emit }: EnsembleExpansion, point: Point): void {
  const { server: leader, servers: group } = event;
  copyState(after, state);
  after.leader = leader;
  after.group = group;
  after.holders = group;
  after.holdersList = (point.to & (1 << leader)) === 0 ? 0 : 1;
  after.blank &= ~group;
  emit();
}

/**
 * Emits a state for each blank server that can get the data of a leader that never serves (M.8). Such a
 * leader acknowledges no write, so the holders stay. Followers that had data could win an election already.
 */
function falseStarts({ state, after, begin, emit }: EnsembleExpansion, table: PointTables): void {
  const outside = state.up & ~state.group;
  if ((outside & state.blank) === 0 || !hasFalseStarts(table.hearing.family)) return;
  for (const { leader, participants, synced } of falseStartsFor(table, outside, state.blank)) {
    begin('false-start', leader, 1 << synced, participants);
    after.blank &= ~(1 << synced);
    emit();
  }
}

/**
 * Whether the model has emitted the same elections for an earlier state. The result of an election does not
 * depend on the previous leader or on the holders of writes, so many states share it. While a server leads,
 * few elections are possible, and a look-up would save nothing.
 */
function wereExplored({ state, explored }: EnsembleExpansion): boolean {
  if (state.leader >= 0) return false;
  const keys = explored.get(state.blank) ?? new Set<number>();
  explored.set(state.blank, keys);
  const key = (state.point << 17) | (state.faults << 14) | state.up;
  if (keys.has(key)) return true;
  keys.add(key);
  return false;
}

/**
 * Emits what the run does next: it passes the gate, starts the step, or starts the server that the step
 * stopped.
 */
function scriptEvent({ state, after, event, begin, emit, compiled }: EnsembleExpansion, point: Point): void {
  if (point.phase === 'done') return;
  const server = point.target === 0 ? -1 : lowest(point.target);
  if (point.phase === 'gate') {
    if (state.group !== point.serving || state.up !== point.due) return;
    begin('gate', server);
    // When a gate passes, all earlier writes have reached the whole group.
    if (state.leader >= 0) after.holders = state.group;
    after.point += 1;
  } else if (point.phase === 'down') {
    begin('come-up', server);
    after.up |= point.target;
    // If a reboot has started the server meanwhile, the step restarts it with the new list.
    after.group &= ~point.target;
    after.point += 1;
  } else {
    begin('gate', server);
    event.kind = startStep(after, point, compiled);
  }
  enforceQuorum(after, compiled);
  emit();
}

/**
 * Applies the step of a point to its server. `update` and `restart` only stop the server here, and a later
 * event starts it again. The other steps have no point at which the server is down, so they skip it.
 */
function startStep(
  after: EnsembleState,
  { kind, target }: Point,
  { seeded }: CompiledSchedule,
): EnsembleEventKind {
  switch (kind) {
    case 'stop':
      after.point += 2;
      after.up &= ~target;
      return 'stop';
    case 'fence':
      after.point += 2;
      return 'fence';
    case 'install':
      after.point += 2;
      after.up |= target;
      after.blank |= target & ~seeded;
      after.group &= ~target;
      return (target & seeded) === 0 ? 'wipe-and-start' : 'start-seeded';
    case 'start':
      after.point += 2;
      after.up |= target;
      return 'come-up';
    case 'update':
    case 'restart':
    case null:
      after.point += 1;
      after.up &= ~target;
      return 'go-down';
  }
}

/** Servers without a process leave the group. A leader without a quorum of its list stops leading (M.5). */
export function enforceQuorum(after: EnsembleState, { topology, points }: CompiledSchedule): void {
  after.group &= after.up;
  if (after.leader < 0) return;
  const { to } = at(points, after.point);
  const view = has(to, after.leader) ? topology.views.to : topology.views.from;
  const members = (view.knows.from & ~to) | (view.knows.to & to) | (1 << after.leader);
  const counted = topology.family === '3.5.4' ? members : topology.all;
  if (has(after.group, after.leader) && count(after.group & counted) >= view.quorum) return;
  after.group = 0;
  after.leader = -1;
}

/** Emits a state for each running server that can join the present leader (M.3). */
function joins({ state, after, begin, emit }: EnsembleExpansion, { hearing }: PointTables): void {
  if (state.leader < 0) return;
  for (let rest = state.up & ~state.group; rest !== 0; rest &= rest - 1) {
    const server = lowest(rest);
    if (!mayJoin(hearing, server, state.leader, state.group)) continue;
    begin('join', server);
    after.group |= 1 << server;
    after.holders |= 1 << server;
    after.blank &= ~(1 << server);
    emit();
  }
}

/** Emits a state for each crashed server that its service manager starts again. */
function restarts({ state, after, begin, emit }: EnsembleExpansion, point: Point): void {
  for (let rest = point.due & ~state.up; rest !== 0; rest &= rest - 1) {
    begin('restart', lowest(rest));
    after.up |= rest & -rest;
    emit();
  }
}

function faults(expansion: EnsembleExpansion, table: PointTables): void {
  const { compiled, state, after, begin, emit } = expansion;
  // With shortcuts, a server that should run is back at once after a crash. The events `cut` and `dissolve`
  // below lead to the same states.
  const crashing = expansion.search.takesShortcuts ? state.up & ~table.point.due : state.up;
  for (let rest = crashing; rest !== 0; rest &= rest - 1) {
    begin('crash', lowest(rest));
    after.faults += 1;
    after.up &= ~(rest & -rest);
    enforceQuorum(after, compiled);
    emit();
  }
  for (let rest = table.point.revivable & ~state.up; rest !== 0; rest &= rest - 1) {
    begin('revive', lowest(rest));
    after.faults += 1;
    after.up |= rest & -rest;
    emit();
  }
  if (state.leader < 0) return;
  begin('dissolve', state.leader);
  after.faults += 1;
  after.group = 0;
  after.leader = -1;
  emit();
  for (const cut of cutsFor(expansion.search, table, state.leader, state.group)) {
    begin('cut', state.leader, cut);
    after.faults += 1;
    after.group &= ~cut;
    emit();
  }
}

/**
 * Whether all voters can lack an acknowledged write. That is so if the holders that did not vote are a
 * quorum, because only they can have acknowledged it. Two servers that had the same id from the start count
 * as one.
 */
function mayMissWrites(state: EnsembleState, voters: ServerSet, table: PointTables): boolean {
  const { counted, quorum } = table.lists[state.holdersList];
  const others = state.holders & ~voters & counted;
  let holders = count(others);
  for (const pair of table.initialSharedIds) if ((others & pair) === pair) holders -= 1;
  return holders >= quorum;
}

/**
 * A fast test that spares `mayMissWrites` for each election. It assumes the worst one: only `fewest` servers
 * with data vote, and as few of them as possible are holders. If these voters have every write, then so do
 * the voters of any other election.
 */
function meetsEveryWrite(
  state: EnsembleState,
  looking: ServerSet,
  fewest: number,
  { lists }: PointTables,
): boolean {
  const { counted, quorum } = lists[state.holdersList];
  const holders = state.holders & counted;
  const voting = Math.max(0, fewest - count(looking & ~holders));
  return count(holders) - voting < quorum;
}
