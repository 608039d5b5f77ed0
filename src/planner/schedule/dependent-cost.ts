// What a step costs the dependent service. `timeline/dependents.ts` follows the same service through a finished plan; the
// search needs the answer from one moment alone.

import { count, type ServerSet } from '../../model/bit-set.js';
import type { Topology } from '../../proof/zookeeper/topology.js';
import type { ServiceGate } from '../plan.js';
import type { Moment, ServerStep } from '../predict/predict.js';

/** The dependent service of a stage. */
export interface Dependent {
  /** Null: the order ignores the service. */
  readonly gate: ServiceGate | null;
  /** Its leader, or the empty set. */
  readonly leader: ServerSet;
}

/** An installation takes about three times as long as a restart. */
const installWeight = 3;

/** The time without a quorum of the dependent service during this step, in restarts. */
export function timeWithoutQuorum(
  topology: Topology,
  { gate }: Dependent,
  before: Moment,
  { kind, server }: ServerStep,
): number {
  // A stop and its fence together take as long as a restart.
  if (gate === null || kind === 'fence') return 0;
  const { from, to } = topology.views;
  const untouched = before.running & before.from;
  const restarted = isOpen(topology, gate, before) ? before.serving & before.to : 0;
  const others = (untouched | restarted) & ~(1 << server);
  const quorum = Math.min(
    (others & untouched) === 0 ? Infinity : from.quorum,
    (others & restarted) === 0 ? Infinity : to.quorum,
  );
  if (count(others) >= quorum) return 0;
  return kind === 'install' ? installWeight : 1;
}

/** Whether the service can start on members with the new list. */
function isOpen({ views: { to } }: Topology, gate: ServiceGate, { serving }: Moment): boolean {
  const needed = { all: to.size, majority: to.quorum, own: 0 }[gate];
  return count(serving & to.members) >= needed;
}

/**
 * How early this step stops a leader: the number of members that must still stop, and should do so before it.
 *
 * Of the dependent service, the member that has run longest leads next. So if its leader stops early, each of the others can
 * lead, and stop, in its turn. Only the leader of ZooKeeper comes later: otherwise a member with a newer zxid could win its
 * election against the prediction, and cause a second one.
 */
export function earlyFailovers(
  { survivors, outgoingMembers }: Topology,
  dependent: Dependent,
  { running, to, installed, leader }: Moment,
  { server }: ServerStep,
): number {
  const bit = 1 << server;
  const others = running & (outgoingMembers | (survivors & ~(to & installed))) & ~bit;
  if ((dependent.leader & running & bit) !== 0) return count(others & ~(leader < 0 ? 0 : 1 << leader));
  return server === leader ? count(others & dependent.leader) : 0;
}
