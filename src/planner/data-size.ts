// The size of an ensemble's data, and the time that it adds to elections, starts and copies.

import type { DataSize } from './plan.js';

/** Up to this size, the data add no time. A plan that has not seen the ensemble assumes it. */
export const smallSize: DataSize & { readonly bytes: number } = {
  nodes: 10_000,
  bytes: 5 * 1024 ** 2,
  sessions: 100,
};

/** The size with two digits, and at least {@link smallSize}. */
export function roundedSize({ nodes, bytes, sessions }: DataSize): DataSize {
  return {
    nodes: round(nodes, smallSize.nodes),
    bytes: bytes === null ? null : round(bytes, smallSize.bytes),
    sessions: round(sessions, smallSize.sessions),
  };
}

function round(value: number, least: number): number {
  return value <= least ? least : Number(value.toPrecision(2));
}

/** The large tree of `npm run bench:clients`. */
const measuredSize = { nodes: 1_000_000, bytes: 410_000_000, sessions: 2000 };

/** What {@link measuredSize} adds, in ms. Our own measurements on ZooKeeper 3.8.0. */
const measuredMs = {
  /** A server writes a snapshot. */
  snapshot: 7000,
  /** A server reads its snapshot at each start. */
  start: 12_000,
  /** A new member receives a snapshot from the leader, and writes it to its disk. */
  transfer: 20_000,
  /** One member copies its snapshots and logs. */
  backup: 2000,
  /** The members read their snapshots and logs before a run. */
  check: 3000,
};

/** What all sessions of {@link measuredSize} add to an election, because they connect again at once. */
const reconnectMs = 2000;

/** How much longer this work takes than with a small tree, in ms. */
export function addedMs(work: keyof typeof measuredMs, size: DataSize = smallSize): number {
  return rounded(measuredMs[work] * shareOf(size));
}

/**
 * How much longer an election takes than with a small tree, in ms. From 3.5 on, a new leader writes a snapshot before it serves
 * (`ZooKeeperServer.loadData`). Before 3.4.10 its followers do (`Learner.syncWithLeader`). In between, nobody does.
 */
export function addedElectionMs(version: string, size: DataSize = smallSize): number {
  const sessions = Math.max(0, size.sessions - smallSize.sessions) / measuredSize.sessions;
  const writesSnapshot = !/^3\.4\.[1-9]\d/.test(version);
  return rounded((writesSnapshot ? measuredMs.snapshot * shareOf(size) : 0) + reconnectMs * sessions);
}

function rounded(ms: number): number {
  return Math.round(ms / 100) * 100;
}

/** 0 for a small tree, and 1 for {@link measuredSize}. Nodes and bytes count equally. */
function shareOf({ nodes, bytes }: DataSize): number {
  const ofNodes = Math.max(0, nodes - smallSize.nodes) / measuredSize.nodes;
  return bytes === null ? ofNodes : (ofNodes + Math.max(0, bytes - smallSize.bytes) / measuredSize.bytes) / 2;
}

/** Whether the times of a run with one size tell something about a run with the other. Absent: small. */
export function isSimilarSize(one: DataSize | undefined, other: DataSize | undefined): boolean {
  // Starts and copies grow with the data in all versions, as the elections of present ones do.
  const [oneMs, otherMs] = [1000 + addedElectionMs('3.8', one), 1000 + addedElectionMs('3.8', other)];
  return Math.max(oneMs, otherMs) <= 1.5 * Math.min(oneMs, otherMs);
}
