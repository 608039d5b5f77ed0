import type { Address } from '../../../../model/ensemble.js';
import { queryClusterStatus, queryOwnState } from '../../../../clients/exhibitor.js';
import type { RequestJson, ServiceOptions } from '../../../../clients/http.js';
import { queryMesosAgent } from '../../../../clients/mesos-agent.js';
import { queryMesosMaster } from '../../../../clients/mesos.js';
import type { ServiceStatus } from '../../../../engine/contract/service-status.js';
import type { HostReach } from '../../../../servers/host/run-script.js';
import { agentsOfLeader, hasAgents, select } from '../../tasks/agents/inventory.js';
import type { DcosHosts } from '../../cluster-file.js';
import { mapConcurrent } from '../../../../remote/map-concurrent.js';
import { clusterVersion } from '../../versions.js';
import { exhibitorClient, exhibitorLogin } from './exhibitor-access.js';
import { type MesosAccess, mesosAccess } from './mesos-access.js';
import { mesosCell, mesosStatus } from './mesos-status.js';
import { withLastWrite } from './mesos-writes.js';

/** `succession status` waits no longer for a silent host. */
const timeoutMs = 4000;
const agentsAtOnce = 64;

/** Reads the state of Exhibitor and Mesos on each master, and of the agents. Read-only; never rejects. */
export async function serviceStatus(
  hosts: DcosHosts & HostReach,
  signalFor: (master: Address) => AbortSignal = () => hosts.signal,
): Promise<ServiceStatus> {
  const { cluster, signal } = hosts;
  const { masters } = cluster;
  const access = mesosAccess(hosts);
  const options = { timeoutMs, signal, ask: access.clientThrough(masters) };
  const known = await exhibitorLogin(cluster);
  // Without the password, Exhibitor still reports the states of its servers.
  const login = typeof known === 'string' ? undefined : known;
  const [trouble, services, { agents, registered }] = await Promise.all([
    // First, so that the shared login does not end with one master.
    access.loginFailure(masters, signal),
    Promise.all(
      masters.map(async (address) => {
        const [exhibitor, mesos] = await Promise.all([
          serverState(address, {
            timeoutMs,
            signal: signalFor(address),
            login,
            ask: exhibitorClient(hosts, address),
          }),
          queryMesosMaster(address, clusterVersion(cluster), { ...options, signal: signalFor(address) }),
        ]);
        return {
          address,
          exhibitor,
          mesos: await withLastWrite({ ...hosts, signal: signalFor(address) }, address, mesos),
        };
      }),
    ),
    registrations(hosts, access, signalFor),
  ]);
  const dependent = mesosStatus(new Map(services.map(({ address, mesos }) => [address, mesos])));
  // An agent can still believe in a leader that has ended.
  const hasNoLeader = dependent.works === 'no' && dependent.leader === null;
  const unregistered = agents.filter((_, index) => hasNoLeader || registered[index] !== true);
  const [listed, count] = [agents.length, agents.length - unregistered.length];
  return {
    members: services.map(({ address, exhibitor, mesos }) => ({
      address,
      states: { exhibitor, mesos: mesos.kind === 'answered' ? mesosCell(mesos.value) : null },
    })),
    dependent,
    registrations: listed === 0 ? [] : [{ hosts: 'agents', listed, registered: count, unregistered }],
    refusals: trouble === null ? [] : [{ service: 'Mesos', reason: trouble.reason }],
  };
}

/**
 * The agents of the cluster file and of Mesos, and whether each is registered. Only agents of the file are
 * asked themselves.
 */
async function registrations(
  { cluster, signal }: DcosHosts & HostReach,
  access: MesosAccess,
  signalFor: (master: Address) => AbortSignal,
) {
  const { masters } = cluster;
  const options = { timeoutMs, signal, ask: access.clientThrough(masters) };
  const ask: RequestJson = (url, schema, request) =>
    options.ask(url, schema, { ...request, signal: signalFor(new URL(url).hostname) });
  const sources = { access: { ...access, clientThrough: () => ask }, masters, signal };
  const ofLeader = hasAgents(cluster) ? await agentsOfLeader(sources, timeoutMs) : [];
  const inMesos = (typeof ofLeader === 'string' ? [] : ofLeader).flatMap(({ address, ...rest }) =>
    address === null ? [] : [{ address, ...rest }],
  );
  const inFile = new Set([...cluster.agents.private, ...cluster.agents.public]);
  const all = new Map(
    [...[...inFile].map((address) => ({ address, attributes: {} })), ...inMesos].map((agent) => [
      agent.address,
      agent,
    ]),
  );
  const agents = select([...all.values()], cluster).map(({ address }) => address);
  const active = new Set(inMesos.filter(({ isActive }) => isActive).map(({ address }) => address));
  const isRegistered = async (agent: Address): Promise<boolean> => {
    if (!inFile.has(agent)) return active.has(agent);
    const answer = await queryMesosAgent(agent, options);
    return answer.kind === 'answered' && answer.value.registered;
  };
  return { agents, registered: await mapConcurrent(agents, isRegistered, agentsAtOnce) };
}

/**
 * The state of a server as Exhibitor names it, at most 30 s old: `latent`, `down`, `not serving`, `serving`.
 */
async function serverState(address: Address, options: ServiceOptions): Promise<string | null> {
  const own = await queryOwnState(address, options);
  if (own.kind === 'answered') return own.value.description;
  if (own.kind !== 'forbidden') return null;
  const all = await queryClusterStatus(address, options);
  if (all.kind !== 'answered') return null;
  return all.value.find(({ hostname }) => hostname === address)?.description ?? null;
}
