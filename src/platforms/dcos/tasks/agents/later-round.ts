// The agents outside of a run, for `succession agents`. No task has generated a configuration then, so the
// agents must get the one that the masters run.

import { isIPv4 } from 'node:net';
import { findMesosLeader } from '../../../../clients/mesos-inventory.js';
import { notOk, ok, type OrProblem } from '../../../../engine/contract/host-problem.js';
import type { Address } from '../../../../model/ensemble.js';
import type { HostClient } from '../../../../servers/host/run-script.js';
import type { AgentsContext, ClusterAgents, EarlierRuns } from '../../../contract/cluster-agents.js';
import type { DcosHosts } from '../../cluster-file.js';
import { runOnBootstrap } from '../configuration/configuration-job.js';
import { readBootstrapConfig } from '../configuration/genconf-files.js';
import { readMasterConfiguration } from '../configuration/master-configuration.js';
import { earlierScript } from '../configuration/served-scripts.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { type MesosAccess, mesosAccess } from '../../observe/services/mesos-access.js';
import { ActivityWatch } from '../activity/activity-watch.js';
import type { AgentTarget } from './agent-host.js';
import { agentScript } from './agent-script.js';
import { findEndingTasks } from './ending-tasks.js';
import { activeAmong, addressesOf, downIn, readInventory } from './inventory.js';
import { leaderQuestions } from './leader-questions.js';
import { inspectAgents, type JudgeActivity, runRound } from './round.js';
import type { AgentRound } from './update-agent.js';

type Hosts = DcosHosts & HostClient;

/** Reads the configuration of the masters and the inventory. Read-only. */
export async function openAgents(hosts: Hosts, earlier: EarlierRuns): Promise<OrProblem<ClusterAgents>> {
  const { cluster } = hosts;
  const access = mesosAccess(hosts);
  const found = await runningConfiguration(hosts, access, [
    ...new Set([...cluster.masters, ...earlier.masters]),
  ]);
  if (found.kind === 'problem') return found;
  const running = found.value;
  // A run also reports agents that Mesos listed without an address. Such a name could never become done.
  const left = earlier.left.filter((agent) => isIPv4(agent));
  const sources = { ...hosts, access, masters: running.masters, left };
  const [inventory, upgradeUrl] = await Promise.all([
    readInventory(sources, earlier.known),
    upgradeUrlOf(hosts, running.package),
  ]);
  if (inventory.trouble !== null) return noLeader(inventory.trouble);
  const target = {
    ...running,
    clusterId: inventory.clusterId,
    upgradeUrl: upgradeUrl.kind === 'ok' ? upgradeUrl.value : '',
  };
  const addresses = addressesOf(inventory);
  const roundIn = (context: AgentsContext): AgentRound => ({
    ...sources,
    target,
    context,
    ...leaderQuestions(sources, context.elapsedMs),
  });
  return ok({
    ...running,
    addresses,
    down: downIn(inventory),
    untouched: inventory.untouched,
    notes: inventory.notes,
    updateScript: upgradeUrl.kind === 'ok' ? ok(exported(hosts, target)) : upgradeUrl,
    inspect: (context, onResult) => inspectAgents(roundIn(context), inventory.agents, onResult),
    endingTasks: async () => (await findEndingTasks(sources, activeAmong(inventory.agents))).found,
    update: (context) => {
      // With `external: true`, runs leave the agents to another program. This command updates them anyway.
      const own = {
        ...cluster,
        agentsRollout: cluster.agentsRollout && { ...cluster.agentsRollout, external: false },
      };
      const watch = new ActivityWatch('change');
      // An agent that is down now can need this very round.
      const down = new Set(downIn(inventory).map(({ agent }) => agent));
      const judgeActivity: JudgeActivity = (isExcused) =>
        watch.judge({ ...sources, elapsedMs: context.elapsedMs }, undefined, {
          isExcused: (agent) => down.has(agent) || isExcused(agent),
        });
      return runRound({ ...roundIn(context), cluster: own, judgeActivity }, addresses, { kind: 'last' });
    },
  });
}

