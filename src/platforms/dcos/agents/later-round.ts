// The agents outside of a run. The masters show which configuration they must have.

import { isIPv4 } from 'node:net';
import { findMesosLeader } from '../../../clients/mesos-inventory.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { Address } from '../../../model/ensemble.js';
import type { HostReach } from '../../hosts/ask-host.js';
import type { ClusterAgents, EarlierRuns } from './cluster-agents.js';
import type { DcosHosts } from '../cluster-file.js';
import { askBootstrap } from '../configuration/configuration-job.js';
import { readBootstrapConfig } from '../configuration/genconf-files.js';
import { readMasterConfiguration } from '../configuration/master-configuration.js';
import { earlierScript } from '../configuration/served-scripts.js';
import { mapConcurrent } from '../map-concurrent.js';
import { type MesosAccess, mesosAccess } from '../services/mesos-access.js';
import type { AgentTarget } from './agent-host.js';
import { agentScript } from './agent-script.js';
import { addressesOf, downIn, readInventory } from './inventory.js';
import { lookAtAgents, runRound } from './round.js';

type Hosts = DcosHosts & HostReach;

/** Reads the configuration of the masters and the inventory. Read-only. */
export async function openAgents(hosts: Hosts, earlier: EarlierRuns): Promise<ClusterAgents | HostFault> {
  const { cluster } = hosts;
  const access = mesosAccess(hosts);
  const running = await runningConfiguration(hosts, access, [
    ...new Set([...cluster.masters, ...earlier.masters]),
  ]);
  if ('remedy' in running) return running;
  // The run has reported agents that had only a name. No command could ever finish that name.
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
    upgradeUrl: typeof upgradeUrl === 'string' ? upgradeUrl : '',
  };
  const addresses = addressesOf(inventory);
  return {
    ...running,
    addresses,
    down: downIn(inventory),
    untouched: inventory.untouched,
    notes: inventory.notes,
    script: typeof upgradeUrl === 'string' ? exported(hosts, target) : upgradeUrl,
    look: (context, onResult) => lookAtAgents({ ...sources, target, context }, inventory.agents, onResult),
    update: (context) => {
      // The operator has chosen this program.
      const own = {
        ...cluster,
        agentsRollout: cluster.agentsRollout && { ...cluster.agentsRollout, external: false },
      };
      return runRound({ ...sources, cluster: own, target, context }, addresses);
    },
  };
}

function exported({ cluster }: Hosts, target: AgentTarget): string {
  return `#!/bin/sh
# Written by \`succession agents --export\` for the cluster ${cluster.name}. Run it as root on each agent, as often as you like.
# Exit status 0: the agent has the configuration below and is healthy. Export again after each change of the masters.
${agentScript(cluster, target)}`;
}

function noLeader(seen: string): HostFault {
  return { host: 'the masters', seen, remedy: '`succession status` shows the state of Mesos on each master' };
}

/** That of the leader of Mesos, if each master of its list that answers has it too. The lists of the `candidates` can name further masters. */
async function runningConfiguration(
  hosts: Hosts,
  access: MesosAccess,
  candidates: readonly Address[],
): Promise<Omit<AgentTarget, 'upgradeUrl'> | HostFault> {
  const read = (masters: readonly Address[]) =>
    mapConcurrent(masters, (master) => readMasterConfiguration(hosts, master, null));
  const listed = await read(candidates);
  const named = new Set(listed.flatMap((one) => (one.kind === 'known' ? one.masterList : [])));
  const all = [...listed, ...(await read([...named].filter((one) => !candidates.includes(one))))];
  const addresses = all.map(({ address }) => address);
  const options = { timeoutMs: 10_000, signal: hosts.signal, ask: access.way(addresses) };
  const found = await findMesosLeader(addresses, options);
  if ('reason' in found) return noLeader(found.reason);
  const leader = all.find(({ address }) => address === found.address);
  if (leader?.kind !== 'known' || leader.package === null || leader.masterList.length === 0) {
    const reason = leader?.kind === 'unknown' ? leader.reason : 'it has no package or no master_list';
    const remedy = 'check that it answers over SSH, and /opt/mesosphere there';
    return { host: found.address, seen: `its configuration is not known: ${reason}`, remedy };
  }
  for (const master of all)
    if (
      master.kind === 'known' &&
      leader.masterList.includes(master.address) &&
      master.package !== leader.package
    )
      return {
        host: master.address,
        seen: `runs ${master.package ?? 'no configuration'}, but the leader ${leader.address} runs ${leader.package}`,
        remedy: 'resume or roll back the run that changes the masters',
      };
  return { package: leader.package, masters: leader.masterList };
}

async function upgradeUrlOf(hosts: Hosts, name: string): Promise<string | HostFault> {
  const { bootstrap, dcos } = hosts.cluster;
  const [config, served] = await Promise.all([
    readBootstrapConfig(hosts),
    askBootstrap(hosts, earlierScript(bootstrap, name, dcos.version)),
  ]);
  const fault = (seen: string, remedy: string): HostFault => ({ host: bootstrap.address, seen, remedy });
  const unread = 'check bootstrap in the cluster file, and that the host answers over SSH';
  if (config.kind === 'unknown') return fault(config.reason, unread);
  if (served.kind === 'unknown') return fault(served.reason, unread);
  const [url, path] = [config.config.content['bootstrap_url'], served.values.get('path')];
  if (typeof url !== 'string')
    return fault('config.yaml has no bootstrap_url', 'restore genconf/config.yaml');
  if (path !== undefined) return `${url}/${path}`;
  return fault(
    `no served dcos_node_upgrade.sh installs ${name}`,
    `with the genconf/ of the masters, run: bash ${bootstrap.generator} --generate-node-upgrade-script ${dcos.version}`,
  );
}
