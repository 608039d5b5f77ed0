import type { Address } from '../../../../model/ensemble.js';
import {
  queryClusterStatus,
  queryConfiguration,
  type ExhibitorConfiguration,
} from '../../../../clients/exhibitor.js';
import type { HttpAnswer, ServiceOptions } from '../../../../clients/http.js';
import { mesosReplicas } from '../../../../clients/mesos.js';
import type { GateMoment } from '../../../../engine/contract/platform.js';
import type { HostReach } from '../../../../servers/host/run-script.js';
import type { DcosHosts } from '../../cluster-file.js';
import { clusterVersion } from '../../versions.js';
import type { MasterReadings } from './conditions.js';
import { exhibitorClient, exhibitorLogin } from './exhibitor-access.js';
import type { MesosMasters } from './mesos-leader.js';
import { connectorOver } from '../../../../servers/connections/cluster-connector.js';
import { clientPort } from '../../master-ports.js';
import { conditionOf } from '../../../../model/member-condition.js';

/** Exhibitor's status is slow: it asks its peers one after the other. */
const timeoutMs = 9000;

/** Reads what the gate needs of Exhibitor and Mesos, from all running members. Read-only; never rejects. */
export async function readMasterServices(
  hosts: DcosHosts & HostReach,
  mesos: MesosMasters,
  { expectation: { running }, services }: GateMoment,
): Promise<MasterReadings> {
  const { cluster, signal } = hosts;
  const version = clusterVersion(cluster);
  const options = { timeoutMs, signal };
  const login = await exhibitorLogin(cluster);
  const serving = running.filter(
    (address) => conditionOf({ report: services.get(address) }).kind === 'serves',
  );
  const through = [...new Set([...serving, ...running])];
  const [exhibitors, masters, replicas] = await Promise.all([
    byAddress(running, async (address) =>
      typeof login === 'string'
        ? { kind: 'unreadable' as const, reason: `exhibitor.passwordFile: ${login}` }
        : loadedList(address, { ...options, login, ask: exhibitorClient(hosts, address) }),
    ),
    byAddress(running, (address) => mesos.read(address, through, timeoutMs, signal)),
    version.ensembleSize
      ? null
      : mesosReplicas(serving, clientPort, { ...options, connector: connectorOver(hosts.transport) }),
  ]);
  return { exhibitors, masters, replicas };
}

/** Without its password, Exhibitor still reports the hosts of its server list, in the order of their ids. */
async function loadedList(
  address: Address,
  options: ServiceOptions,
): Promise<HttpAnswer<Pick<ExhibitorConfiguration, 'ensemble' | 'serverId'>>> {
  const answer = await queryConfiguration(address, options);
  if (answer.kind !== 'forbidden') return answer;
  const status = await queryClusterStatus(address, options);
  if (status.kind !== 'answered') return status;
  const ensemble = status.value.map(({ hostname }, place) => ({ id: place + 1, address: hostname }));
  const own = ensemble.find((member) => member.address === address);
  return { kind: 'answered', value: { ensemble, serverId: own?.id ?? null } };
}

async function byAddress<T>(
  addresses: readonly Address[],
  ask: (address: Address) => Promise<T>,
): Promise<ReadonlyMap<Address, T>> {
  return new Map(await Promise.all(addresses.map(async (address) => [address, await ask(address)] as const)));
}