function exported({ cluster }: Hosts, target: AgentTarget): string {
  return `#!/bin/sh
# Written by \`succession agents --export\` for the cluster ${cluster.name}. Run it as root on each agent, as often as you like.
# Exit status 0: the agent has the configuration below and is healthy. Export again after each change of the masters.
# ${cluster.dcos.security === 'strict' ? 'It has no token to ask the Mesos leader whether the agent is registered: run `succession agents --check` afterwards.' : 'It waits until the Mesos leader lists the agent as active.'}
# It leaves a stopped Mesos agent as it is. It does not ask before a restart ends tasks of frameworks that do not checkpoint.
${agentScript(cluster, target, 'script')}`;
}

function noLeader(seen: string): OrProblem<never> {
  return notOk('the masters', seen, '`succession status` shows the state of Mesos on each master');
}

/**
 * The configuration of the leading Mesos master, if every master of its list that answers has the same one.
 * The cluster file can be outdated, so the `master_list` of each candidate is searched for further masters.
 */
async function runningConfiguration(
  hosts: Hosts,
  access: MesosAccess,
  candidates: readonly Address[],
): Promise<OrProblem<Omit<AgentTarget, 'upgradeUrl'>>> {
  const read = (masters: readonly Address[]) =>
    mapConcurrent(masters, (master) => readMasterConfiguration(hosts, master, null));
  const listed = await read(candidates);
  const named = new Set(listed.flatMap((master) => (master.kind === 'known' ? master.masterList : [])));
  const all = [...listed, ...(await read([...named].filter((master) => !candidates.includes(master))))];
  const addresses = all.map(({ address }) => address);
  const options = { timeoutMs: 10_000, signal: hosts.signal, ask: access.clientThrough(addresses) };
  const found = await findMesosLeader(addresses, options);
  if ('reason' in found) return noLeader(found.reason);
  const leader = all.find(({ address }) => address === found.address);
  if (leader?.kind !== 'known' || leader.package === null || leader.masterList.length === 0) {
    const reason = leader?.kind === 'unknown' ? leader.reason : 'it has no package or no master_list';
    const remedy = 'check that it answers over SSH, and /opt/mesosphere there';
    return notOk(found.address, `its configuration is not known: ${reason}`, remedy);
  }
  for (const master of all)
    if (
      master.kind === 'known' &&
      leader.masterList.includes(master.address) &&
      master.package !== leader.package
    )
      return notOk(
        master.address,
        `runs ${master.package ?? 'no configuration'}, but the leader ${leader.address} runs ${leader.package}`,
        'resume or roll back the run that changes the masters',
      );
  return ok({ package: leader.package, masters: leader.masterList });
}

async function upgradeUrlOf(hosts: Hosts, name: string): Promise<OrProblem<string>> {
  const { bootstrap, dcos } = hosts.cluster;
  const [config, served] = await Promise.all([
    readBootstrapConfig(hosts),
    runOnBootstrap(hosts, earlierScript(bootstrap, name, dcos.version)),
  ]);
  const fault = (seen: string, remedy: string): OrProblem<never> => notOk(bootstrap.address, seen, remedy);
  const unread = 'check bootstrap in the cluster file, and that the host answers over SSH';
  if (config.kind === 'unknown') return fault(config.reason, unread);
  if (served.kind === 'unknown') return fault(served.reason, unread);
  const [url, path] = [config.config.content['bootstrap_url'], served.values.get('path')];
  if (typeof url !== 'string')
    return fault('config.yaml has no bootstrap_url', 'restore genconf/config.yaml');
  if (path !== undefined) return ok(`${url}/${path}`);
  return fault(
    `no served dcos_node_upgrade.sh installs ${name}`,
    `with the genconf/ of the masters, run: bash ${bootstrap.generator} --generate-node-upgrade-script ${dcos.version}`,
  );
}
