// The stages that are possible from an ensemble: the edges of the route search.

import { count, has, membersOf, setOf, type ServerSet } from '../../model/bit-set.js';
import { quorumOf } from '../../model/ensemble.js';
import type { StageKind } from '../plan.js';
import { vacant, type SearchSpace, type Slots } from './search-space.js';

/** A node of the route search. */
export interface Position {
  readonly slots: Slots;
  readonly members: ServerSet;
  readonly size: number;
  /** Hosts that left, joined or were rebuilt since the start. Their disks have changed. */
  readonly used: ServerSet;
  /** The member that leads if nothing fails, or `vacant` if unknown. */
  readonly leader: number;
}

/** One stage. A rebuilt host is both in `leaving` and in `joining`. */
export interface Edge {
  readonly kind: StageKind;
  readonly slots: Slots;
  readonly leaving: ServerSet;
  readonly joining: ServerSet;
}

/** Hosts that are or were members. To install one of them deletes its data. */
export function everMembers({ members }: SearchSpace, { used }: Position): ServerSet {
  return members | used;
}

/**
 * All stages from a position. Without renumbering, a stage replaces one member, or adds or removes one or
 * two. Two, because DC/OS has no even sizes. With three or more members, two empty disks are a minority: they
 * cannot elect each other. From one to three members, the schedule delays the second new member.
 *
 * A single server is never replaced or rebuilt, because no other server has its data.
 */
export function edgesFrom(space: SearchSpace, position: Position): readonly Edge[] {
  const stable = space.policy === 'sorted' ? sortedEdges(space, position) : explicitEdges(space, position);
  const { allowOutage, allowRenumber } = space.consents;
  const renumbered = allowOutage || allowRenumber ? renumberings(space, position) : [];
  return [...rebuilds(space, position), ...stable, ...renumbered];
}

function rebuilds(space: SearchSpace, { slots, members, size, used }: Position): readonly Edge[] {
  if (size < 2) return [];
  return membersOf(space.rebuilds & members & ~used).map((host) => ({
    kind: 'rebuild',
    slots,
    leaving: 1 << host,
    joining: 1 << host,
  }));
}

/** New members and spares. Former members need the consent `allowRebuild`. */
function joinable(space: SearchSpace, position: Position): ServerSet {
  const fresh = space.consents.allowRebuild ? ~0 : ~everMembers(space, position);
  return (space.wanted | space.spares) & fresh & ~position.members;
}

/** A member of the target can leave only with the consent `allowRebuild`, since it must return. */
function leavable({ consents, wanted }: SearchSpace, { members }: Position): ServerSet {
  return members & (consents.allowRebuild ? ~0 : ~wanted);
}

function replaced(slots: Slots, slot: number, old: number, host: number): Edge {
  return { kind: 'replace', slots: slots.with(slot, host), leaving: 1 << old, joining: 1 << host };
}

function sortedEdges(space: SearchSpace, position: Position): readonly Edge[] {
  const { slots, size } = position;
  const [join, leave] = [joinable(space, position), leavable(space, position)];
  const edges: Edge[] = [];
  const replaceable = size > 1 ? size : 0;
  for (let slot = 0; slot < replaceable; slot++) {
    const old = slots[slot] ?? vacant;
    if (!has(leave, old)) continue;
    const [low, high] = [slots[slot - 1] ?? vacant, slot + 1 < size ? (slots[slot + 1] ?? vacant) : 31];
    for (const host of membersOf(join & between(low, high))) edges.push(replaced(slots, slot, old, host));
  }
  const last = slots[size - 1] ?? vacant;
  if (space.sizeAllowed(size + 1) || space.sizeAllowed(size + 2)) {
    for (const group of onesAndPairs(membersOf(join & between(last, 31)))) {
      if (!space.sizeAllowed(size + group.length)) continue;
      const grown = group.reduce((list, host, index) => list.with(size + index, host), slots);
      edges.push({ kind: 'grow', slots: grown, leaving: 0, joining: setOf(group) });
    }
  }
  for (const removed of [1, 2]) {
    const group = setOf(slots.slice(Math.max(0, size - removed), size));
    if (!space.sizeAllowed(size - removed) || (group & ~leave) !== 0) continue;
    const shrunk = slots.map((host, slot) => (slot >= size - removed ? vacant : host));
    edges.push({ kind: 'shrink', slots: shrunk, leaving: group, joining: 0 });
  }
  return edges;
}

