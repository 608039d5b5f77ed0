// Actions and observations on the real servers of a replay.

import type { Action } from '../../engine/contract/action.js';
import { formatList } from '../../model/wording.js';
import { dialAddress } from '../../servers/host/cluster-spec.js';
import { type Lab, orderServer, type ServerOrder } from '../processes/lab.js';
import type { Address } from '../../model/ensemble.js';
import type { Stage } from '../../planner/plan.js';
import { zookeeperPlatform } from '../../platforms/zookeeper/platform.js';
import { type Connection, withConnection } from '../../clients/zookeeper/connection.js';
import { createNode, statNode, syncServer } from '../../clients/zookeeper/client.js';
import { localTransport } from '../../remote/local.js';
import type { HostObservation, HostUnknown } from '../../engine/contract/observation.js';
import type { Platform } from '../../engine/contract/platform.js';
import {
  leadersOf,
  servingOf,
  observeServices,
  type Services,
} from '../../engine/observe/cluster-snapshot.js';
import type { StepKind } from '../../model/stage.js';

const pollMs = 100;

/** A replay can't go on. */
export class ReplayStoppedError extends Error {
  override readonly name = 'ReplayStoppedError';
  /** What has failed. Null: the caller has aborted the replay. */
  readonly reason: string | null;

  constructor(reason: string | null) {
    super(reason ?? 'the replay was aborted');
    this.reason = reason;
  }
}

/** The servers of one stage. Its methods throw when an action fails. */
export class StageLab {
  readonly stage: Stage;
  readonly tickMs: number;
  readonly halted: Set<Address> = new Set();
  readonly #lab: Lab;
  readonly #platform: Platform;
  readonly #signal: AbortSignal;

  constructor(lab: Lab, stage: Stage, tickMs: number, signal: AbortSignal) {
    this.stage = stage;
    this.tickMs = tickMs;
    this.#lab = lab;
    this.#platform = zookeeperPlatform(lab.cluster, localTransport());
    this.#signal = signal;
  }

  /** Throws after an interrupt. */
  checkStopped(): void {
    if (this.#signal.aborted) throw new ReplayStoppedError(null);
  }

  /** Observes all servers that are not halted. */
  services(): Promise<Services> {
    const awake = this.#lab.hosts.map((host) => host.address).filter((address) => !this.halted.has(address));
    return observeServices(this.#platform, awake, this.#signal);
  }

  hosts(): Promise<readonly (HostObservation | HostUnknown)[]> {
    return Promise.all(
      this.#lab.hosts.map(({ address }) => this.#platform.observeHost(address, this.#signal)),
    );
  }

  /** Waits until the condition holds. False after `limitMs`. */
  async until(isMet: (services: Services) => boolean, limitMs: number): Promise<boolean> {
    const end = performance.now() + limitMs;
    for (;;) {
      if (isMet(await this.services())) return true;
      if (this.#signal.aborted || performance.now() > end) return false;
      await new Promise((wake) => setTimeout(wake, pollMs));
    }
  }

  async halt(hosts: readonly Address[]): Promise<void> {
    for (const host of hosts) this.halted.add(host);
    await Promise.all(hosts.map((host) => this.#order('pause', host)));
  }

  async wake(hosts: readonly Address[]): Promise<void> {
    const asleep = hosts.filter((host) => this.halted.delete(host));
    await Promise.all(asleep.map((host) => this.#order('continue', host)));
  }

  crash(host: Address): Promise<void> {
    this.halted.delete(host);
    return this.#order('kill', host);
  }

  restart(host: Address): Promise<void> {
    return this.#order('start', host);
  }

  /** Takes a whole step. `start` keeps the server list, and `restart` writes the old one. */
  take(kind: StepKind, host: Address): Promise<void> {
    return this.#perform(actionOf(kind, host, this.stage));
  }

  /** Creates a node through this server. Returns whether it was acknowledged. */
  write(through: Address, path: string): Promise<boolean> {
    return this.#asClient(through, async (connection) => {
      await createNode(connection, path, Buffer.alloc(0), 'persistent');
      return true;
    }).catch(() => false);
  }

  /** Whether this server has the node after a sync. Null when it does not respond. */
  has(host: Address, path: string): Promise<boolean | null> {
    return this.#asClient(host, async (connection) => {
      await syncServer(connection);
      return (await statNode(connection, path)) !== null;
    }).catch(() => null);
  }

  async #order(order: ServerOrder, host: Address): Promise<void> {
    const result = await orderServer(this.#lab.directory, order, host);
    if (result.kind === 'refused') throw new ReplayStoppedError(result.reason);
  }

  async #perform(action: Action): Promise<void> {
    this.halted.delete(action.address);
    const outcome = await this.#platform.perform(action, { id: 'replay', outputs: {}, signal: this.#signal });
    this.checkStopped();
    if (outcome.kind !== 'done')
      throw new ReplayStoppedError(`${action.kind} ${action.address}: ${outcome.reason}`);
  }

  #asClient<T>(host: Address, work: (connection: Connection) => Promise<T>): Promise<T> {
    const { cluster } = this.#lab;
    const port = cluster.zookeeper.clientPort;
    return withConnection({ address: dialAddress(cluster, host), port, signal: this.#signal }, work);
  }
}

/** Leader and followers in one line. */
export function rolesLine(services: Services): string {
  const leaders = leadersOf(services);
  const followers = servingOf(services).filter((address) => !leaders.includes(address));
  const lead =
    leaders.length === 0 ? 'no leader' : `${formatList(leaders)} ${leaders.length === 1 ? 'leads' : 'lead'}`;
  if (followers.length === 0) return lead;
  return `${lead}; ${formatList(followers)} ${followers.length === 1 ? 'follows' : 'follow'}`;
}

/**
 * Whether these serve, and a server leads. A halted server reports its old role until it misses its leader.
 */
export function areServing(services: Services, hosts: readonly Address[]): boolean {
  const serving = servingOf(services);
  return leadersOf(services).length > 0 && hosts.every((address) => serving.includes(address));
}

/** Leader and followers at this moment, in one line. */
export async function roles(lab: StageLab): Promise<string> {
  return rolesLine(await lab.services());
}

const switchList = { kind: 'switch-list', isInUse: false, replicas: 'keep', observers: 'unchanged' } as const;

function actionOf(kind: StepKind, address: Address, { from, ensemble, number }: Stage): Action {
  switch (kind) {
    case 'stop':
      return { kind, address, isInUse: false };
    case 'fence':
      return { kind, address };
    case 'start':
      return { kind, address, replicas: 'keep' };
    case 'restart':
      return { ...switchList, address, ensemble: from };
    case 'update':
      return { ...switchList, address, ensemble };
    case 'install':
      return {
        kind,
        address,
        ensemble,
        stamp: `replay/${number}`,
        leftovers: 'wipe',
        observers: 'unchanged',
      };
    case 'seed':
    case 'move':
    case 'join':
    case 'add':
    case 'remove':
      throw new ReplayStoppedError(`${kind} is not a step of a stage with restarts`);
  }
}
