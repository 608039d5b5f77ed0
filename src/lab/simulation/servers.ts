// Stand-in for ZooKeeper servers: hosts, disks and processes that follow the planner's model on a virtual clock. Real
// servers show whether the model is right. This shows how the engine handles sequences of events that would take days
// on real servers, and it needs no Java.

import { type Address, type Ensemble, idOf } from '../../model/ensemble.js';
import { familyOf } from '../../model/family.js';
import { invariant } from '../../model/invariant.js';
import { beginningMs, VirtualClock } from './clock.js';
import type { Delays } from './delays.js';
import type { SimulationEventKind, SimulationEvent } from './events.js';
import { isInOwnList } from './committed-list.js';
import {
  bareServer,
  describeList,
  isSeed,
  oldMember,
  processOf,
  serverAt,
  type Servers,
  type SimulatedProcess,
  type SimulatedServer,
} from './server.js';
import { type SimulatedServiceOptions, SimulatedService } from './service.js';

export interface SimulatedServersOptions extends Pick<
  SimulatedServiceOptions,
  'keepsList' | 'quorumKerberos' | 'delays' | 'contest'
> {
  readonly version: string;
  /** All of them run, except `down`. */
  readonly ensemble: Ensemble;
  /** Hosts without an installation. */
  readonly newMembers: readonly Address[];
  /** Null: the highest id leads, as after a fresh start. */
  readonly leader: Address | null;
  readonly down: readonly Address[];
  readonly onEvent: (event: SimulationEvent) => void;
}

export class SimulatedServers {
  readonly servers: Servers;
  readonly version: string;
  readonly delays: Delays;
  readonly service: SimulatedService;
  readonly #clock: VirtualClock = new VirtualClock();
  readonly #onEvent: SimulatedServersOptions['onEvent'];

  constructor(options: SimulatedServersOptions) {
    const { version, ensemble, newMembers, leader, down, keepsList, quorumKerberos, delays, contest } =
      options;
    this.version = version;
    this.delays = delays;
    this.#onEvent = options.onEvent;
    const members = ensemble.map(({ address, id }) => oldMember(address, id, ensemble));
    if (keepsList) for (const member of members) member.listVersion = 1;
    for (const member of members) {
      if (down.includes(member.address)) continue;
      member.process = { ...processOf(member, this.now - 110_000), phase: 'in', seenFrom: this.now - 60_000 };
    }
    const clean = newMembers.filter((address) => idOf(ensemble, address) === undefined).map(bareServer);
    this.servers = new Map([...members, ...clean].map((server) => [server.address, server]));
    const family = familyOf(version);
    invariant(family !== undefined, `a known version: ${version}`);
    const tell = this.tell.bind(this);
    const now = (): number => this.now;
    this.service = new SimulatedService(
      { family, servers: this.servers, keepsList, quorumKerberos, delays, contest, now, tell },
      ensemble,
      leader,
    );
  }

  /** ms since the epoch, virtual. */
  get now(): number {
    return this.#clock.now;
  }

  get leader(): Address | null {
    return this.service.leader;
  }

  /** The leader and its followers. */
  get serving(): readonly Address[] {
    return this.service.serving;
  }

  server(address: Address): SimulatedServer {
    return serverAt(this.servers, address);
  }

  /** Plans `work` for `delayMs` from now. */
  later(delayMs: number, work: () => void): void {
    this.#clock.later(delayMs, work);
  }

  advance(ms: number): void {
    this.#clock.advance(ms);
  }

  /** Reports an event that happens now. */
  tell(kind: SimulationEventKind, host: Address | null, what: string): void {
    this.#onEvent({ atMs: this.now - beginningMs, kind, host, what });
  }

  /** Whether the server itself reports that it leads or follows. */
  isSeenServing(address: Address): boolean {
    const { process } = this.server(address);
    if (process === null || process.hangs || !this.serving.includes(address)) return false;
    return this.now >= process.seenFrom;
  }

  /** Whether the server has the data of the present leader, without a vote. */
  isSeenObserving(address: Address): boolean {
    const { process } = this.server(address);
    return process !== null && process.observes && !process.hangs && this.leader !== null;
  }

  /** Ends the process, by a step or a crash. */
  halt(address: Address): void {
    const server = this.server(address);
    const { process } = server;
    server.halts += 1;
    if (process === null) return;
    this.tell('down', address, '');
    const end = (): void => void (server.process = null);
    if (process.observes) server.writes = this.service.acknowledged;
    if (process.phase === 'in') this.service.move('stop', server, end);
    else end();
  }

