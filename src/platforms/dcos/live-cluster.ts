import { type ClientReach, plainAccess } from '../../clients/zookeeper/access.js';
import { observeService } from '../../clients/zookeeper/observe-service.js';
import { roundTrip } from '../../clients/write-probe/round-trip.js';
import type { Platform } from '../../engine/contract/platform.js';
import { readMasterServices } from './observe/services/read-services.js';
import { judgeMasters, openGates } from './observe/services/conditions.js';
import { observeMaster } from './observe/observe-master.js';
import { performOnMaster } from './actions/perform.js';
import { masterRebootFaults } from './actions/reboot.js';
import { mesosAccess } from './observe/services/mesos-access.js';
import { mesosMasters } from './observe/services/mesos-leader.js';
import { allowedShortcuts } from './actions/shortcuts/allowed.js';
import { withShortcuts } from './actions/shortcuts/with-shortcuts.js';
import { supervisedSettings } from '../../engine/contract/settings.js';
import { sameEnsemble, sortedEnsemble } from '../../model/ensemble.js';
import { editDocument } from '../../cluster-file/cluster-document.js';
import { serverPlace } from '../../cluster-file/cluster-identity.js';
import type { LiveCluster, ParseFile } from '../contract/live-cluster.js';
import { transportFor } from '../../servers/connections/transport-for.js';
import { openAgents } from './tasks/agents/later-round.js';
import { auditCluster } from './tasks/audit/audit-cluster.js';
import { dcosChecklist } from './by-hand/checklist.js';
import { type DcosCluster, type DcosHosts, parseDcosClusterFile, withMasters } from './cluster-file.js';
import { inferredFacts } from './inferred-facts.js';
import { dcosTasks } from './tasks/platform-tasks.js';
import { withNewConfiguration } from './tasks/restart/read-change.js';
import { serviceFindings } from './observe/services/service-findings.js';
import { serviceStatus } from './observe/services/service-status.js';
import { clusterVersion } from './versions.js';
import { connectorOver } from '../../servers/connections/cluster-connector.js';
import type { Transport } from '../../remote/transport.js';
import { operatorFileProblems } from './tasks/operator-files/check-files.js';
import { findUsedHosts } from './examine/used-hosts.js';
import { checkMasters } from './examine/check-masters.js';

/** `tickTime` in DC/OS (`packages/exhibitor/extra/start_exhibitor.py` in dcos/dcos). */
const tickMs = 2000;

const clientPort = 2181;

/** Parses the file of a DC/OS cluster. */
export const parseDcosFile: ParseFile = (text, fileName) => {
  const parsed = parseDcosClusterFile(text, fileName);
  if (!parsed.ok) return parsed;
  const cluster = liveDcos(parsed.value, text);
  return {
    ok: true,
    value: {
      members: parsed.value.masters,
      placeOf: cluster.placeOf,
      hasMembers: (ensemble) => sameEnsemble(cluster.ensemble, ensemble),
      updateMembers: (path, ensemble) => editDocument(path, (old) => withMasters(old, ensemble, path)),
      open: async () => ({ ok: true, value: cluster }),
    },
  };
};

/** How clients reach the ZooKeeper of the masters. */
function reachOver(transport: Transport): ClientReach {
  return {
    clientPort: () => clientPort,
    dial: (address) => address,
    access: plainAccess(connectorOver(transport)),
  };
}

function liveDcos(cluster: DcosCluster, completeFile: string): LiveCluster {
  const version = clusterVersion(cluster);
  const openTransport = (): Transport => transportFor({ transport: 'ssh', ssh: cluster.ssh });
  const live: LiveCluster = {
    name: cluster.name,
    platform: 'dcos',
    platformVersion: cluster.dcos.version,
    idPolicy: 'sorted',
    ensemble: sortedEnsemble(cluster.masters),
    placeOf: (address) => serverPlace({ transport: 'ssh', ssh: cluster.ssh }, address, clientPort),
    zookeeperVersion: version.zookeeper,
    hosts: { listed: cluster.masters, others: 'allowed' },
    dependent: {
      stageFindings: (stages, basis) => [
        ...serviceFindings(stages, basis),
        ...inferredFacts(
          cluster,
          stages.every(({ kind }) => kind === 'restart'),
        ),
      ],
      shortcuts: allowedShortcuts(cluster.dcos),
    },
    checklist: (plan) => dcosChecklist(cluster, plan),
    membersKey: 'masters',
    notify: cluster.notify ?? null,
    reach: reachOver(openTransport()),
    transport: openTransport,
    platformOver: (transport) => dcosPlatform({ cluster, transport }),
    runTasks: (transport, plan) => dcosTasks({ cluster, transport }, plan),
    withNewConfiguration: (transport, plan, signal) =>
      withNewConfiguration({ cluster, transport, signal }, plan),
    serviceStatus: (transport, signal, signalFor, masters = cluster.masters) =>
      serviceStatus({ cluster: { ...cluster, masters }, transport, signal }, signalFor),
    openAgents: (transport, earlier, signal) => openAgents({ cluster, transport, signal }, earlier),
    clientsOf: null,
    audit: (transport, members, signal) =>
      auditCluster({ cluster, transport, signal }, members.length > 0 ? members : cluster.masters),
    settingsFor: (plan) => ({
      ...supervisedSettings(tickMs, plan.expected.unavailableMs),
      settleMs: cluster.settleMs,
    }),
    withHosts: () => Promise.resolve(live),
    completeFile,
  };
  return live;
}

function dcosPlatform(hosts: DcosHosts): Platform {
  const { cluster, transport } = hosts;
  const version = clusterVersion(cluster);
  const mesos = mesosMasters(version, mesosAccess(hosts));
  const reach = reachOver(transport);
  const observe: Platform['observeService'] = (address, signal) =>
    observeService(address, reach.clientPort(address), { signal, access: reach.access });
  return {
    observeService: observe,
    checkMembers: (request, signal) =>
      checkMasters(
        { transport, signal, reach, observeService: (address) => observe(address, signal) },
        request,
      ),
    observeHost: (address, signal) => observeMaster({ transport, signal }, address),
    findUsedHosts: (added, ours, signal) => findUsedHosts({ ...hosts, signal }, added, ours),
    checkHosts: async (plan, signal) => [
      ...(await operatorFileProblems({ ...hosts, signal, plan })),
      ...(await masterRebootFaults({ transport, signal }, plan)),
    ],
    perform: (action, context) =>
      withShortcuts({ ...hosts, reach, mesos }, action, context, () =>
        performOnMaster(hosts, action, context),
      ),
    observeDependent: (address, members, signal) =>
      mesos.state(address, [...new Set([address, ...members])], signal),
    furtherConditions: async (moment, signal) =>
      judgeMasters(version, moment, await readMasterServices({ ...hosts, signal }, mesos, moment)),
    isComplete: (moment) => openGates(version, moment).length === moment.expectation.running.length,
    roundTrip: (addresses, signal) => roundTrip(addresses, reach, signal),
  };
}
