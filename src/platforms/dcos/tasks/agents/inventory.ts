// The agents of a cluster: those of the leading Mesos master, and those that it has forgotten.

import { isIPv4 } from 'node:net';
import { queryAgentList, findMesosLeader, type ListedAgent } from '../../../../clients/mesos-inventory.js';
import type { AgentsLeft } from '../../../../engine/contract/task-data-dcos.js';
import type { Address } from '../../../../model/ensemble.js';
import { shellFile, shellScript } from '../../../../remote/shell-file.js';
import { singleConnections } from '../../../../remote/transport.js';
import { compact } from '../../../../model/compact.js';
import { runHostScript, type HostAnswer, type HostClient } from '../../../../servers/host/run-script.js';
import type { DcosCluster, DcosHosts } from '../../cluster-file.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { isRegistered } from './registration.js';

/** The masters that know the agents, and how to reach them. */
export interface AgentSources extends DcosHosts, HostClient {
  readonly access: MesosAccess;
  readonly masters: readonly Address[];
  /**
   * Agents that the journal has as left. They count like those of dcos-history, which forgets them after an
   * hour.
   */
  readonly left?: readonly Address[];
}

export interface Agent {
  readonly address: Address;
  /** Null: not known. */
  readonly role: 'slave' | 'slave_public' | null;
  readonly attributes: ListedAgent['attributes'];
  /** Why it counts as down; null: it is active in Mesos. */
  readonly down: string | null;
}

/** All agents that the cluster file selects, the active ones first. */
export interface Inventory {
  readonly agents: readonly Agent[];
  /** Why the agents of Mesos are missing; null: the leader has listed them. */
  readonly trouble: string | null;
  /**
   * Agents that are reported as unfinished, but that no round updates: see `doubtful` and `withoutAddress`.
   */
  readonly untouched: AgentsLeft;
  /** The id that the masters have on disk. Empty: none has one, or they differ. */
  readonly clusterId: string;
  /** What is not in `agents`, a line for each reason. */
  readonly notes: readonly string[];
}

const historyFile = shellFile(new URL('./shell/read-agent-history.sh', import.meta.url));
const deadAgentsFile = shellFile(new URL('./shell/find-dead-agents.sh', import.meta.url));
const historyScript = shellScript(historyFile({}));
const deadAgentsScript = shellScript(deadAgentsFile({}));

/** Whether the cluster file selects any agent. */
export function hasAgents({ agents }: DcosCluster): boolean {
  return agents.only?.length !== 0;
}

/**
 * Reads the inventory. Changes nothing, and never rejects.
 *
 * @param earlier the agents that an earlier inventory has selected.
 * @param keepers the masters whose dcos-history is read.
 */
export async function readInventory(
  sources: AgentSources,
  earlier: readonly Address[] = [],
  keepers: readonly Address[] = sources.masters,
): Promise<Inventory> {
  const { cluster } = sources;
  if (!hasAgents(cluster)) return { agents: [], untouched: [], clusterId: '', trouble: null, notes: [] };
  const [listed, history] = await Promise.all([
    agentsOfLeader(sources),
    Promise.all(
      keepers.map((master) => runHostScript(sources, master, historyScript, { timeoutMs: 60_000 })),
    ),
  ]);
  const inMesos = typeof listed === 'string' ? [] : listed;
  const all = new Map<Address, Agent>();
  const missing = (addresses: readonly Address[], role: Agent['role'], source: string): void => {
    const attributes = role === 'slave_public' ? { public_ip: 'true' } : {};
    const down = `${typeof listed === 'string' ? 'the list of Mesos was not read' : 'Mesos does not list it'}; known from ${source}`;
    for (const address of addresses) all.set(address, { address, role, attributes, down });
  };
  const valuesOf = (name: string): readonly string[] => history.flatMap((answer) => valuesIn(answer, name));
  missing(
    [...(sources.left ?? []).filter((agent) => isIPv4(agent)), ...earlier],
    null,
    'an earlier inventory',
  );
  missing(
    valuesOf('agent').filter((agent) => isIPv4(agent)),
    null,
    'dcos-history',
  );
  missing(cluster.agents.only?.filter((agent) => isIPv4(agent)) ?? [], null, 'the cluster file');
  missing(cluster.agents.private, 'slave', 'the cluster file');
  missing(cluster.agents.public, 'slave_public', 'the cluster file');
  // A host can be listed twice, with an old id and with a new one.
  for (const entry of inMesos) {
    const { address, attributes } = entry;
    if (address === null || all.get(address)?.down === null) continue;
    const role = all.get(address)?.role ?? (attributes['public_ip'] === 'true' ? 'slave_public' : 'slave');
    all.set(address, { address, role, attributes, down: isRegistered(entry) ? null : 'not active in Mesos' });
  }
  const withAttributes = new Set(inMesos.map(({ address }) => address));
  const wanted = select(
    [...all.values()],
    cluster,
    earlier.filter((agent) => !withAttributes.has(agent)),
  );
  // `agents.except` can mean an agent that only the history knows, because its attributes are not known.
  const { only = [], except = [], private: privates, public: publics } = cluster.agents;
  const certain = new Set([...withAttributes, ...earlier, ...only, ...privates, ...publics]);
  const isDoubtful = ({ address }: Agent): boolean => hasAttribute(except) && !certain.has(address);
  const selected = wanted.filter((agent) => !isDoubtful(agent));
  const untouched = [
    ...wanted.filter(isDoubtful).map(({ address }) => ({ agent: address, seen: doubtful })),
    ...namesOnly(sources, inMesos).map((agent) => ({ agent, seen: withoutAddress })),
  ];
  const [clusterId = '', ...otherIds] = new Set(valuesOf('clusterId').filter((id) => id !== ''));
  return {
    agents: [
      ...selected.filter(({ down }) => down === null),
      ...selected.filter(({ down }) => down !== null),
    ],
    untouched,
    clusterId: otherIds.length === 0 ? clusterId : '',
    trouble: typeof listed === 'string' ? listed : null,
    notes: compact([
      wanted.length < all.size &&
        `the cluster file leaves out ${all.size - wanted.length} of ${all.size} agents (agents.only or agents.except)`,
      ...untouched.map(({ agent, seen }) => `${agent}: ${seen}`),
      ...history.map(
        (answer, index) =>
          answer.kind === 'unknown' && `dcos-history of ${keepers[index]} was not read: ${answer.reason}`,
      ),
    ]),
  };
}

