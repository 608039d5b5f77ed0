// Asks the leading Mesos master about single agents, for a round with thousands of them.

import { findMesosLeader, type ListedAgent, queryAgentList } from '../../../../clients/mesos-inventory.js';
import type { Address } from '../../../../model/ensemble.js';
import { type AgentSources, unreachedFrom } from './inventory.js';

type Unread = { readonly kind: 'unread'; readonly reason: string };
type Entries =
  { readonly kind: 'read'; readonly leader: Address; readonly agents: readonly ListedAgent[] } | Unread;

/** `entry` is undefined if the leader does not list the agent. */
export type LeaderEntry =
  { readonly kind: 'read'; readonly leader: Address; readonly entry: ListedAgent | undefined } | Unread;

/** Neither function rejects. */
export interface LeaderQuestions {
  readonly entryOf: (agentId: string) => Promise<LeaderEntry>;
  /**
   * Whether the leader's host fails to connect to the agent. The leader lists an agent as active once it hears from it,
   * although its own messages do not arrive (`_reregisterSlave` of Mesos).
   */
  readonly isCutOff: (leader: Address, agent: Address) => Promise<boolean | Unread>;
}

export function leaderQuestions(sources: AgentSources, elapsedMs: () => number): LeaderQuestions {
  return { entryOf: leaderEntries(sources, elapsedMs), isCutOff: cutOffInBatches(sources) };
}

/** One script runs at a time, for all agents that have waited for it. */
function cutOffInBatches(sources: AgentSources): LeaderQuestions['isCutOff'] {
  let last: ReturnType<typeof unreachedFrom> = Promise.resolve(new Set<Address>());
  let waiting: { readonly leader: Address; readonly agents: Address[] } | null = null;
  return async (leader, agent) => {
    if (waiting?.leader === leader) waiting.agents.push(agent);
    else {
      const batch = (waiting = { leader, agents: [agent] });
      last = last.then(() => {
        if (waiting === batch) waiting = null;
        return unreachedFrom(sources, leader, batch.agents);
      });
    }
    const unreached = await last;
    return 'reason' in unreached ? { kind: 'unread', reason: unreached.reason } : unreached.has(agent);
  };
}

/** Mesos 1.2 always sends all agents. Such an answer serves all questions for this long. */
const sharedMs = 2000;

function leaderEntries(
  { access, masters, signal }: AgentSources,
  elapsedMs: () => number,
): LeaderQuestions['entryOf'] {
  const options = { timeoutMs: 10_000, signal, ask: access.clientThrough(masters) };
  let search: ReturnType<typeof findMesosLeader> | null = null;
  let shared: { readonly entries: Promise<Entries>; readonly id: string; untilMs: number } | null = null;
  let doesFilter = false;
  const readOnce = async (id: string): Promise<Entries> => {
    const used = (search ??= findMesosLeader(masters, options));
    const unread = (reason: string): Unread => {
      if (search === used) search = null;
      return { kind: 'unread', reason };
    };
    const leader = await used;
    if ('reason' in leader) return unread(leader.reason);
    const listed = await queryAgentList(leader.address, { ...options, timeoutMs: 60_000 }, id);
    if (listed.kind !== 'answered') return unread(`/slaves of ${leader.address}: ${listed.reason}`);
    doesFilter = listed.value.every((agent) => agent.id === id);
    return { kind: 'read', leader: leader.address, agents: listed.value };
  };
  /** The second try finds a new leader. */
  const read = (id: string): Promise<Entries> =>
    readOnce(id).then((entries) => (entries.kind === 'read' ? entries : readOnce(id)));
  const readShared = async (id: string): Promise<Entries> => {
    if (shared === null || elapsedMs() >= shared.untilMs)
      shared = { entries: read(id), id, untilMs: Infinity };
    const used = shared;
    const entries = await used.entries;
    used.untilMs = Math.min(used.untilMs, elapsedMs() + sharedMs);
    return doesFilter && used.id !== id ? read(id) : entries;
  };
  return async (id) => {
    const entries = await (doesFilter ? read(id) : readShared(id));
    if (entries.kind === 'unread') return entries;
    return { kind: 'read', leader: entries.leader, entry: entries.agents.findLast((one) => one.id === id) };
  };
}
