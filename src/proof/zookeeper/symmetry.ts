// Which servers of an ensemble are interchangeable.

import { has, type ServerSet } from '../../model/bit-set.js';
import { at } from '../../model/invariant.js';
import { segmentsOf, type Segment } from '../explorer/symmetry.js';
import type { CompiledSchedule, Point } from './compiled-schedule.js';
import { hearingAt, type Hearing } from './election/hearing.js';
import type { Topology } from './topology.js';

/**
 * Two servers are interchangeable if an exchange changes nothing for the model: their lists, which servers
 * they hear and find, and the steps and gates of the segment. Ids matter only for hearing, because the model
 * lets any server with equal data win an election.
 */
export function segmentsIn({ topology, points, seeded }: CompiledSchedule): readonly Segment[] {
  const disks = [topology.fresh, seeded];
  return segmentsOf(points, topology.addresses.length, (point) => {
    const hearing = hearingAt(topology, point.to);
    return (a, b) => isSwappable(topology, point, hearing, disks, a, b);
  });
}

function isSwappable(
  topology: Topology,
  point: Point,
  hearing: Hearing,
  disks: readonly ServerSet[],
  a: number,
  b: number,
): boolean {
  const { from, to } = topology.views;
  const target = point.phase === 'gate' ? 0 : point.target;
  const named = [point.to, point.due, point.revivable, point.serving, target, ...disks];
  const known = [from.knows.from, from.knows.to, to.knows.from, to.knows.to];
  if (![...named, ...known].every((set) => has(set, a) === has(set, b))) return false;
  if (hearing.quorum[a] !== hearing.quorum[b] || hearing.size[a] !== hearing.size[b]) return false;
  if (hearing.ids[a] === hearing.ids[b]) return false;
  const ids = hearing.ids.filter((id) => id === hearing.ids[a] || id === hearing.ids[b]);
  if (ids.length > 2) return false;
  return [hearing.hears, hearing.reaches, hearing.knows, hearing.finds].every((rows) =>
    rows.every((row, server) => row === swapped(at(rows, swap(server, a, b)), a, b)),
  );
}

/** The server at the place of `server` after an exchange of two. */
export function swap(server: number, a: number, b: number): number {
  return server === a ? b : server === b ? a : server;
}

/** The set after an exchange of two servers. */
export function swapped(set: ServerSet, a: number, b: number): ServerSet {
  return has(set, a) === has(set, b) ? set : set ^ ((1 << a) | (1 << b));
}
