// The results of a round so far, and what its failure budget allows.

import type { AgentResult, AgentsProgress } from '../../../../engine/contract/task-data-dcos.js';
import type { Address } from '../../../../model/ensemble.js';
import type { Losses } from './agent-tasks.js';
import type { AgentEnd, SkippedAgent } from '../../../contract/cluster-agents.js';
import type { Agent } from './inventory.js';
import { countOf, type Rollout } from './roll-out.js';

/**
 * Whether the update can have harmed the agent. Such agents stop a round; agents that were not reached never
 * do.
 */
export function isHarmed({ result, isReached }: AgentResult): boolean {
  return result !== 'done' && isReached;
}

/** Counts the last result of each agent. */
export class Tally {
  readonly rollout: Rollout;
  readonly losses: Losses;
  readonly atWork: Set<Address> = new Set();
  /** The agents that are not done, of those that have a result. */
  readonly open: Map<Address, AgentResult> = new Map();
  /** With what was observed: lost tasks within the limit. */
  readonly done: Map<Address, string> = new Map();
  /** The journal has no result for these, so the next process examines them again. */
  readonly skipped: Map<Address, SkippedAgent> = new Map();
  agents: readonly Agent[];
  #harmed = 0;
  /** How many results `done` or `failed` a later result has replaced. Most agents have no entry. */
  readonly #replaced = new Map<Address, number>();
  /** Updates of this process that have ended, and their time together. */
  readonly #timed = { count: 0, ms: 0 };

  /** `earlier`: the results in the journal. */
  constructor(rollout: Rollout, agents: readonly Agent[], earlier: readonly AgentResult[]) {
    this.rollout = rollout;
    this.agents = agents;
    this.losses = { share: rollout.taskLoss, tasks: 0, lostTasks: 0 };
    const selected = new Set(agents.map(({ address }) => address));
    const own = earlier.filter(({ agent }) => selected.has(agent));
    for (const result of own) this.add(result);
    for (const result of new Map(own.map((last) => [last.agent, last])).values()) {
      this.losses.tasks += result.tasks;
      this.losses.lostTasks += result.lostTasks;
    }
  }

  /** `tookMs`: for the estimate of the time left. */
  add(result: AgentEnd, tookMs?: number): void {
    const before = this.open.get(result.agent);
    if (before !== undefined && isHarmed(before)) this.#harmed -= 1;
    if (result.result !== 'skipped' && isHarmed(result)) this.#harmed += 1;
    if (tookMs !== undefined && result.result !== 'skipped') {
      this.#timed.count += 1;
      this.#timed.ms += tookMs;
    }
    const tries = this.triesOf(result.agent);
    if (tries > 0) this.#replaced.set(result.agent, tries);
    this.open.delete(result.agent);
    this.done.delete(result.agent);
    this.skipped.delete(result.agent);
    if (result.result === 'skipped') this.skipped.set(result.agent, result);
    else if (result.result === 'done') this.done.set(result.agent, result.seen);
    else this.open.set(result.agent, result);
  }

  /** How often the agent has ended as done or failed. */
  triesOf(agent: Address): number {
    const hasEnded = this.done.has(agent) || this.open.get(agent)?.result === 'failed';
    return (this.#replaced.get(agent) ?? 0) + Number(hasEnded);
  }

  /** Whether the agent has no result yet. */
  isNew({ address }: Agent): boolean {
    return !this.done.has(address) && !this.open.has(address) && !this.skipped.has(address);
  }

  /** How many agents can fail in all. */
  get budget(): number {
    return countOf(this.rollout.failureBudget, this.agents.length);
  }

  /**
   * Whether no further agent can begin. Every canary must succeed; agents that were done already count as
   * such.
   */
  get isSpent(): boolean {
    return this.#harmed > (this.done.size < this.rollout.canary ? 0 : this.budget);
  }

  get slots(): number {
    const { canary, concurrency } = this.rollout;
    return this.done.size < canary ? 1 : countOf(concurrency, this.agents.length, 1);
  }

  progress(note?: string): AgentsProgress {
    const left = this.agents.length - this.done.size - this.open.size - this.skipped.size;
    const { count, ms } = this.#timed;
    const waves = Math.ceil(left / countOf(this.rollout.concurrency, this.agents.length, 1));
    return {
      kind: 'agents',
      total: this.agents.length,
      done: this.done.size,
      atWork: [...this.atWork],
      faults: [...this.open.values(), ...this.skipped.values()].map(({ agent, seen }) => ({ agent, seen })),
      leftMs: count === 0 ? null : (ms / count) * waves,
      ...(note === undefined ? {} : { note }),
    };
  }
}
