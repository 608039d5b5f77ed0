// Reads which agents and frameworks the leading Mesos master has. Read-only.

import {
  type ElectedMaster,
  findMesosLeader,
  type ListedAgent,
  type ListedFramework,
  queryAgentList,
  queryElectionAge,
  queryFrameworks,
} from '../../../../clients/mesos-inventory.js';
import type { ServiceOptions } from '../../../../clients/http.js';
import type { AgentSources } from '../agents/inventory.js';

export interface ActivitySources extends AgentSources {
  readonly elapsedMs: () => number;
}

/** Times are by `elapsedMs`. */
export interface LeaderLists {
  readonly kind: 'read';
  readonly leader: ElectedMaster;
  readonly agents: readonly ListedAgent[];
  readonly frameworks: readonly ListedFramework[];
  readonly askedAtMs: number;
  readonly readAtMs: number;
}

/** `forbidden`: the leader shows its lists only after a login. */
export type ActivityReading =
  LeaderLists | { readonly kind: 'unread' | 'forbidden'; readonly reason: string };

/** The lists of a large cluster have many MB. While its counts stay equal, they are read only this often. */
const listsMs = 30_000;

function optionsOf({ access, masters, signal }: AgentSources, timeoutMs: number): ServiceOptions {
  return { timeoutMs, signal, ask: access.clientThrough(masters) };
}

/** `last`: an earlier reading. Never rejects. */
export async function readActivity(
  sources: ActivitySources,
  last: LeaderLists | null = null,
): Promise<ActivityReading> {
  const { masters, elapsedMs } = sources;
  const order = new Set([...masters.filter((master) => master === last?.leader.address), ...masters]);
  const leader = await findMesosLeader([...order], optionsOf(sources, 9000));
  if ('reason' in leader) return { kind: 'unread', reason: leader.reason };
  const askedAtMs = elapsedMs();
  if (
    last !== null &&
    isSameTerm(last, { leader, askedAtMs }) &&
    askedAtMs - last.readAtMs < listsMs &&
    agreesWith(last, leader)
  )
    return { ...last, leader, askedAtMs };
  const [agents, frameworks] = await Promise.all([
    queryAgentList(leader.address, optionsOf(sources, 30_000)),
    queryFrameworks(leader.address, optionsOf(sources, 30_000)),
  ]);
  const failed = (path: string, { kind, reason }: { kind: string; reason: string }): ActivityReading => ({
    kind: kind === 'forbidden' ? kind : 'unread',
    reason: `${path} of ${leader.address}: ${reason}`,
  });
  if (agents.kind !== 'answered') return failed('/slaves', agents);
  if (frameworks.kind !== 'answered') return failed('/state-summary', frameworks);
  const lists = { agents: agents.value, frameworks: frameworks.value };
  return { kind: 'read', leader, ...lists, askedAtMs, readAtMs: elapsedMs() };
}

function agreesWith({ agents, frameworks }: LeaderLists, leader: ElectedMaster): boolean {
  return (
    leader.activeAgents === agents.filter(({ state }) => state === 'active').length &&
    leader.activeFrameworks === frameworks.filter(({ isActive }) => isActive).length
  );
}

type Term = Pick<LeaderLists, 'leader' | 'askedAtMs'>;

/** Whether there was no election between two readings. A master that loses the leadership ends its process. */
export function isSameTerm(earlier: Term, later: Term): boolean {
  const { address, uptimeMs } = later.leader;
  return address === earlier.leader.address && (uptimeMs ?? Infinity) >= later.askedAtMs - earlier.askedAtMs;
}

/** When the leader was elected, by `elapsedMs`. Null: not read. That needs its whole state, so ask only for a message. */
export async function electedAtMs(
  sources: AgentSources,
  { leader, askedAtMs }: Term,
): Promise<number | null> {
  const ageMs = await queryElectionAge(leader, optionsOf(sources, 15_000));
  return ageMs === null ? null : askedAtMs - ageMs;
}
