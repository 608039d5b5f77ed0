// Stand-in for a working quorum: leader, followers, and acknowledged writes.

import { at } from '../../model/invariant.js';
import { filterSet, membersOf, type ServerSet } from '../../model/bit-set.js';
import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  quorumOf,
  sameEnsemble,
} from '../../model/ensemble.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import { stepEffect, type Moment } from '../../planner/predict/predict.js';
import { addressesOfSet, type Topology, topologyOf } from '../../proof/zookeeper/topology.js';
import { learn, refusalOf, refuses, serviceUnder, votersAmong } from './committed-list.js';
import type { Delays } from './delays.js';
import type { ReportEvent } from './events.js';
import { couldLead, hasQuorum, type ListsInUse, momentOfServers } from './snapshot.js';
import type { Random } from './random.js';
import { describeList, isSeed, serverAt, type Servers, type SimulatedServer } from './server.js';

/** What the service depends on. `now` in ms since the epoch. */
export interface SimulatedServiceOptions {
  readonly family: ZooKeeperFamily;
  readonly servers: Servers;
  /** Whether the ensemble manages its list itself. */
  readonly keepsList: boolean;
  /** Whether servers accept only hosts on their list. Absent: no. */
  readonly quorumKerberos?: boolean | undefined;
  readonly delays: Delays;
  /**
   * Selects the winner among servers that have every acknowledged write. Without it, the first in the model's ranking.
   */
  readonly contest?: Random | undefined;
  readonly now: () => number;
  readonly tell: ReportEvent;
}

/** How often a server without the highest id has the newest log, because of unacknowledged writes. Assumed. */
const UPSET_SHARE = 0.25;

/** The service of an ensemble. Elections and joins follow the proof's model. */
export class SimulatedService {
  leader: Address | null;
  /** The leader and its followers. */
  serving: readonly Address[];
  /** The list in effect when the ensemble manages it itself. Null: lists are static. */
  committed: Ensemble | null;
  listVersion = 1;
  epoch = 1;
  electedAt: number;
  acknowledged = 0;
  /** Set when a server led without every acknowledged write. */
  lostWrites: string | null = null;
  /** The two lists in use: the last one that was written to any host, and the one before it. */
  #lists: ListsInUse;
  #lost = 0;
  #writableFrom = 0;
  readonly #options: SimulatedServiceOptions;

  /** All running servers follow `leader`, or the highest id, if they are a quorum. */
  constructor(options: SimulatedServiceOptions, ensemble: Ensemble, leader: Address | null) {
    this.#options = options;
    this.#lists = { from: ensemble, to: ensemble };
    this.committed = options.keepsList ? ensemble : null;
    const running = [...options.servers.values()].filter((server) => server.process !== null);
    this.serving = running.map((server) => server.address);
    this.leader = this.serving.find((address) => address === leader) ?? this.serving.at(-1) ?? null;
    this.electedAt = options.now() - 60_000;
    if (this.serving.length >= quorumOf(ensemble.length)) return;
    this.serving = [];
    this.leader = null;
  }

