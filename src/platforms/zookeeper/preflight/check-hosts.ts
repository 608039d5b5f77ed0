import { type Address, idOf } from '../../../model/ensemble.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import { asProblem } from '../../../engine/contract/host-problem.js';
import { otherUse } from '../../../engine/observe/other-ensemble.js';
import type { ServiceObservation } from '../../../model/server-report.js';
import type { KnownObserver } from '../../../engine/contract/observer.js';
import type { PlannedSteps } from '../../../engine/contract/platform.js';
import { openPorts } from '../../hosts/open-ports.js';
import type { Cluster, ClusterHosts } from '../cluster-file.js';
import { credentialsFor } from '../credentials.js';
import { dialAddress, haveSamePlaces, hostView, portsAt } from '../host/host-view.js';
import { observeHost, type SeenHost } from '../host/observe-host.js';
import { missingFiles } from '../security/member-files.js';
import { newMemberFiles } from '../server-list/new-member-files.js';
import { growthFaults } from '../standalone/growth-faults.js';
import { upgradeFaults } from '../upgrade/upgrade-faults.js';
import { networkFaults } from './check-network.js';
import { type FilesOfHosts, listFaults, contradictions, membersWith } from './file-faults.js';
import {
  accountOf,
  hostFaults,
  type HostReading,
  newMemberFaults,
  outgoingFaults,
  readResources,
  rebootHints,
} from './read-resources.js';
import { connectorOver } from '../../tunnels/cluster-connector.js';

/** The hosts of a plan. `observers`: those that get a new server list. */
interface PlanHosts {
  readonly members: readonly Address[];
  readonly fresh: readonly Address[];
  readonly changed: readonly Address[];
  readonly outgoing: readonly Address[];
  readonly observers: readonly Address[];
}

/** What the hosts lack for the steps of a plan. `observeHost` reports unreachable hosts. Read-only. */
export async function checkPlannedHosts(
  hosts: ClusterHosts,
  plan: PlannedSteps,
  observers: readonly KnownObserver[],
  observeService: (address: Address) => Promise<ServiceObservation>,
): Promise<readonly HostFault[]> {
  const { cluster } = hosts;
  const planned = hostsOf(cluster, plan, observers);
  const addresses = [...new Set([...planned.members, ...planned.changed, ...planned.observers])];
  const answers = await Promise.all(addresses.map((address) => observeHost(hosts, address)));
  const unreadable = answers
    .filter((answer) => answer.kind === 'unknown')
    .filter((answer) => answer.isReached);
  const seen = answers.filter((answer) => answer.kind === 'observed');
  const files = new Map(seen.map((host) => [host.address, host.files]));
  const running = seen.filter((host) => host.running).map((host) => host.address);
  const [readiness, network, upgrade, growth, inUse] = await Promise.all([
    readinessFaults(hosts, planned, seen, (address) => newSettings(cluster, plan, files, address)),
    networkFaults(hosts, plan.stages, running),
    upgradeFaults(hosts, plan, seen),
    growthFaults(hosts, plan, seen),
    inOtherEnsembles(plan, seen, observeService),
  ]);
  const faults: readonly HostFault[] = [
    ...unreadable.map(({ address: host, reason }) => ({
      host,
      seen: reason,
      remedy: `let the account of ssh.user read it, set ssh.sudo, or correct the path in the cluster file; if the machine is lost, plan with --gone ${host}`,
    })),
    ...membersWith(cluster, files, planned.members).flatMap((member) =>
      contradictions(cluster, plan, member),
    ),
    ...listFaults(cluster, plan, files, planned.observers),
    ...(await credentialsFaults(cluster, plan)),
    ...commandFaults(cluster, planned),
    ...readiness,
    ...upgrade.map((one): HostFault => (asProblem(one).kind === 'hint' ? { ...one, isHint: true } : one)),
    ...growth,
  ];
  // A member that runs until it is rebuilt is a part of the ensemble.
  const isNew = (host: Address): boolean =>
    planned.fresh.includes(host) && !(planned.members.includes(host) && running.includes(host));
  // Remedies for such a host would harm the other ensemble. The checks before the first step refuse it.
  if (inUse.length > 0) return [...inUse, ...faults.filter((fault) => !isNew(fault.host))];
  return [
    ...faults.map((fault) => (isNew(fault.host) ? ofNewMember(fault) : fault)),
    ...network.map(ofNewMember),
  ];
}

/** A hint for each new member that belongs to another ensemble. */
async function inOtherEnsembles(
  { from, stages }: PlannedSteps,
  seen: readonly SeenHost[],
  observeService: (address: Address) => Promise<ServiceObservation>,
): Promise<readonly HostFault[]> {
  const added = seen.filter(
    ({ address }) => idOf(from, address) === undefined && stages.some(({ fresh }) => fresh.includes(address)),
  );
  const hints = await Promise.all(
    added.map(async (host): Promise<readonly HostFault[]> => {
      const use = otherUse(from, host, await observeService(host.address));
      return use === null ? [] : [{ host: host.address, ...use, isHint: true }];
    }),
  );
  return hints.flat();
}

