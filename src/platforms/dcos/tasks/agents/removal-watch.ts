// Pauses a round until the agents and frameworks have found a new leader, and while Mesos gives up agents: the round
// itself can be the cause, and the tasks of these agents need the other agents.
//
// Up to DC/OS 1.11, Mesos removes one such agent in 20 minutes, and from 1.12.0 on 100 a minute
// (`MESOS_SLAVE_REMOVAL_RATE_LIMIT` in gen/dcos-config.yaml). The watch counts an agent when Mesos schedules its
// removal, which is before that limit applies. So it works alike in all versions.

import { findMesosLeader, type ElectedMaster } from '../../../../clients/mesos-inventory.js';
import { countWords } from '../../../../model/wording.js';
import type { ActivityVerdict } from '../activity/activity-watch.js';
import { isSameTerm } from '../activity/read-activity.js';
import type { AgentRound } from './update-agent.js';

/**
 * Mesos gives up an agent after 20 unanswered pings of 15 s. So if it gives up no further agent for this
 * long, the updates before the pause have done no further harm, and the round continues.
 */
const quietMs = 300_000;
/** Mesos answers at most two requests for metrics a second. */
export const watchMs = 5_000;

/** Why no agent can begin now. */
export type Objection = { readonly kind: 'pause'; readonly reason: string } | RoundHalt;

/** Why the round stops. Without a `remedy`, those of the failed agents apply. */
export interface RoundHalt {
  readonly kind: 'halt';
  readonly reason: string;
  readonly remedy: string | null;
}

/**
 * Returns the function that objects; null: an agent can begin. Removals before its first call don't count. It calls
 * `judgeActivity` for each leader, until that has passed once.
 */
export function removalWatch(
  { access, masters, signal, context }: AgentRound,
  judgeActivity: () => Promise<ActivityVerdict | null>,
): () => Promise<Objection | null> {
  let last: { readonly leader: ElectedMaster; readonly askedAtMs: number } | null = null;
  /** The count without the removals that pause the round. */
  let accepted = 0;
  let quietAt = 0;
  let areBack = false;
  const ask = async (): Promise<Objection | null> => {
    const order = [...new Set([...(last === null ? [] : [last.leader.address]), ...masters])];
    const leader = await findMesosLeader(order, {
      timeoutMs: 10_000,
      signal,
      ask: access.clientThrough(masters),
    });
    if ('reason' in leader) return { kind: 'pause', reason: leader.reason };
    const askedAtMs = context.elapsedMs();
    if (last === null || !isSameTerm(last, { leader, askedAtMs }))
      [accepted, areBack] = [leader.removals, false];
    else if (leader.removals > last.leader.removals) quietAt = askedAtMs + quietMs;
    if (askedAtMs >= quietAt || leader.removals < accepted) accepted = leader.removals;
    last = { leader, askedAtMs };
    const verdict = areBack ? null : await judgeActivity();
    if (verdict?.kind === 'awaited') return { kind: 'pause', reason: verdict.seen };
    if (verdict?.kind === 'overdue') return { kind: 'halt', reason: verdict.seen, remedy: verdict.remedy };
    areBack = true;
    const count = leader.removals - accepted;
    const reason = `Mesos has given up ${countWords(count, 'agent')} during this round`;
    return count === 0 ? null : { kind: 'pause', reason };
  };
  let known: { readonly objection: Objection | null; readonly atMs: number } = {
    objection: null,
    atMs: -Infinity,
  };
  return async () => {
    if (context.elapsedMs() - known.atMs >= watchMs)
      known = { objection: await ask(), atMs: context.elapsedMs() };
    return known.objection;
  };
}
