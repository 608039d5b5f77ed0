// Compares the agents and frameworks that were active with those that the leading Mesos master has now. Pure.

import type { ListedAgent } from '../../../../clients/mesos-inventory.js';
import type { MesosActivity } from '../../../../engine/contract/task-data-dcos.js';
import type { DcosCluster } from '../../cluster-file.js';
import { isRegistered } from '../agents/registration.js';
import { countOf, rolloutOf } from '../agents/roll-out.js';
import { isSameTerm, type LeaderLists } from './read-activity.js';

export type AgentsAndFrameworks = Pick<MesosActivity, 'agents' | 'frameworks'>;

/** Not its id: a host that returns with a new id is back. */
export function agentKey({ address, name }: ListedAgent): string {
  return address ?? name;
}

export function activityIn({ agents, frameworks, leader }: LeaderLists): MesosActivity {
  return {
    agents: [...new Set(agents.filter(({ state }) => state === 'active').map(agentKey))],
    frameworks: frameworks.filter(({ isActive }) => isActive).map(({ id, name }) => ({ id, name })),
    tasks: leader.runningTasks,
  };
}

/** The agents of the registry that have not registered with this leader yet. */
export function awaitedIn(lists: LeaderLists): readonly string[] {
  const agents = [...new Set(lists.agents.filter(({ state }) => state === 'awaited').map(agentKey))];
  return absentFrom(lists, { agents, frameworks: [] }).agents;
}

/** Those of `expected` that are not active. */
export function absentFrom(lists: LeaderLists, expected: AgentsAndFrameworks): AgentsAndFrameworks {
  const registered = lists.agents.filter((agent) => isRegistered(agent));
  const agents = new Set(registered.flatMap(({ address, name }) => [address, name]));
  const frameworks = new Set(lists.frameworks.filter(({ isActive }) => isActive).map(({ id }) => id));
  return {
    agents: expected.agents.filter((agent) => !agents.has(agent)),
    frameworks: expected.frameworks.filter(({ id }) => !frameworks.has(id)),
  };
}

/**
 * What to expect after one more reading. A run takes hours, in which agents and frameworks come and go. If a leader has listed
 * one and then omits it, it has left in order, as a finished job of Spark does. That is not true of an agent that the leader
 * has given up.
 */
export function expectedAfter(
  expected: AgentsAndFrameworks,
  last: LeaderLists | null,
  now: LeaderLists,
): AgentsAndFrameworks {
  if (last === null || !isSameTerm(last, now)) return expected;
  const [before, after] = [activityIn(last), activityIn(now)];
  const listedBefore = namesIn(last);
  const hasGivenUp = now.leader.unreachableAgents > last.leader.unreachableAgents || now.leader.removals > 0;
  const left = omittedBy(now, [
    ...(hasGivenUp ? [] : before.agents),
    ...before.frameworks.map(({ id }) => id),
  ]);
  const agents = new Set([...expected.agents, ...after.agents.filter((agent) => !listedBefore.has(agent))]);
  const frameworks = new Map([...expected.frameworks, ...after.frameworks].map((one) => [one.id, one]));
  return withoutNames({ agents: [...agents], frameworks: [...frameworks.values()] }, left);
}

/**
 * Those of `before` that can have left in order while this process did not watch: frameworks that no agent has reported a task of,
 * and agents that are gone although Mesos has given none up.
 */
export function perhapsLeft(before: AgentsAndFrameworks, lists: LeaderLists): readonly string[] {
  const hasLostNone =
    lists.leader.unreachableAgents === 0 && lists.agents.length > 0 && awaitedIn(lists).length === 0;
  return omittedBy(lists, [...(hasLostNone ? before.agents : []), ...before.frameworks.map(({ id }) => id)]);
}

/** `names` are agents, and ids of frameworks. */
export function omittedBy(lists: LeaderLists, names: readonly string[]): readonly string[] {
  const listed = namesIn(lists);
  return names.filter((name) => !listed.has(name));
}

export function withoutNames(
  { agents, frameworks }: AgentsAndFrameworks,
  names: readonly string[],
): AgentsAndFrameworks {
  const left = new Set(names);
  return {
    agents: agents.filter((agent) => !left.has(agent)),
    frameworks: frameworks.filter(({ id }) => !left.has(id)),
  };
}

function namesIn({ agents, frameworks }: LeaderLists): ReadonlySet<string> {
  return new Set([...agents.map(agentKey), ...frameworks.map(({ id }) => id)]);
}

/** Whether the failure budget of the rollout allows the loss. It never allows the loss of all. */
export function isWithinBudget(cluster: DcosCluster, lost: number, total: number): boolean {
  return lost === 0 || (lost < total && lost <= countOf(rolloutOf(cluster).failureBudget, total));
}

/**
 * What is missing beyond the budget. A framework that the leader lists as not active still has tasks. One that it omits can have
 * finished during the election, so a cluster with many agents may lose more of those.
 */
export function overBudget(
  cluster: DcosCluster,
  expected: AgentsAndFrameworks,
  missing: AgentsAndFrameworks,
  lists: LeaderLists,
): 'agents' | 'frameworks' | null {
  if (!isWithinBudget(cluster, missing.agents.length, expected.agents.length)) return 'agents';
  const [lost, total] = [missing.frameworks.length, expected.frameworks.length];
  const listed = missing.frameworks.filter(({ id }) => lists.frameworks.some((one) => one.id === id));
  const size = lost === total ? total : Math.max(total, expected.agents.length);
  return isWithinBudget(cluster, listed.length, total) && isWithinBudget(cluster, lost, size)
    ? null
    : 'frameworks';
}
