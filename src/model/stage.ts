// What the proof, the planner and the engine all know of a stage: the kinds of steps, and the state of a server.

import type { Address } from './ensemble.js';

/**
 * The kinds of steps. A step is one action on one host. By restart:
 * - `seed`: starts the server as an observer that no server list contains. It copies all data before another server stops.
 * - `stop`: stops the server.
 * - `fence`: disables the stopped server, so that a reboot does not start it, and confirms that it is unreachable.
 * - `install`: starts the server as a voter with the new server list. It keeps the data of its seed; without one, its disk is
 *   empty.
 * - `update`: writes the new server list and restarts the server, or starts it if it is down.
 * - `start`: starts the server with its present server list.
 * - `restart`: restarts the server with the old server list. The stage restarts this member, or another one must lead, or the
 *   member can't join with the new list yet.
 *
 * Only by reconfiguration:
 * - `join`: starts the server with the present server list and itself. It copies the data and has no vote yet.
 * - `add`: the running ensemble adds the server to its server list.
 * - `remove`: the running ensemble removes the server from its server list. `stop` and `fence` follow.
 */
export const stepKinds = [
  'seed',
  'stop',
  'fence',
  'install',
  'update',
  'start',
  'restart',
  'join',
  'add',
  'remove',
] as const;
export type StepKind = (typeof stepKinds)[number];

/** The steps of a stage by restart that change which members run. A `seed` changes no member. */
export type RestartStepKind = Exclude<StepKind, 'seed' | 'join' | 'add' | 'remove'>;

export function isByRestart(kind: StepKind): kind is RestartStepKind {
  return kind !== 'seed' && kind !== 'join' && kind !== 'add' && kind !== 'remove';
}

/** The server list of a server's process, or of its next process while it is down. */
export type ListInUse = 'from' | 'to' | 'nothing';

/** One server of a stage. */
export interface ServerState {
  readonly address: Address;
  readonly holds: ListInUse;
  readonly running: boolean;
  /** Start at boot is disabled and its ports are closed, so it cannot return by itself. */
  readonly fenced: boolean;
  /** False for a host that must still start from an empty disk in this stage. */
  readonly installed: boolean;
  /**
   * Its server runs as an observer that no server list contains, and copies the data. It is no running member, unless that observer is
   * a second server beside it. False: it has the disk of such a server, which must be started again. Absent: it has neither.
   */
  readonly seeded?: boolean;
  /** Set if its seed is a second server. */
  readonly hasSecondServer?: true;
}
