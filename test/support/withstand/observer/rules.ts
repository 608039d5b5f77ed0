// The safety rules, as the observer checks them. No file of this folder imports code of the product.

/** A Java process that runs a ZooKeeper server. `id`: from its `myid` at its start; null: that is no number. */
export interface ServerProcess {
  readonly pid: number;
  readonly address: string;
  readonly id: number | null;
}

/** The answer of a server that serves, to `srvr`. */
export interface Role {
  readonly address: string;
  readonly mode: string;
  readonly epoch: number;
}

/** What the observer has found. */
export interface Findings {
  /** Broken rules, one line each. */
  readonly faults: readonly string[];
  readonly acknowledged: number;
  readonly lostWrites: number;
}

/** A run can act on an observation of this age: it waits for its slowest answer, and a gate counts for a second. */
const observationMs = 4000;

/** Receives observations in the order of time, and keeps each broken rule. */
export class Rules {
  readonly #voters: readonly number[];
  readonly #nowMs: () => number;
  readonly #faults = new Set<string>();
  readonly #leaders = new Map<number, string>();
  readonly #acknowledged: string[] = [];
  readonly #lost = new Set<string>();
  #processes: readonly ServerProcess[] = [];
  /** When each id has served last, since the run began to wait. */
  #servedAt = new Map<number, number>();
  /** During an action: the processes that it must not end, and the ids that it would leave the ensemble without. */
  #needed: { readonly processes: readonly ServerProcess[]; readonly missing: readonly number[] } | null =
    null;
  #disturbed: string | null = null;

  /** `voters`: the server ids of the ensemble. They are the same before and after the run. */
  constructor(voters: readonly number[], nowMs = () => performance.now()) {
    this.#nowMs = nowMs;
    this.#voters = voters;
  }

  /** One holder per id, and one at a time. */
  seeProcesses(processes: readonly ServerProcess[]): void {
    this.#processes = processes;
    for (const [index, { id, address }] of processes.entries()) {
      const other = processes.slice(0, index).find((one) => id !== null && one.id === id);
      if (other !== undefined)
        this.#faults.add(`one-holder: ${other.address} and ${address} run with id ${id}`);
    }
    for (const { pid, address } of this.#needed?.processes ?? [])
      if (!processes.some((one) => one.pid === pid))
        this.#faults.add(
          `one-at-a-time: ${address} went down without id ${this.#needed?.missing.join(', ')}`,
        );
  }

  /** One quorum: an epoch has one leader. Two quorums with different epochs lose each other's writes. */
  seeRole({ address, mode, epoch }: Role): void {
    if (mode === 'observer') return;
    for (const { id } of this.#votersOn([address])) if (id !== null) this.#servedAt.set(id, this.#nowMs());
    if (mode === 'follower') return;
    const first = this.#leaders.get(epoch) ?? address;
    this.#leaders.set(epoch, first);
    if (first !== address) this.#faults.add(`one-quorum: ${first} and ${address} lead in epoch ${epoch}`);
  }

  /** A server has acknowledged this node. */
  acknowledge(name: string): void {
    this.#acknowledged.push(name);
  }

  get acknowledged(): number {
    return this.#acknowledged.length;
  }

  /** No lost write. `names`: the nodes of a server after a write through it, which began after `count` acknowledged ones. */
  seeNodes(address: string, count: number, names: ReadonlySet<string>): void {
    const lost = this.#acknowledged.slice(0, count).filter((name) => !names.has(name));
    for (const name of lost) this.#lost.add(name);
    if (lost.length > 0) this.#faults.add(`no-lost-write: ${address} lacks acknowledged writes`);
  }

  /** The run has not yet begun the observations for its next action. */
  beginWait(): void {
    this.#servedAt = new Map();
    this.#needed = null;
  }

  /** The run has begun an action at `atMs`. A voter that has failed just after the run saw it serve is not the fault of the run. */
  beginAction(serving: readonly Role[], atMs: number): void {
    const since = atMs - observationMs;
    const missing = this.#voters.filter((id) => (this.#servedAt.get(id) ?? -Infinity) < since);
    const voters = serving.filter(({ mode }) => mode !== 'observer').map(({ address }) => address);
    const processes = this.#votersOn(voters).filter(({ address }) => address !== this.#disturbed);
    this.#needed = missing.length === 0 ? null : { processes, missing };
  }

  /** The campaign itself can end the server on this host; null: on none. */
  disturb(address: string | null): void {
    const { processes = [], missing = [] } = this.#needed ?? {};
    this.#needed = { processes: processes.filter((one) => one.address !== address), missing };
    this.#disturbed = address;
  }

  findings(): Findings {
    return { faults: [...this.#faults], acknowledged: this.acknowledged, lostWrites: this.#lost.size };
  }

  #votersOn(addresses: readonly string[]): readonly ServerProcess[] {
    return this.#processes.filter(
      ({ address, id }) => addresses.includes(address) && id !== null && this.#voters.includes(id),
    );
  }
}
