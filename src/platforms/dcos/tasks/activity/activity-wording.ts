// What a run says about agents and frameworks that are not active. Pure.

import { compact } from '../../../../model/compact.js';
import type { Address } from '../../../../model/ensemble.js';
import { countWords, firstOf } from '../../../../model/wording.js';
import { durationText } from '../../../../servers/host/wait-until-ready.js';
import { agentLogRemedy, openAgentPorts } from '../agents/registration.js';
import { agentKey, type AgentsAndFrameworks } from './compare-activity.js';
import type { LeaderLists } from './read-activity.js';

/** `agent_reregister_timeout` of Mesos. DC/OS does not change it. */
export const reregisterMs = 600_000;

/** `1 of 2 agents and 1 of 1 framework are active at the Mesos leader 10.0.0.1; missing: 10.0.1.2`. */
export function activityWords(
  expected: AgentsAndFrameworks,
  missing: AgentsAndFrameworks,
  leader: Address,
): string {
  const share = (part: keyof AgentsAndFrameworks, noun: string): string =>
    `${expected[part].length - missing[part].length} of ${countWords(expected[part].length, noun)}`;
  const frameworks = missing.frameworks.map(({ id, name }) => name || id);
  return compact([
    `${share('agents', 'agent')} and ${share('frameworks', 'framework')} are active at the Mesos leader ${leader}`,
    missing.agents.length > 0 && `missing agents: ${firstOf(missing.agents, 5)}`,
    frameworks.length > 0 && `missing frameworks: ${firstOf(frameworks, 5)}`,
  ]).join('; ');
}

/** How long Mesos still waits for these agents. `ledMs`: the time since the election; null: not read. */
export function deadlineWords(
  missing: readonly string[],
  { agents }: LeaderLists,
  ledMs: number | null,
): string {
  const names = new Set(missing);
  // The registry has only the host name of an agent.
  const entries = agents.filter((agent) => agent.address === null || names.has(agentKey(agent)));
  if (entries.length === 0) return 'Mesos does not list them any more, so frameworks can replace their tasks';
  if (entries.every(({ state }) => state !== 'awaited'))
    return 'Mesos gives up an agent and its tasks 5 minutes after it has lost the connection';
  const rule = 'Mesos reports these agents as lost ten minutes after its election';
  if (ledMs === null) return `${rule}; the time of that election was not read`;
  return `${rule}: ${ledMs < reregisterMs ? `${durationText(reregisterMs - ledMs)} are left` : 'that time is over'}`;
}

export function agentsCure(leader: Address): string {
  return `${openAgentPorts(leader)}: they then register by themselves. To gain time, run \`sudo systemctl restart dcos-mesos-master\` on ${leader}: another master then leads, and waits for ten minutes again. If no firewall is the cause, ${agentLogRemedy}`;
}

export function frameworksCure(leader: Address): string {
  return `start the schedulers of these frameworks with their former framework ids, and let them reach ports 2181 and 5050 of ${leader}. For Marathon, read \`journalctl -u dcos-marathon\` on the masters`;
}

export const goOnAnyway = 'To go on without this check, type `succession resume --ignore clients`';
