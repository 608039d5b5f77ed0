import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { TaskContext } from '../../../engine/contract/task.js';
import type { AgentsLeft } from '../../../engine/contract/task-data-dcos.js';
import type { HostReach } from '../../hosts/ask-host.js';
import { blockedBy, type ListedPlan } from '../agents/agent-rounds.js';
import type { DcosHosts } from '../cluster-file.js';
import { type MesosAccess, mesosAccess } from '../services/mesos-access.js';

/** What the checks before a run can use. */
export interface Preflight extends DcosHosts, HostReach {
  readonly access: MesosAccess;
  readonly plan: ListedPlan;
  /** Members that are not down. */
  readonly masters: readonly Address[];
  /** Hosts that the stages install. */
  readonly fresh: readonly Address[];
  /** Dead masters without which no service can start (`blockedBy`). */
  readonly blockers: readonly Address[];
  readonly context: TaskContext;
}

export function preflightOf(
  hosts: DcosHosts,
  plan: ListedPlan,
  context: TaskContext,
  access: MesosAccess = mesosAccess(hosts),
): Preflight {
  const masters = addressesIn(plan.from).filter((one) => !plan.down.includes(one));
  const fresh = [...new Set(plan.stages.flatMap((stage) => stage.fresh))];
  const blockers = blockedBy(hosts.cluster, plan.down);
  return { ...hosts, signal: context.signal, access, plan, masters, fresh, blockers, context };
}

/** Result of a check before the run. Faults block the run; notes are facts that the operator should know. */
export interface Findings {
  readonly faults: readonly HostFault[];
  readonly notes: readonly string[];
  /** Agents that are down or unreachable. */
  readonly agentsLeft?: AgentsLeft;
  /** All agents of the inventory. */
  readonly knownAgents?: readonly Address[];
}

/** The result of a check without faults and notes. */
export const nothingFound: Findings = { faults: [], notes: [] };

/** The result of a check that ends at its first fault. */
export function oneFault(host: string, seen: string, remedy: string): Findings {
  return { faults: [{ host, seen, remedy }], notes: [] };
}

/** The rows that fail, as faults of a host. */
export function faultsOn(
  host: string,
  rows: readonly (readonly [fails: boolean, seen: string, remedy: string])[],
): readonly HostFault[] {
  return rows.filter(([fails]) => fails).map(([, seen, remedy]) => ({ host, seen, remedy }));
}

/** A line about these hosts; no line if there are none. */
export function lineAbout(hosts: readonly string[], text: string): readonly string[] {
  return hosts.length === 0 ? [] : [`${hosts.join(', ')}: ${text}`];
}