  /** From now on, this list and the previous one are in use. */
  aim(ensemble: Ensemble): void {
    // If the ensemble manages its list, a configuration on one host does not affect the others.
    if (this.committed !== null || describeEnsemble(this.#lists.to) === describeEnsemble(ensemble)) return;
    // A rollback can end before any member has had the list `to`.
    const isInUse = (list: Ensemble): boolean =>
      [...this.#options.servers.values()].some(
        ({ process }) => process !== null && !isSeed(process) && sameEnsemble(process.list, list),
      );
    const wasGivenUp =
      !isInUse(this.#lists.to) && isInUse(this.#lists.from) && !sameEnsemble(this.#lists.from, ensemble);
    this.#lists = { from: wasGivenUp ? this.#lists.from : this.#lists.to, to: ensemble };
  }

  /** Name of a list in events: the new, the old or another one. */
  nameOf(list: Ensemble | null): string {
    const text = describeList(list);
    if (this.committed !== null)
      return text === describeList(this.committed) ? 'the list' : 'a list of its own';
    const [from, to] = [this.#lists.from, this.#lists.to].map(describeEnsemble);
    if (text === to) return from === to ? 'the list' : 'new list';
    if (text === from) return 'old list';
    return text === '' ? 'no list' : 'a foreign list';
  }

  /** Whether the leader acknowledges writes now. */
  isWritable(): boolean {
    const { leader, committed } = this;
    if (leader === null || this.#options.now() < this.#writableFrom) return false;
    const answering = this.#answering();
    if (answering.length === this.serving.length) return true;
    if (!answering.includes(leader)) return false;
    if (committed !== null) return votersAmong(committed, answering).length >= quorumOf(committed.length);
    const topology = this.#topology();
    const moment = this.#moment(topology);
    const serving = filterSet(topology.all, (index) => answering.includes(at(topology.addresses, index)));
    return hasQuorum(topology, moment, { leader: moment.leader, serving });
  }

  /** Number of acknowledged writes that a server does not have. */
  missing({ data, writes }: SimulatedServer): number {
    return this.#lost + (data === 'complete' ? 0 : this.acknowledged - writes);
  }

  /** Moves the leadership, as after a short pause of the leader. False when not all serving members could follow. */
  moveLeader(address: Address): boolean {
    if (this.committed !== null) return this.#handOver(address, this.committed);
    const topology = this.#topology();
    const moment = this.#moment(topology);
    if (!couldLead(topology, moment, topology.addresses.indexOf(address))) return false;
    this.leader = address;
    this.#elected(1);
    return true;
  }

  /**
   * A process starts or stops. `change` updates the server. `settleMs`: until a new follower reports that it follows.
   */
  move(kind: 'stop' | 'start', moving: SimulatedServer, change: () => void, settleMs = 0): void {
    if (this.committed !== null) return this.#moveCommitted(this.committed, moving, change, settleMs);
    const topology = this.#topology();
    const step = { kind, server: topology.addresses.indexOf(moving.address) };
    // No server listens to a host whose list is neither of the two.
    if (step.server < 0) return change();
    const led = this.leader;
    let before = this.#moment(topology);
    let effect = stepEffect(topology, before, step, 'leader');
    if (led !== null && effect.after.leader !== before.leader && this.#gather(moving)) {
      before = this.#moment(topology);
      effect = stepEffect(topology, before, step, 'leader');
    }
    change();
    this.#adopt(topology, before, effect.after, effect.elections, settleMs);
    if (led !== null && this.leader === null) this.#options.tell('none', null, '');
  }

  /** The ensemble changes its list. Returns why it refuses, or null. */
  changeList(from: Ensemble, to: Ensemble): string | null {
    const { committed, leader } = this;
    if (committed === null) return 'the lists are static';
    if (sameEnsemble(committed, to)) return null;
    const answering = this.#answering();
    const refusal =
      leader === null || !answering.includes(leader)
        ? 'no leader responds'
        : refusalOf(committed, from, to, answering);
    if (refusal !== null) return refusal;
    this.committed = to;
    this.listVersion += 1;
    for (const address of this.serving) learn(this.#server(address), to, this.listVersion);
    this.#options.tell('list', leader, describeEnsemble(to));
    // A leader that removed itself hands over to a voter with all data.
    if (leader !== null && idOf(to, leader) === undefined)
      this.#handOver(votersAmong(to, answering)[0] ?? null, to);
    return null;
  }

  #handOver(address: Address | null, list: Ensemble): boolean {
    if (address === null || !this.serving.includes(address) || idOf(list, address) === undefined)
      return false;
    this.leader = address;
    this.#elected(1);
    return true;
  }

  /** `move` for an ensemble that manages its list itself. */
  #moveCommitted(list: Ensemble, moving: SimulatedServer, change: () => void, settleMs: number): void {
    const { leader: led, serving: had } = this;
    for (const address of had) this.#server(address).writes = this.acknowledged;
    if (refuses(this.#options, this, moving)) return;
    change();
    const goesOn = (): boolean =>
      led !== null && serviceUnder(list, this.#options.servers).voters.includes(led);
    if (led !== null && !goesOn()) this.#gather(moving);
    const { serving, voters } = serviceUnder(list, this.#options.servers);
    this.serving = serving;
    this.leader = goesOn() ? led : this.#best(voters);
    if (this.leader === null) {
      if (led !== null) this.#options.tell('none', null, '');
      return;
    }
    if (this.#server(this.leader).data !== 'complete') this.#lose(this.leader);
    for (const server of this.#options.servers.values()) {
      if (serving.includes(server.address)) {
        server.data = 'complete';
        learn(server, list, this.listVersion);
      } else if (server.data === 'complete') server.data = 'old';
    }
    if (this.leader !== led) return this.#elected(1);
    for (const address of serving) if (!had.includes(address)) this.#joined(this.#server(address), settleMs);
  }

  /** Among members with every acknowledged write, the highest id or a server with a newer log. */
  #best(voters: readonly Address[]): Address | null {
    const { contest } = this.#options;
    const complete = voters.filter((address) => this.#server(address).data === 'complete');
    const [best, ...others] = (complete.length > 0 ? complete : voters).toReversed();
    if (best === undefined || contest === undefined || contest() >= UPSET_SHARE) return best ?? null;
    return others[Math.floor(contest() * others.length)] ?? best;
  }

  #answering(): readonly Address[] {
    return this.serving.filter((address) => this.#server(address).process?.hangs !== true);
  }

  #server(address: Address): SimulatedServer {
    return serverAt(this.#options.servers, address);
  }

  #topology(): Topology {
    const { family, quorumKerberos, servers } = this.#options;
    const listed = [...servers.values()].flatMap(({ process }) => process?.observers ?? []);
    const rules = quorumKerberos === true ? { admitted: listed.map(({ address }) => address) } : {};
    return topologyOf({ ...this.#lists, fresh: [], family, ...rules });
  }

  #moment(topology: Topology): Moment {
    return momentOfServers(topology, this.#lists, this.#options.servers, this);
  }

  /**
   * After the loss of the leader, servers that copied its data vote, and hanging servers do not. False when none
   * changed.
   */
  #gather(moving: SimulatedServer): boolean {
    let changed = false;
    for (const server of this.#options.servers.values()) {
      const { process } = server;
      if (server === moving || process === null || process.phase === 'java' || isSeed(process)) continue;
      const phase = process.hangs || server.isolated || refuses(this.#options, this, server) ? 'apart' : 'in';
      changed ||= process.phase !== phase;
      process.phase = phase;
    }
    return changed;
  }

  #adopt(topology: Topology, before: Moment, after: Moment, elections: number, settleMs: number): void {
    const had = this.serving;
    for (const address of had) this.#server(address).writes = this.acknowledged;
    const leader = elections > 0 ? this.#winner(topology, before, after) : after.leader;
    if (leader >= 0 && (before.current & (1 << leader)) === 0) this.#lose(at(topology.addresses, leader));
    this.leader = leader < 0 ? null : at(topology.addresses, leader);
    this.serving = leader < 0 ? [] : addressesOfSet(topology, after.serving);
    for (const [index, address] of topology.addresses.entries()) {
      const has = (set: ServerSet): boolean => (set & (1 << index)) !== 0;
      this.#server(address).data = has(after.current) ? 'complete' : has(after.filled) ? 'old' : 'none';
    }
    if (elections > 0) this.#elected(elections);
    else
      for (const address of this.serving)
        if (!had.includes(address)) this.#joined(this.#server(address), settleMs);
  }

  #joined({ address, process }: SimulatedServer, settleMs: number): void {
    if (process !== null) process.seenFrom = this.#options.now() + settleMs;
    this.#options.tell('join', address, `under ${this.leader ?? 'no leader'}, seen in ${settleMs} ms`);
  }

  #elected(rounds: number): void {
    const { delays, now, tell } = this.#options;
    this.epoch += rounds;
    this.electedAt = now();
    const tookMs = delays.electionMs();
    this.#writableFrom = this.electedAt + tookMs;
    for (const address of this.serving) {
      const { process } = this.#server(address);
      const laterMs = address === this.leader ? 0 : delays.followMs();
      if (process !== null) process.seenFrom = this.#writableFrom + laterMs;
    }
    const followers = this.serving.filter((address) => address !== this.leader).join(' ') || 'no server';
    tell('lead', this.leader, `epoch ${this.epoch}, followed by ${followers}, writes in ${tookMs} ms`);
  }

  /** Among members with every acknowledged write, a server with a newer log can win if all can follow it. */
  #winner(topology: Topology, before: Moment, after: Moment): number {
    const { contest } = this.#options;
    if (contest === undefined || contest() >= UPSET_SHARE) return after.leader;
    const others = membersOf(after.serving & before.current).filter(
      (server) => server !== after.leader && couldLead(topology, after, server),
    );
    return others[Math.floor(contest() * others.length)] ?? after.leader;
  }

  #lose(leader: Address): void {
    this.#lost += this.acknowledged - this.#server(leader).writes;
    this.lostWrites ??= `${leader} leads without every write`;
    this.#options.tell('lost', leader, `${this.#lost} in all`);
  }
}
