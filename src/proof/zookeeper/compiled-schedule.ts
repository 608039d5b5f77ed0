// A script as sets of servers: what each server can do at each point follows from the steps so far.

import { filterSet, has, setOf, type ServerSet } from '../../model/bit-set.js';
import type { Address } from '../../model/ensemble.js';
import { at, invariant } from '../../model/invariant.js';
import { type Script } from './script.js';
import { topologyOf, type Topology } from './topology.js';
import { isByRestart, type RestartStepKind, seedOf, type ServerState } from '../../model/stage.js';

/** The limit of an exploration: a state has 14 bits for each set. */
export const maxServers = 14;

/** The servers at one point of a script. */
export interface ServerSets {
  /** Should run. If one of these is down, it has crashed and can restart by itself. */
  readonly due: ServerSet;
  /** Stopped but not fenced. A reboot starts them again. */
  readonly revivable: ServerSet;
  readonly fenced: ServerSet;
  /** All servers, except those that must still start from an empty disk. */
  readonly installed: ServerSet;
  /** The gate passes when exactly these serve. */
  readonly serving: ServerSet;
}

/** A step has up to three points: before its gate, after its gate, and while its server is down. */
export interface Point extends ServerSets {
  readonly phase: 'gate' | 'act' | 'down' | 'done';
  /** The index of the next or current step. At the end, the number of steps. */
  readonly step: number;
  readonly kind: RestartStepKind | null;
  /** The server of the step; empty at the end. */
  readonly target: ServerSet;
  /** Servers with the new list on disk. */
  readonly to: ServerSet;
}

export interface CompiledSchedule {
  readonly topology: Topology;
  readonly script: Script;
  readonly points: readonly Point[];
  readonly start: {
    readonly up: ServerSet;
    readonly serving: ServerSet;
    readonly leader: number;
    /** Servers with acknowledged writes: those that serve. If none does, those that stay. */
    readonly holders: ServerSet;
    /** Servers with an empty disk, or one that never synced. */
    readonly blank: ServerSet;
  };
  /**
   * Servers that have copied data as unlisted observers. They have a prefix of the history, not an empty
   * disk.
   */
  readonly seeded: ServerSet;
}

/** The sets before the first step, and two functions that make sets of this script's servers. */
export function startSets(
  script: Script,
  addresses: readonly Address[],
): ServerSets & {
  readonly setOfHosts: (hosts: readonly Address[]) => ServerSet;
  readonly having: (test: (server: ServerState) => boolean) => ServerSet;
} {
  const setOfHosts = (hosts: readonly Address[]): ServerSet => {
    for (const host of hosts) invariant(addresses.includes(host), `${host} is a server of the stage`);
    return setOf(hosts.map((host) => addresses.indexOf(host)));
  };
  const having = (test: (server: ServerState) => boolean): ServerSet =>
    setOfHosts(script.servers.filter(test).map((server) => server.address));
  return {
    setOfHosts,
    having,
    due: having((server) => server.running),
    revivable: having((server) => !server.running && !server.fenced && server.holds !== 'nothing'),
    fenced: having((server) => server.fenced),
    installed: having((server) => server.installed),
    serving: setOfHosts(script.serving),
  };
}

/** Throws `InvariantError` for more than `maxServers` servers, and for a host outside the stage. */
export function compileSchedule(script: Script): CompiledSchedule {
  const topology = topologyOf(script);
  const { addresses } = topology;
  invariant(addresses.length <= maxServers, `a proof has at most ${maxServers} servers: ${addresses.length}`);
  const start = startSets(script, addresses);
  const { setOfHosts, having } = start;
  let { due, revivable, fenced, installed, serving } = start;
  let to = having((server) => server.holds === 'to' || (topology.unchanged && server.holds === 'from'));
  const points: Point[] = [];
  for (const [step, { kind: planned, host, serving: after }] of script.steps.entries()) {
    // A move stops and starts no server: the old machine stays fenced. Afterwards the members that stay find the new one.
    const kind = planned === 'move' ? 'fence' : planned;
    invariant(isByRestart(kind), `${kind} ${host} is a step of a stage by restart`);
    const target = setOfHosts([host]);
    const base = { step, kind, target, revivable, fenced, installed, serving };
    points.push({ ...base, phase: 'gate', to, due }, { ...base, phase: 'act', to, due });
    points.push({ ...base, phase: 'down', to, due: due & ~target });
    if (kind === 'stop') [due, revivable] = [due & ~target, revivable | target];
    else if (kind === 'fence') [due, revivable] = [due & ~target, revivable & ~target];
    else [due, revivable] = [due | target, revivable & ~target];
    if (kind !== 'stop') fenced = kind === 'fence' ? fenced | target : fenced & ~target;
    if (kind === 'install') installed |= target;
    if (kind === 'install' || kind === 'update' || (kind === 'restart' && topology.restarts)) to |= target;
    else if (kind === 'restart' && !topology.unchanged) to &= ~target;
    if (planned === 'move') to |= topology.survivors;
    serving = setOfHosts(after);
  }
  const end = { step: script.steps.length, kind: null, target: 0, to, due, revivable, fenced, installed };
  points.push({ ...end, serving, phase: 'gate' }, { ...end, serving, phase: 'done' });
  invariant(points.length < 512, `a script has fewer than 512 points: ${points.length}`);

  const leader = script.leader === null ? -1 : addresses.indexOf(script.leader);
  const group = leader < 0 ? 0 : start.serving | (1 << leader);
  // A member can acknowledge a write that the second server beside it lacks. So the copy of a second server
  // counts as an empty disk.
  const seeded = having((server) => seedOf(server) === 'started');
  const empty = having((server) => !server.installed) & topology.newMembers & ~seeded;
  const unsynced = having((server) => server.installed) & topology.fresh & ~group;
  return {
    topology,
    script,
    points,
    start: {
      up: start.due,
      serving: group,
      leader,
      holders: group | start.serving || topology.survivors,
      blank: empty | unsynced,
    },
    seeded,
  };
}

/** The servers that claim the same id as `server`, if the servers in `to` have the new list. */
export function sharingId(topology: Topology, server: number, to: ServerSet): ServerSet {
  if (topology.allowSharedIds) return 0;
  const idOf = (index: number): number => at(has(to, index) ? topology.ids.to : topology.ids.from, index);
  return filterSet(
    topology.all,
    (other) => other !== server && idOf(other) !== 0 && idOf(other) === idOf(server),
  );
}
