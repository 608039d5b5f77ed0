// Elections and joins with several server lists, active and proposed (C.5 to C.8).

import { at } from '../../model/invariant.js';
import { lowest, membersOf, type ServerSet } from '../../model/bit-set.js';
import { isQuorum, type CountedList, type CompiledReconfiguration } from './compiled-schedule.js';
import { versionOf, withVersion, type ListState, type Versions } from './state.js';

export interface ListElection {
  readonly leader: number;
  readonly group: ServerSet;
  /** The list of the new leader. */
  readonly version: number;
  /** The smallest sets of voters with this result. */
  readonly voterSets: readonly ServerSet[];
}

export type Elections = (state: ListState) => readonly ListElection[];

/**
 * All elections of the servers outside the group. Results are kept for states with the same servers and
 * lists.
 */
export function electionsBy(compiled: CompiledReconfiguration): Elections {
  const known = new Map<number, Map<number, readonly ListElection[]>>();
  return (state) => {
    const looking = state.up & ~state.group;
    if (looking === 0) return none;
    const form = {
      ...state,
      up: looking,
      group: 0,
      seen: state.seen & looking,
      blank: state.blank & looking,
    };
    form.active = versionsOf(state.active, looking);
    form.logged = versionsOf(state.logged, looking);
    const sets = looking | (form.seen << 10) | (form.blank << 20);
    const alike = known.get(sets) ?? new Map<number, readonly ListElection[]>();
    known.set(sets, alike);
    const versions = form.active + form.logged * 2 ** 20;
    const before = alike.get(versions);
    if (before !== undefined) return before;
    const found = electionsOf(compiled, form);
    alike.set(versions, found);
    return found;
  };
}

const none: readonly ListElection[] = [];

/** The versions of these servers, and 0 for all others. */
function versionsOf(versions: Versions, servers: ServerSet): Versions {
  let kept = 0;
  for (let rest = servers; rest !== 0; rest &= rest - 1) kept |= versions & (3 << (2 * lowest(rest)));
  return kept;
}

/** The newest list that a server has seen, active or proposed. */
export function seenBy({ active, seen }: ListState, server: number): number {
  return versionOf(active, server) + ((seen >> server) & 1);
}

/** The servers with at least this version. */
export function reaching(versions: Versions, version: number, servers: ServerSet): ServerSet {
  let set = 0;
  for (let rest = servers; rest !== 0; rest &= rest - 1)
    if (versionOf(versions, lowest(rest)) >= version) set |= rest & -rest;
  return set;
}

function electionsOf(compiled: CompiledReconfiguration, state: ListState): readonly ListElection[] {
  const found = new Map<number, ListElection & { readonly voterSets: ServerSet[] }>();
  for (let voters = state.up; voters !== 0; voters = (voters - 1) & state.up) {
    const newest = newestActive(state, voters);
    const list = at(compiled.lists, newest);
    // Votes carry the active list, so all voters count by the newest one (C.6).
    if (!isQuorum(list, voters)) continue;
    for (const leader of membersOf(voters & list.counts)) {
      const outcome = outcomeOf(compiled, state, voters, newest, leader);
      if (outcome === null) continue;
      const key = outcome.group | (leader << 10) | (outcome.version << 14);
      const same = found.get(key) ?? { ...outcome, voterSets: [] };
      found.set(key, same);
      // Sets come in descending order, so a subset comes after the sets that contain it.
      const rest = same.voterSets.filter((other) => (other & voters) !== voters);
      same.voterSets.splice(0, Infinity, ...rest, voters);
    }
  }
  return [...found.values()];
}

function outcomeOf(
  { lists }: CompiledReconfiguration,
  state: ListState,
  voters: ServerSet,
  newest: number,
  leader: number,
): Omit<ListElection, 'voterSets'> | null {
  if (!hasBestLog(state, voters, leader)) return null;
  const version = Math.max(newest, seenBy(state, leader));
  const bySeen = (server: number): CountedList => at(lists, Math.max(newest, seenBy(state, server)));
  if (!isQuorum(at(lists, version), voters)) return null;
  let group = 1 << leader;
  for (const server of membersOf(voters)) if (isQuorum(bySeen(server), voters)) group |= 1 << server;
  // The epoch by the list in force, the acknowledgements of NEWLEADER by both (C.5).
  if (!isQuorum(at(lists, newest), group) || !isQuorum(at(lists, version), group)) return null;
  return { leader, group, version };
}

