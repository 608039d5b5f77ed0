// The conditions of a gate about agents and frameworks.

import { isDeepStrictEqual } from 'node:util';
import { queryMesosMaster } from '../../../../clients/mesos.js';
import type { Condition } from '../../../../engine/contract/expectation.js';
import type { RunGateMoment } from '../../../../engine/contract/task.js';
import type { TaskOutputs } from '../../../../engine/contract/task-data.js';
import type { Address } from '../../../../model/ensemble.js';
import type { DcosHosts } from '../../cluster-file.js';
import { clientPort } from '../../master-ports.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { clusterVersion } from '../../versions.js';
import { agentsListDuring, type ListedPlan } from '../agents/agent-rounds.js';
import type { ActivityWatch } from './activity-watch.js';
import { goOnAnyway } from './activity-wording.js';
import { type PathSources, portsOfMaster, tryAgentPaths } from './agent-paths.js';

/** While the servers stay as they are, as in the soak, a free path is tried again after this time. */
const pathsMs = 60_000;

type ListeningPorts = ReadonlyMap<Address, readonly number[]>;

/** It says nothing about a port that has begun to listen since. */
interface FreePaths {
  readonly gate: symbol;
  readonly atMs: number;
  readonly listening: ListeningPorts;
  readonly found: readonly Condition[];
}

const labels = { 'mesos-agents': 'agents and frameworks', 'agent-paths': 'agents reach new masters' };

function passing(code: keyof typeof labels, seen: string): Condition {
  return { code, label: labels[code], state: 'pass', seen, failureCode: null, about: [] };
}

function open(code: keyof typeof labels, state: 'wait' | 'alarm', seen: string, cure: string): Condition {
  const failureCode = state === 'alarm' ? 'agents' : null;
  return { ...passing(code, seen), state, failureCode, remedy: `${cure}. ${goOnAnyway}` };
}

/** For `RunTasks.conditions`. */
export function agentConditions(
  hosts: DcosHosts,
  access: MesosAccess,
  plan: ListedPlan,
  watch: ActivityWatch,
): (moment: RunGateMoment) => Promise<readonly Condition[]> {
  const withoutLogin = new Map<Address, string>();
  let free: FreePaths | null = null;
  const paths = async (sources: PathSources, moment: RunGateMoment): Promise<readonly Condition[]> => {
    const { gate, elapsedMs } = moment;
    const known = free?.gate === gate && elapsedMs() - free.atMs < pathsMs ? free : null;
    const listening = await listeningPorts(sources, moment, known?.listening);
    if (known !== null && isDeepStrictEqual(listening, known.listening)) return known.found;
    const found = await pathConditions(sources, listening, moment.outputs);
    free = found.every(({ state }) => state === 'pass')
      ? { gate, atMs: elapsedMs(), listening, found }
      : null;
    return found;
  };
  return async (moment) => {
    const { expectation, platformConditions, outputs, stage, signal, elapsedMs, sleep } = moment;
    const { serving, startedEmpty = [] } = expectation;
    // Without a Mesos leader, only further steps help. While it is about to return, the gate is closed anyway.
    const works =
      platformConditions.some(({ code, state }) => code === 'mesos-leader' && state === 'pass') &&
      platformConditions.some(({ mesosLeader }) => mesosLeader === 'elected');
    if (!works || serving.length === 0 || moment.ignored.includes('clients')) return [];
    const masters = serving.toSorted(
      (a, b) => Number(startedEmpty.includes(a)) - Number(startedEmpty.includes(b)),
    );
    const sources = { ...hosts, access, masters, signal, elapsedMs, sleep, withoutLogin };
    // Agents whose list has no serving master return only with their update.
    const knowMaster =
      moment.isStageDone || agentsListDuring(plan, stage).some((one) => serving.includes(one));
    const ofPaths = await paths(sources, moment);
    if (!knowMaster) return ofPaths;
    const isBlocked = ofPaths.some(({ state }) => state !== 'pass');
    const verdict = await watch.judge(sources, outputs.mesosBefore, { isUrgent: isBlocked });
    if (verdict.kind === 'back' || verdict.kind === 'unavailable')
      return [passing('mesos-agents', verdict.seen), ...ofPaths];
    const causes = ofPaths.filter(({ state }) => state !== 'pass').map(({ seen }) => `. Cause: ${seen}`);
    const state = verdict.kind === 'overdue' ? 'alarm' : 'wait';
    return [open('mesos-agents', state, verdict.seen + causes.join(''), verdict.remedy), ...ofPaths];
  };
}

/** Of each new master that serves. `known` saves requests: Mesos answers only two a second. */
async function listeningPorts(
  { cluster, access, signal }: PathSources,
  { expectation: { serving, startedEmpty = [] }, services }: RunGateMoment,
  known: ListeningPorts = new Map(),
): Promise<ListeningPorts> {
  const added = serving.filter(
    (master) => startedEmpty.includes(master) && (services.get(master)?.mode ?? null) !== null,
  );
  const options = { timeoutMs: 9000, signal, ask: access.clientThrough(serving) };
  const portsOf = async (master: Address): Promise<readonly [Address, readonly number[]]> => {
    const hasMesos =
      known.get(master) === portsOfMaster ||
      (await queryMesosMaster(master, clusterVersion(cluster), options)).kind === 'answered';
    return [master, hasMesos ? portsOfMaster : [clientPort]];
  };
  return new Map(await Promise.all(added.map(portsOf)));
}

/**
 * The leader's list alone would find a firewall too late. A new master can lead only after the run, and under one leader, an
 * agent behind a firewall stays active for 5 minutes.
 */
async function pathConditions(
  sources: PathSources,
  listening: ListeningPorts,
  { mesosBefore, knownAgents = [] }: TaskOutputs,
): Promise<readonly Condition[]> {
  const active = new Set(mesosBefore?.agents ?? knownAgents);
  const agents = knownAgents.filter(
    (agent) => active.has(agent) && !sources.cluster.agents.except?.includes(agent),
  );
  if (listening.size === 0 || agents.length === 0) return [];
  const results = await Promise.all(
    [...listening].map(([master, ports]) => tryAgentPaths(sources, master, ports, agents)),
  );
  const problems = results.flatMap((result) => result.problems);
  if (problems.length === 0)
    return [passing('agent-paths', results.flatMap(({ notes }) => notes).join('; '))];
  const seen = `${problems.map((one) => one.seen).join('; ')}. Mesos gives up agents that can't reach its leader: after 5 minutes, or ten minutes after an election`;
  return [open('agent-paths', 'alarm', seen, problems.map(({ remedy }) => remedy).join('; '))];
}