/**
 * With `explicit` ids, a host of the target gets only its final id. A spare can get any id, so it does not
 * matter which one joins.
 */
function explicitEdges(space: SearchSpace, position: Position): readonly Edge[] {
  const { slots, size } = position;
  const [joining, leave] = [joinable(space, position), leavable(space, position)];
  // A stage adds at most two.
  const [first = 0, second = 0] = membersOf(joining & ~space.wanted & ~everMembers(space, position)).map(
    (host) => 1 << host,
  );
  const join = (joining & (space.wanted | everMembers(space, position))) | first | second;
  const hostsFor = (slot: number): readonly number[] =>
    membersOf(join).filter((host) => space.targetSlot[host] === slot || space.targetSlot[host] === vacant);
  const edges: Edge[] = [];
  const openings: (readonly [slot: number, host: number])[] = [];
  for (const [slot, old] of slots.entries()) {
    for (const host of old === vacant || (size > 1 && has(leave, old)) ? hostsFor(slot) : []) {
      if (old === vacant) openings.push([slot, host]);
      else edges.push(replaced(slots, slot, old, host));
    }
  }
  for (const group of onesAndPairs(openings)) {
    const hosts = new Set(group.map(([, host]) => host));
    const places = new Set(group.map(([slot]) => slot));
    if (!space.sizeAllowed(size + group.length) || hosts.size + places.size < 2 * group.length) continue;
    const grown = group.reduce((list, [slot, host]) => list.with(slot, host), slots);
    edges.push({ kind: 'grow', slots: grown, leaving: 0, joining: setOf([...hosts]) });
  }
  for (const group of onesAndPairs(membersOf(leave))) {
    if (!space.sizeAllowed(size - group.length)) continue;
    const shrunk = slots.map((host) => (group.includes(host) ? vacant : host));
    edges.push({ kind: 'shrink', slots: shrunk, leaving: setOf(group), joining: 0 });
  }
  return edges;
}

/**
 * Renumberings, with a full stop or in a proved order without one. The direct way to the target is never
 * worse than a detour. If it is too far, one or two members change at a time, and each one that joins is in
 * the target.
 */
function renumberings(space: SearchSpace, position: Position): readonly Edge[] {
  const direct = renumbering(space, position, space.target);
  if (direct !== null) return [direct];
  if (space.policy === 'explicit') return [];
  const members = membersOf(position.members);
  const leaving = onesAndPairs(membersOf(leavable(space, position)));
  const joining = onesAndPairs(membersOf(joinable(space, position) & space.wanted));
  const single = joining.filter((group) => group.length === 1);
  const lists = [
    ...leaving.map((group) => members.filter((host) => !group.includes(host))),
    ...joining.map((group) => [...members, ...group]),
    ...leaving
      .filter((group) => group.length === 1)
      .flatMap(([old]) => single.map((group) => [...members.filter((host) => host !== old), ...group])),
  ];
  return lists.flatMap((list) => {
    if (!space.sizeAllowed(list.length)) return [];
    const ordered = list.sort((a, b) => a - b);
    const slots = space.ids.map((_, slot) => ordered[slot] ?? vacant);
    return renumbering(space, position, slots) ?? [];
  });
}

/**
 * Null if it is not allowed, or loses data. Members that keep their disks must be a quorum of the new
 * ensemble, so that each new quorum has data. They must also meet each quorum of the old ensemble, so that
 * they have every acknowledged write.
 */
function renumbering(space: SearchSpace, position: Position, slots: Slots): Edge | null {
  const { members, size } = position;
  const after = setOf(slots.filter((host) => host !== vacant));
  const [leaving, joining] = [members & ~after, after & ~members];
  const changesIds = slots.some(
    (host, slot) => host !== vacant && has(members, host) && position.slots[slot] !== host,
  );
  const allowed =
    (leaving & ~leavable(space, position)) === 0 && (joining & ~joinable(space, position)) === 0;
  const kept = count(members & after);
  const durable = kept >= quorumOf(count(after)) && kept + quorumOf(size) > size;
  return changesIds && allowed && durable ? { kind: 'renumber', slots, leaving, joining } : null;
}

/** Hosts with an index strictly between two others. */
function between(low: number, high: number): ServerSet {
  return (-1 << (low + 1)) & ~(-1 << high);
}

function onesAndPairs<T>(items: readonly T[]): readonly (readonly T[])[] {
  return [
    ...items.map((item) => [item]),
    ...items.flatMap((item, index) => items.slice(index + 1).map((other) => [item, other])),
  ];
}
