// Decides which agents and frameworks a run must see active again.

import { isIPv4 } from 'node:net';
import { checked, type CheckResult } from '../../../../engine/contract/host-check.js';
import type { MesosActivity } from '../../../../engine/contract/task-data-dcos.js';
import { oneFault, type Preflight } from '../../examine/check-subject.js';
import { addressesOf, type AgentSources, deadAmong, readInventory } from '../agents/inventory.js';
import { registerMs } from '../agents/registration.js';
import { activityWords, agentsCure, deadlineWords } from './activity-wording.js';
import { activityIn, type AgentsAndFrameworks, awaitedIn } from './compare-activity.js';
import { type ActivitySources, electedAtMs, type LeaderLists, readActivity } from './read-activity.js';

/** Those whose Mesos port a master reaches. Mesos lists a dead agent as active for 5 minutes or more. */
async function livingAmong(sources: AgentSources, agents: readonly string[]): Promise<readonly string[]> {
  let dead: ReadonlySet<string> = new Set(agents.filter((agent) => isIPv4(agent)));
  // A firewall can hide the agents from one master.
  for (const master of sources.masters.slice(0, 2))
    dead = await deadAmong({ ...sources, masters: [...new Set([master, ...sources.masters])] }, [...dead]);
  return agents.filter((agent) => !dead.has(agent));
}

interface Count {
  /** Just after an election, this includes the agents that are about to register. */
  readonly activity: MesosActivity;
  /** Agents that run, and should have registered since the election `ledMs` ago. */
  readonly overdue: readonly string[];
  readonly ledMs: number | null;
}

export async function countActive(sources: ActivitySources, lists: LeaderLists): Promise<Count> {
  const listed = activityIn(lists);
  const [active, awaited] = await Promise.all([
    livingAmong(sources, listed.agents),
    livingAmong(sources, awaitedIn(lists)),
  ]);
  const electedMs = awaited.length === 0 ? null : await electedAtMs(sources, lists);
  const ledMs = electedMs === null ? null : lists.askedAtMs - electedMs;
  return ledMs !== null && ledMs >= registerMs
    ? { activity: { ...listed, agents: active }, overdue: awaited, ledMs }
    : { activity: { ...listed, agents: [...active, ...awaited] }, overdue: [], ledMs };
}

/** The part of the preflight that counts. It refuses a cluster that is about to lose most of its agents. */
export async function checkActivity(preflight: Preflight): Promise<CheckResult> {
  const sources = { ...preflight, elapsedMs: preflight.context.elapsedMs };
  const lists = await readActivity(sources);
  if (lists.kind !== 'read') return checked([], [`agents and frameworks were not counted: ${lists.reason}`]);
  const { activity, overdue, ledMs } = await countActive(sources, lists);
  if (overdue.length <= activity.agents.length) return { ...checked(), outputs: { mesosBefore: activity } };
  const { address } = lists.leader;
  const all = { ...activity, agents: [...activity.agents, ...overdue] };
  const seen = activityWords(all, { agents: overdue, frameworks: [] }, address);
  return oneFault(address, `${seen}. ${deadlineWords(overdue, lists, ledMs)}`, agentsCure(address));
}

/**
 * After a lost quorum, no leader could be asked before. So this expects all agents that run, and that the registry, dcos-history
 * or the cluster file knows. If none runs, the masters can be cut off, and it expects them all.
 */
export async function expectedAfterOutage(
  sources: AgentSources,
  lists: LeaderLists,
): Promise<AgentsAndFrameworks> {
  const { agents, frameworks } = activityIn(lists);
  const known = [...new Set([...agents, ...awaitedIn(lists), ...addressesOf(await readInventory(sources))])];
  const living = await livingAmong(sources, known);
  return { agents: living.length === 0 ? known : living, frameworks };
}