  /** Starts a process with the content of the disk. */
  boot(address: Address): void {
    const server = this.server(address);
    if (server.process !== null) return;
    if (server.isBlocked) return this.tell('gone', address, 'its myid has the mark of a removed server');
    if (server.hasHiddenDefect) return this.tell('gone', address, 'its currentEpoch has no number');
    server.hasFiles = true;
    if (this.service.committed !== null && !isInOwnList(server))
      return this.tell('gone', address, 'its id is not in its list');
    const { javaMs, syncMs, settleMs } = this.delays.start(server.data === 'none' ? 'empty' : 'filled');
    const process = processOf(server, this.now);
    server.process = process;
    this.tell('up', address, `id ${server.serverId ?? 'none'}, ${this.service.nameOf(server.list)}`);
    this.#unlessOver(javaMs, server, process, () => {
      if (javaMs > 0) this.tell('port', address, '');
      this.#meet(server, process, syncMs, settleMs);
    });
  }

  /** Starts a seed beside a member. */
  startSecond(address: Address, stamp: string): void {
    const server = this.server(address);
    const { javaMs, syncMs } = this.delays.start('empty');
    server.second = { stamp, completeAt: server.isolated ? Infinity : this.now + javaMs + syncMs };
    this.tell('up', address, 'a second server');
  }

  /** Empties the disk. It then gets the complete copy of a second server that has `stamp`. */
  wipe(address: Address, stamp?: string): void {
    const server = this.server(address);
    const { second } = server;
    this.tell('wipe', address, '');
    Object.assign(server, {
      ...bareServer(address),
      list: server.list,
      version: server.version,
      isolated: server.isolated,
    });
    if (second === null || second.stamp !== stamp || this.now < second.completeAt) return;
    // No server list has this id, as for every seed.
    Object.assign(server, { data: 'old', writes: this.service.acknowledged, hasFiles: true, serverId: -1 });
  }

  /** Writes `zoo.cfg` and `myid`. `ensemble` is the target of the stage. */
  configure(address: Address, ensemble: Ensemble): void {
    this.service.aim(ensemble);
    const server = this.server(address);
    const serverId = idOf(ensemble, address) ?? null;
    server.isBlocked = false;
    if (server.serverId === serverId && describeList(server.list) === describeList(ensemble)) return;
    Object.assign(server, { list: ensemble, listVersion: null, serverId });
    this.tell('conf', address, `id ${serverId ?? 'none'} of ${describeList(ensemble)}`);
  }

  /** Writes `zoo.cfg` and `myid` of an observer that no server list contains. */
  configureSeed(address: Address, serverId: number, ensemble: Ensemble): void {
    const server = this.server(address);
    if (server.serverId === serverId && describeList(server.list) === describeList(ensemble)) return;
    Object.assign(server, { list: ensemble, listVersion: null, serverId });
    this.tell('conf', address, `observer ${serverId} of ${describeList(ensemble)}`);
  }

  /** Whether the server starts after a reboot or a crash. */
  setAtBoot(address: Address, atBoot: 'on' | 'off'): void {
    const server = this.server(address);
    if (server.enabled !== (atBoot === 'on')) this.tell('boot', address, atBoot);
    server.enabled = atBoot === 'on';
  }

  /** The process does not respond until `wake`. The others drop it after `limitMs`. */
  hang(address: Address, limitMs: number): void {
    const server = this.server(address);
    const { process } = server;
    if (process === null || process.hangs) return;
    process.hangs = true;
    this.later(limitMs, () => {
      if (server.process !== process || !process.hangs || process.phase !== 'in') return;
      this.tell('drop', address, '');
      this.service.move('stop', server, () => void (process.phase = 'apart'));
    });
  }

  /** The process responds again. If it was dropped, it searches for a leader. */
  wake(address: Address): void {
    const server = this.server(address);
    const { process } = server;
    if (process === null || !process.hangs) return;
    process.hangs = false;
    this.tell('wake', address, '');
    if (process.phase !== 'apart') return;
    const { syncMs, settleMs } = this.delays.start('filled');
    this.#meet(server, process, syncMs, settleMs);
  }

  /**
   * Plans `work`, unless the process has ended by then. If the process hangs, it must rejoin when it responds again.
   */
  #unlessOver(ms: number, server: SimulatedServer, process: SimulatedProcess, work: () => void): void {
    if (ms === 0) return work();
    this.later(ms, () => {
      if (server.process !== process) return;
      if (process.hangs) process.phase = 'apart';
      else work();
    });
  }

  /** Copies the data as soon as there is a leader. */
  #observe(server: SimulatedServer, process: SimulatedProcess, syncMs: number): void {
    this.#unlessOver(Math.max(1, syncMs), server, process, () => {
      if (this.leader === null) return this.#observe(server, process, syncMs);
      process.observes = true;
      server.data = 'old';
      this.tell('join', server.address, `as an observer of ${this.leader}`);
    });
  }

  /** The server accepts connections. If there is a leader, it copies the leader's data. Otherwise it votes. */
  #meet(server: SimulatedServer, process: SimulatedProcess, syncMs: number, settleMs: number): void {
    process.phase = 'apart';
    if (server.isolated) return;
    // A server that has followed without a vote has the list of the ensemble, which lacks it. It is no seed.
    if (isSeed(process) && process.seenFrom === Infinity) return this.#observe(server, process, syncMs);
    this.#unlessOver(this.leader === null ? 0 : syncMs, server, process, () => {
      // The leader was lost in the meantime, and this server took part in the election.
      if (process.phase === 'in') return;
      this.service.move('start', server, () => void (process.phase = 'in'), settleMs);
    });
  }
}