const doubtful =
  'not touched: its attributes are not known, and agents.except can mean it; name it in agents.private, .public or .except';
const withoutAddress =
  'Mesos has no address of it; wait until it registers, or list its address in the cluster file';

/** The names of the agents without an address, also of those that Mesos has forgotten since. */
function namesOnly({ cluster, left = [] }: AgentSources, inMesos: readonly ListedAgent[]): readonly string[] {
  const listed = inMesos.flatMap(({ address, name, attributes }) =>
    address === null ? [{ address: name, attributes }] : [],
  );
  const forgotten = left.filter((agent) => !isIPv4(agent) && !inMesos.some(({ name }) => name === agent));
  return [...select(listed, cluster).map(({ address }) => address), ...forgotten];
}

/** Whether `agents.only` or `agents.except` has an entry `NAME:VALUE`. */
function hasAttribute(names: readonly string[] = []): boolean {
  return names.some((name) => !isIPv4(name));
}

function valuesIn(answer: HostAnswer, name: string): readonly string[] {
  if (answer.kind === 'unknown') return [];
  return answer.lines.flatMap(([key, value]) => (key === name ? [value] : []));
}

/** The agents of Mesos, or why they are not known. */
export async function agentsOfLeader({
  access,
  masters,
  signal,
}: Pick<AgentSources, 'access' | 'masters' | 'signal'>): Promise<readonly ListedAgent[] | string> {
  const ask = access.clientThrough(masters);
  const leader = await findMesosLeader(masters, { timeoutMs: 10_000, signal, ask });
  if ('reason' in leader) return leader.reason;
  const listed = await queryAgentList(leader.address, { timeoutMs: 60_000, signal, ask });
  return listed.kind === 'answered' ? listed.value : `/slaves of ${leader.address}: ${listed.reason}`;
}

/**
 * The agents that `agents.only` and `agents.except` select. When Mesos forgets an agent, its attributes are
 * no longer known. So if `only` names an attribute, the agents in `earlier` stay selected.
 */
export function select<Selectable extends Pick<Agent, 'address' | 'attributes'>>(
  agents: readonly Selectable[],
  { agents: { only, except } }: DcosCluster,
  earlier: readonly Address[] = [],
): readonly Selectable[] {
  const [wanted, unwanted] = [
    new Set([...(only ?? []), ...(hasAttribute(only) ? earlier : [])]),
    new Set(except),
  ];
  return agents.filter(({ address, attributes }) => {
    const names = [address, ...Object.entries(attributes).map(([name, value]) => `${name}:${value}`)];
    const isWanted = only === undefined || names.some((name) => wanted.has(name));
    return isWanted && !names.some((name) => unwanted.has(name));
  });
}

export function addressesOf({ agents }: Inventory): readonly Address[] {
  return agents.map(({ address }) => address);
}

/** The addresses of the agents that are active in Mesos. */
export function activeAmong(agents: readonly Agent[]): readonly Address[] {
  return agents.filter(({ down }) => down === null).map(({ address }) => address);
}

/** The agents that are down, with the reasons. */
export function downIn({ agents }: Inventory): AgentsLeft {
  return agents.flatMap(({ address, down }) => (down === null ? [] : [{ agent: address, seen: down }]));
}

/** How scripts reach agents. There can be thousands of them, so no connection stays open. */
export function agentReach({ transport, signal }: HostClient): HostClient {
  return { transport: singleConnections(transport), signal };
}

/**
 * Which of the `silent` agents, which SSH does not reach, are dead: a master does not reach their Mesos port
 * either. The others still run tasks, and only this machine is cut off from them. The list of Mesos can't
 * tell the difference, because a dead agent stays in it for 5 minutes. Up to DC/OS 1.11, the rate limit for
 * removals keeps a dead rack there for hours.
 */
export async function deadAmong(
  sources: AgentSources,
  silent: readonly Address[],
): Promise<ReadonlySet<Address>> {
  for (const master of silent.length === 0 ? [] : sources.masters) {
    const unreached = await unreachedFrom(sources, master, silent);
    if (!('reason' in unreached)) return unreached;
  }
  return new Set();
}

/** The agents whose Mesos port `master` does not reach, or why it has not tried. */
export async function unreachedFrom(
  hosts: HostClient,
  master: Address,
  agents: readonly Address[],
): Promise<ReadonlySet<Address> | { readonly reason: string }> {
  const options = { stdin: agents.join('\n'), timeoutMs: 30_000 + agents.length * 200 };
  const answer = await runHostScript(hosts, master, deadAgentsScript, options);
  return answer.kind === 'answered' ? new Set(valuesIn(answer, 'dead')) : answer;
}