/** No voter has a newer change in its log. A server without data leads only servers without data. */
function hasBestLog({ blank, logged }: ListState, voters: ServerSet, leader: number): boolean {
  const remembering = voters & ~blank;
  if ((blank & (1 << leader)) !== 0) return remembering === 0;
  return reaching(logged, versionOf(logged, leader) + 1, remembering) === 0;
}

function newestActive({ active }: ListState, voters: ServerSet): number {
  return membersOf(voters).reduce((newest, server) => Math.max(newest, versionOf(active, server)), 0);
}

/** The leader has started its epoch: all followers have its list and its log. */
export function beginTerm(
  { lists, all }: CompiledReconfiguration,
  after: ListState,
  { leader, group, version }: Omit<ListElection, 'voterSets'>,
): void {
  for (let rest = all & ~group; rest !== 0; rest &= rest - 1) forgetProposal(after, lowest(rest), version);
  for (const server of membersOf(group)) {
    after.active = withVersion(after.active, server, version);
    after.logged = withVersion(after.logged, server, version);
  }
  after.seen &= ~group;
  after.blank &= ~group;
  after.holders = group;
  after.committed = version;
  // A leader outside its own list hands over at once (C.4).
  const stays = (at(lists, version).counts & (1 << leader)) !== 0;
  after.leader = stays ? leader : -1;
  after.group = stays ? group : 0;
}

/** The new leader did not see this proposal, so it can never become active. */
function forgetProposal(after: ListState, server: number, version: number): void {
  if (versionOf(after.logged, server) > version) after.logged = withVersion(after.logged, server, version);
}

/** Whether a server can join the present leader. Its own vote does not count (M.3, C.5, C.6, C.9). */
export function canFollowLeader(
  { lists, refused, fresh }: CompiledReconfiguration,
  state: ListState,
  server: number,
): boolean {
  const { active, leader, group, blank } = state;
  const own = versionOf(active, server);
  const newest = Math.max(own, versionOf(active, leader));
  const isTold = (blank & (1 << server)) !== 0 || (at(lists, own).counts & group) !== 0;
  const list = at(lists, newest);
  // A member that returns was on the list when the others started.
  if ((refused & (fresh | ~list.counts) & (1 << server)) !== 0) return false;
  if (!isTold || (list.counts & (1 << leader)) === 0) return false;
  return isQuorum(list, group) && isQuorum(at(lists, Math.max(newest, seenBy(state, server))), group);
}

/**
 * Whether a server is in its own list. Otherwise it ends when it starts (C.8). A new server has a list with
 * itself.
 */
export function findsOwnId(
  { lists }: CompiledReconfiguration,
  { active, blank }: ListState,
  server: number,
): boolean {
  const bit = 1 << server;
  return (blank & bit) !== 0 || (at(lists, versionOf(active, server)).counts & bit) !== 0;
}

/** Whether an acknowledged write, or the change to the active list, can be missing on all voters. */
export function mayMissCommits(
  { lists, all }: CompiledReconfiguration,
  state: ListState,
  voters: ServerSet,
): boolean {
  const { committed, logged, holders, blank } = state;
  const remembering = voters & ~blank;
  const having = reaching(logged, committed, all);
  if ((remembering & having) === 0) return true;
  const free = holders & ~remembering & (having | blank);
  const list = at(lists, committed);
  const pending = reaching(logged, committed + 1, all);
  if ((remembering & pending) === 0) return isQuorum(list, free);
  // The winner has the proposal and all writes before it. Later writes need a quorum of both lists (C.3).
  const since = free & (pending | blank);
  return isQuorum(list, since) && isQuorum(at(lists, committed + 1), since);
}