function ofNewMember(fault: HostFault): HostFault {
  return { ...fault, isOfNewMember: true };
}

function hostsOf(
  cluster: Cluster,
  { from, gone, stages }: PlannedSteps,
  observers: readonly KnownObserver[],
): PlanHosts {
  // An observer that is down never stops a run. A reconfiguration writes no file of an observer.
  const updated = stages.some((stage) => stage.method === 'restart')
    ? observers.filter(({ address, served }) => served && hostView(cluster, address) !== undefined)
    : [];
  return {
    members: from.map((member) => member.address).filter((address) => !gone.includes(address)),
    fresh: stages.flatMap((stage) => stage.fresh),
    changed: stages.flatMap((stage) => stage.steps.map((step) => step.host)),
    outgoing: stages.flatMap(({ from: before, ensemble }) =>
      before.map(({ address }) => address).filter((address) => idOf(ensemble, address) === undefined),
    ),
    observers: updated.map((observer) => observer.address),
  };
}

/** The `zoo.cfg` that a new member will get; empty when there is none. */
function newSettings(cluster: Cluster, plan: PlannedSteps, files: FilesOfHosts, address: Address): string {
  const ensemble = plan.stages.find((stage) => stage.fresh.includes(address))?.ensemble ?? [];
  const host = hostView(cluster, address);
  const members = membersWith(cluster, files, [address, ...plan.from.map((member) => member.address)]);
  const made = host && newMemberFiles(cluster, host, ensemble, members);
  return made?.kind === 'files' ? made.files.zooCfg.text : '';
}

async function credentialsFaults(cluster: Cluster, { stages }: PlannedSteps): Promise<readonly HostFault[]> {
  if (!stages.some((stage) => stage.method === 'reconfigure')) return [];
  const credentials = await credentialsFor(cluster);
  if (credentials.kind !== 'unreadable') return [];
  const remedy = 'correct zookeeper.credentialsFile in the cluster file';
  return [{ host: 'this machine', seen: credentials.reason, remedy }];
}

/** Servers without known service commands can only be observed. */
function commandFaults(cluster: Cluster, { changed, observers }: PlanHosts): readonly HostFault[] {
  return [...new Set([...changed, ...observers])].flatMap((host) => {
    const unknown = hostView(cluster, host)?.commands.unknown;
    return unknown === undefined ? [] : [{ host, seen: unknown.reason, remedy: unknown.remedy }];
  });
}

async function readinessFaults(
  hosts: ClusterHosts,
  { members, fresh, changed, outgoing, observers }: PlanHosts,
  seen: readonly SeenHost[],
  zooCfgOf: (address: Address) => string,
): Promise<readonly HostFault[]> {
  const { cluster } = hosts;
  const faults: HostFault[] = [];
  const read = async (
    addresses: readonly Address[],
    accountFor: (address: Address) => string,
  ): Promise<readonly HostReading[]> => {
    const answers = await Promise.all(
      seen.flatMap(({ address }) => {
        const host = addresses.includes(address) ? hostView(cluster, address) : undefined;
        return host === undefined ? [] : [readResources(hosts, host, accountFor(address))];
      }),
    );
    return answers.flatMap((answer) => {
      if (answer.kind === 'known') return [answer];
      // The host has answered `observeHost`, so this is not a fault of the connection.
      faults.push({ host: answer.address, seen: answer.reason, remedy: `check ${answer.address}` });
      return [];
    });
  };
  const current = await read([...members, ...observers], () => '');
  const running = current.filter(({ address }) => members.includes(address));
  /** The members that a new one is like. */
  const modelsOf = (address: Address): readonly HostReading[] => {
    const others = running.filter((member) => member.address !== address);
    const alike = others.filter((member) => haveSamePlaces(cluster, address, member.address));
    return alike.length > 0 ? alike : others;
  };
  const added = await read(fresh, (address) => accountOf(modelsOf(address)));
  for (const reading of added) {
    const { address } = reading;
    const { clientPort, quorumPort, electionPort } = portsAt(cluster, address);
    // A running server uses its own ports.
    const isRunning = seen.some((host) => host.address === address && host.running);
    const ports = isRunning ? [] : [clientPort, quorumPort, electionPort];
    const used = await openPorts(
      connectorOver(hosts.transport),
      dialAddress(cluster, address),
      ports,
      hosts.signal,
    );
    const models = modelsOf(address);
    faults.push(...newMemberFaults(reading, models, used));
    const host = hostView(cluster, address);
    if (host?.commands.isByHand === true) faults.push(...rebootHints(reading, running));
    const model = {
      members: models.flatMap((one) => hostView(cluster, one.address) ?? []),
      account: accountOf(models),
    };
    if (host !== undefined) faults.push(...(await missingFiles(hosts, host, zooCfgOf(address), model)));
  }
  const written = [...current.filter(({ address }) => !fresh.includes(address)), ...added].filter(
    ({ address }) => changed.includes(address) || observers.includes(address),
  );
  const leaving = running.filter(({ address }) => outgoing.includes(address));
  return [...faults, ...written.flatMap(hostFaults), ...leaving.flatMap(outgoingFaults)];
}
