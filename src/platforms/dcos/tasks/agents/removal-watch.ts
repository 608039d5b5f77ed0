// Pauses a round while Mesos gives up agents: the round itself can be the cause, and the tasks of these agents
// need the other agents.
//
// Up to DC/OS 1.11, Mesos removes one such agent in 20 minutes, and from 1.12.0 on 100 a minute
// (`MESOS_SLAVE_REMOVAL_RATE_LIMIT` in gen/dcos-config.yaml). The watch counts an agent when Mesos schedules its
// removal, which is before that limit applies. So it works alike in all versions.

import { findMesosLeader, type ElectedMaster } from '../../../../clients/mesos-inventory.js';
import { countWords } from '../../../../model/wording.js';
import type { AgentRound } from './update-agent.js';

/**
 * Mesos gives up an agent after 20 unanswered pings of 15 s. So if it gives up no further agent for this
 * long, the updates before the pause have done no further harm, and the round continues.
 */
const quietMs = 300_000;
/** Mesos answers at most two requests for metrics a second. */
export const watchMs = 5_000;

/**
 * Returns the function that says why no agent can begin now; null: one can. Removals before its first call
 * don't count.
 */
export function removalWatch({ access, masters, signal, context }: AgentRound): () => Promise<string | null> {
  let last: ElectedMaster | null = null;
  /** The count without the removals that pause the round. */
  let accepted = 0;
  let quietAt = 0;
  let askedAt = -Infinity;
  let reason: string | null = null;
  return async () => {
    if (context.elapsedMs() - askedAt < watchMs) return reason;
    const order = [...new Set([...(last === null ? [] : [last.address]), ...masters])];
    const leader = await findMesosLeader(order, {
      timeoutMs: 10_000,
      signal,
      ask: access.clientThrough(masters),
    });
    askedAt = context.elapsedMs();
    if ('reason' in leader) return (reason = leader.reason);
    if (leader.address !== last?.address) accepted = leader.removals;
    else if (leader.removals > last.removals) quietAt = askedAt + quietMs;
    if (askedAt >= quietAt || leader.removals < accepted) accepted = leader.removals;
    last = leader;
    const count = leader.removals - accepted;
    return (reason =
      count === 0 ? null : `Mesos has given up ${countWords(count, 'agent')} during this round`);
  };
}
