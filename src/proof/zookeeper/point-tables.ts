// Results that the model needs millions of times, computed once for each point of a script.

import { count, has, membersOf, type ServerSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import { sharingId, type CompiledSchedule, type Point } from './compiled-schedule.js';
import { countedBy, hearingAt, isQuorumFor, mayJoin, type Hearing } from './election/hearing.js';
import { possibleFalseStarts, type FalseStart } from './election/false-starts.js';
import { electionOptions, type ElectionOption } from './election/possible-elections.js';
import { canonicalise, hasFirstOf, type Symmetry } from '../explorer/symmetry.js';
import { encoded } from '../explorer/protocol-model.js';
import { ensembleEncoding } from './state.js';
import type { Topology } from './topology.js';

/**
 * The servers whose acknowledgements count for a leader with one of the two lists, and the number that it
 * needs.
 */
interface ListQuorum {
  readonly counted: ServerSet;
  readonly quorum: number;
}

/**
 * The tables of a point. Points at which the same servers have the new list share the results of
 * `SharedTables`.
 */
export interface PointTables extends SharedTables {
  readonly point: Point;
}

/** Caches for one exploration. They keep one result for all that differ only in interchangeable servers. */
export interface SearchTables {
  readonly symmetry: Symmetry;
  readonly takesShortcuts: boolean;
  /** By the servers with the new list, and by looking and blank servers. */
  readonly outcomes: Map<Hearing, Map<number, ElectionOutcomes>>;
  /** By the servers with the new list, and by leader and group. */
  readonly cuts: Map<Hearing, Map<number, readonly ServerSet[]>>;
}

export function searchTables(symmetry: Symmetry, takesShortcuts: boolean): SearchTables {
  return { symmetry, takesShortcuts, outcomes: new Map(), cuts: new Map() };
}

interface SharedTables {
  readonly hearing: Hearing;
  /** Pairs of servers that claim one id and must not both run. */
  readonly sharedIds: readonly ServerSet[];
  /** Pairs that both run with one id at the start. The script did not cause that. */
  readonly initialSharedIds: readonly ServerSet[];
  /** By `EnsembleState.holdersList`. */
  readonly lists: readonly [ListQuorum, ListQuorum];
  /** By looking servers. */
  readonly options: Map<ServerSet, readonly ElectionOption[]>;
  /** By looking servers, and the blank ones among them. */
  readonly falseStarts: Map<number, readonly FalseStart[]>;
}

export interface ElectionOutcomes {
  readonly all: readonly ElectionOutcome[];
  /** The smallest number of voters with data. */
  readonly fewest: number;
}

/** A result of elections, and the sets of voters with data that lead to it. */
interface ElectionOutcome {
  readonly leader: number;
  readonly group: ServerSet;
  readonly voterSets: readonly ServerSet[];
}

export function tablesOf(compiled: CompiledSchedule): readonly PointTables[] {
  const byList = new Map<ServerSet, SharedTables>();
  return compiled.points.map((point) => {
    const shared = byList.get(point.to) ?? sharedTables(compiled, point.to);
    byList.set(point.to, shared);
    return { ...shared, point };
  });
}

function sharedTables({ topology, start, points }: CompiledSchedule, to: ServerSet): SharedTables {
  const initialSharedIds = sharedIdPairs(topology, at(points, 0).to).filter(
    (pair) => (start.up & pair) === pair,
  );
  return {
    hearing: hearingAt(topology, to),
    sharedIds: sharedIdPairs(topology, to).filter((pair) => !initialSharedIds.includes(pair)),
    initialSharedIds,
    lists: [listQuorum(topology, 'from'), listQuorum(topology, 'to')],
    options: new Map(),
    falseStarts: new Map(),
  };
}

function sharedIdPairs(topology: Topology, to: ServerSet): readonly ServerSet[] {
  return membersOf(topology.all).flatMap((server) =>
    membersOf(sharingId(topology, server, to))
      .filter((other) => other > server)
      .map((other) => (1 << server) | (1 << other)),
  );
}

/** Up to 3.4.14 every acknowledgement counts, later only those of ids in the leader's list (M.5). */
function listQuorum({ family, all, views }: Topology, list: 'from' | 'to'): ListQuorum {
  const { knows, quorum } = views[list];
  return { counted: family === '3.5.4' ? knows.from | knows.to : all, quorum };
}

/**
 * The results of all elections of the looking servers. A server without data wins only if no voter has data.
 */
export function outcomesFor(
  { symmetry, outcomes: known }: SearchTables,
  table: PointTables,
  looking: ServerSet,
  blank: ServerSet,
): ElectionOutcomes {
  const key = looking | ((blank & looking) << 14);
  const alike = known.get(table.hearing) ?? new Map<number, ElectionOutcomes>();
  known.set(table.hearing, alike);
  const before = alike.get(key);
  if (before !== undefined) return before;
  const outcomes = new Map<number, { leader: number; group: ServerSet; voterSets: ServerSet[] }>();
  for (const { leader, voters, group } of optionsFor(table, looking)) {
    if (has(blank, leader) && (voters & ~blank) !== 0) continue;
    const result = { ...ensembleEncoding.create(), up: looking, group, leader, blank: blank & looking };
    const form = encoded(ensembleEncoding, result);
    canonicalise(form, ensembleEncoding.layout, symmetry);
    const same = (form[0] ?? 0) + (form[2] ?? 0) * 2 ** 32;
    const outcome = outcomes.get(same) ?? { leader, group, voterSets: [] };
    outcome.voterSets.push(voters & ~blank);
    outcomes.set(same, outcome);
  }
  const all = [...outcomes.values()];
  const found = { all, fewest: Math.min(...all.flatMap(({ voterSets }) => voterSets.map(count))) };
  alike.set(key, found);
  return found;
}

/** `possibleFalseStarts`, computed once. */
export function falseStartsFor(
  table: PointTables,
  looking: ServerSet,
  blank: ServerSet,
): readonly FalseStart[] {
  const key = (looking << 14) | (looking & blank);
  const found =
    table.falseStarts.get(key) ??
    possibleFalseStarts(table.hearing, optionsFor(table, looking), looking, blank);
  table.falseStarts.set(key, found);
  return found;
}

function optionsFor({ options, hearing }: PointTables, looking: ServerSet): readonly ElectionOption[] {
  const found = options.get(looking) ?? electionOptions(hearing, looking);
  options.set(looking, found);
  return found;
}

/** `possibleCuts`, computed once. */
export function cutsFor(
  { symmetry, takesShortcuts, cuts }: SearchTables,
  { hearing }: PointTables,
  leader: number,
  group: ServerSet,
): readonly ServerSet[] {
  const alike = cuts.get(hearing) ?? new Map<number, readonly ServerSet[]>();
  cuts.set(hearing, alike);
  const key = group | (leader << 14);
  const before = alike.get(key);
  if (before !== undefined) return before;
  const all = possibleCuts(hearing, leader, group, symmetry);
  const found = takesShortcuts ? all.filter((cut) => !isPartOfOther(hearing, leader, group, cut)) : all;
  alike.set(key, found);
  return found;
}

/**
 * All sets of followers that a leader can lose and keep its quorum (M.5). The largest sets are not enough: a
 * server of a smaller set can be unable to join again, if it then hears too few servers.
 */
export function possibleCuts(
  hearing: Hearing,
  leader: number,
  group: ServerSet,
  symmetry: Symmetry,
): readonly ServerSet[] {
  const followers = group & ~(1 << leader);
  const cuts: ServerSet[] = [];
  // All followers have every write, so a state does not tell interchangeable ones apart.
  for (let cut = followers; cut !== 0; cut = (cut - 1) & followers)
    if (hasFirstOf(cut, followers, symmetry) && canLose(hearing, leader, group, cut)) cuts.push(cut);
  return cuts;
}

function canLose(hearing: Hearing, leader: number, group: ServerSet, cut: ServerSet): boolean {
  return isQuorumFor(hearing, leader, group & ~cut & countedBy(hearing, leader));
}

/**
 * Whether the model can leave out this cut, because a cut of one more server covers it: that server can join
 * the leader again, which leads to the same state.
 */
function isPartOfOther(hearing: Hearing, leader: number, group: ServerSet, cut: ServerSet): boolean {
  return membersOf(group & ~cut & ~(1 << leader)).some((server) => {
    const other = cut | (1 << server);
    return canLose(hearing, leader, group, other) && mayJoin(hearing, server, leader, group & ~other);
  });
}
