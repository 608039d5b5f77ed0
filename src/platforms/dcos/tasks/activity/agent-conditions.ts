// The conditions of a gate about agents and frameworks.

import { queryMesosMaster } from '../../../../clients/mesos.js';
import type { Condition } from '../../../../engine/contract/expectation.js';
import type { RunGateMoment } from '../../../../engine/contract/task.js';
import type { Address } from '../../../../model/ensemble.js';
import type { DcosHosts } from '../../cluster-file.js';
import { clientPort } from '../../master-ports.js';
import type { MesosAccess } from '../../observe/services/mesos-access.js';
import { clusterVersion } from '../../versions.js';
import { agentsListDuring, type ListedPlan } from '../agents/agent-rounds.js';
import type { ActivityWatch } from './activity-watch.js';
import { goOnAnyway } from './activity-wording.js';
import { type PathSources, tryAgentPaths } from './agent-paths.js';

/** While the servers stay as they are, as in the soak, a free path is tried again after this time. */
const pathsMs = 60_000;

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
  let tried: { readonly gate: symbol; readonly atMs: number; readonly found: readonly Condition[] } | null =
    null;
  const paths = async (sources: PathSources, moment: RunGateMoment): Promise<readonly Condition[]> => {
    const { gate, elapsedMs } = moment;
    if (tried?.gate === gate && elapsedMs() - tried.atMs < pathsMs) return tried.found;
    const found = await pathConditions(sources, moment);
    tried = found.every(({ state }) => state === 'pass') ? { gate, atMs: elapsedMs(), found } : null;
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
    // A new master listens on all its ports only when the other conditions pass.
    const ofPaths = platformConditions.every(({ state }) => state === 'pass')
      ? await paths(sources, moment)
      : [];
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

/**
 * The leader's list alone would find a firewall too late. A new master can lead only after the run, and under one leader, an
 * agent behind a firewall stays active for 5 minutes.
 */
async function pathConditions(
  sources: PathSources,
  { expectation: { serving, startedEmpty = [] }, services, outputs }: RunGateMoment,
): Promise<readonly Condition[]> {
  const { cluster, access, signal } = sources;
  const active = new Set(outputs.mesosBefore?.agents ?? outputs.knownAgents);
  const agents = (outputs.knownAgents ?? []).filter(
    (agent) => active.has(agent) && !cluster.agents.except?.includes(agent),
  );
  const added = serving.filter(
    (master) => startedEmpty.includes(master) && (services.get(master)?.mode ?? null) !== null,
  );
  if (added.length === 0 || agents.length === 0) return [];
  const options = { timeoutMs: 9000, signal, ask: access.clientThrough(serving) };
  const results = await Promise.all(
    added.map(async (master) => {
      const mesos = await queryMesosMaster(master, clusterVersion(cluster), options);
      return tryAgentPaths(
        sources,
        master,
        mesos.kind === 'answered' ? [clientPort, 5050] : [clientPort],
        agents,
      );
    }),
  );
  const problems = results.flatMap((result) => result.problems);
  if (problems.length === 0)
    return [passing('agent-paths', results.flatMap(({ notes }) => notes).join('; '))];
  const seen = `${problems.map((one) => one.seen).join('; ')}. Mesos gives up agents that can't reach its leader: after 5 minutes, or ten minutes after an election`;
  return [open('agent-paths', 'alarm', seen, problems.map(({ remedy }) => remedy).join('; '))];
}
