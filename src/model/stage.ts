// What the proof, the planner and the engine all know of a stage: the kinds of steps, and the state of a
// server.

import type { Address } from './ensemble.js';

/**
 * The kinds of steps. A step is one action on one host. By restart:
 * - `seed`: starts the server as an observer that no server list contains. It copies all data before another
 *   server stops.
 * - `stop`: stops the server.
 * - `fence`: disables the stopped server, so that a reboot does not start it, and confirms that it is
 *   unreachable.
 * - `install`: starts the server as a voter with the new server list. It keeps the data of its seed; without
 *   one, its disk is empty.
 * - `update`: writes the new server list and restarts the server, or starts it if it is down.
 * - `start`: starts the server with its present server list.
 * - `restart`: restarts the server with the old server list. The stage restarts this member, or another one
 *   must lead, or the member can't join with the new list yet.
 * - `move`: has the member's name or address moved to its new machine. The steps before it stop and fence the
 *   old machine, and `install` then starts the member on the new one.
 *
 * Only by reconfiguration:
 * - `join`: starts the server with the present server list and itself. It copies the data and has no vote
 *   yet.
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
  'move',
] as const;
export type StepKind = (typeof stepKinds)[number];

/** The steps of a stage by restart that change which members run. `seed` and `move` start and stop no member. */
export type RestartStepKind = Exclude<StepKind, 'seed' | 'move' | 'join' | 'add' | 'remove'>;

export function isByRestart(kind: StepKind): kind is RestartStepKind {
  return !['seed', 'move', 'join', 'add', 'remove'].includes(kind);
}

/**
 * How far a member's name or address has moved. `begun`: it can lead to either machine. From then on, the state of the member
 * is that of its new machine.
 */
export type MovePhase = 'before' | 'begun' | 'done';

/** The member that a stage moves, and the host of its new machine. */
export interface MoveState {
  readonly member: Address;
  readonly host: Address;
  readonly phase: MovePhase;
}

export function takesServerDown(kind: StepKind | undefined): boolean {
  return kind === 'stop' || kind === 'update' || kind === 'restart';
}

export function leavesServerDown(kind: StepKind): boolean {
  return kind === 'stop' || kind === 'fence' || kind === 'move';
}

/**
 * Whether a server is before (`from`) or after (`to`) the change that the stage makes on it. For a server
 * that is down, its next process counts. The work of the stage decides what `to` means:
 * - a change of members by restarts: the server has the new server list;
 * - a reconfiguration: it is a new member, and the active server list has it;
 * - `admit`: its server list has the admitted hosts;
 * - a restart: it has restarted, or it need not restart. In an upgrade it also has the new version.
 *
 * `nothing`: the server has no server list in which it votes, like a new member before its install.
 */
export type StageSide = 'from' | 'to' | 'nothing';

/**
 * A seed copies the data to a host before a member stops. It is an observer that no server list contains.
 * - `none`: the host has no seed, and no disk of one.
 * - `started`: the host's own server is the seed. It is no member, so `running` is false.
 * - `interrupted`: the host has the disk of a seed, but the run must start that seed again.
 * - `second-server`: the seed is a second process beside a member that the stage rebuilds. `running`
 *   describes that member. The seed on the new machine of a member that moves is the same.
 */
export type SeedState = 'none' | 'started' | 'interrupted' | 'second-server';

/** One server of a stage. */
export interface ServerState {
  readonly address: Address;
  readonly holds: StageSide;
  readonly running: boolean;
  /** Start at boot is disabled and its ports are closed, so it cannot return by itself. */
  readonly fenced: boolean;
  /** False for a host that must still start from an empty disk in this stage. */
  readonly installed: boolean;
  /** Read it with `seedOf`. Most servers have no seed and lack this field. */
  readonly seed?: Exclude<SeedState, 'none'>;
}

export function seedOf(server: ServerState): SeedState {
  return server.seed ?? 'none';
}

/** Whether a seed copies the data for this host, or has copied them. */
export function isSeeded(server: ServerState): boolean {
  const seed = seedOf(server);
  return seed === 'started' || seed === 'second-server';
}

export function withSeed(server: ServerState, seed: SeedState): ServerState {
  const { seed: _former, ...plain } = server;
  return seed === 'none' ? plain : { ...plain, seed };
}
