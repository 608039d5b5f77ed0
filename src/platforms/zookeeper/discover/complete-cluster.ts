// Completes a cluster file with what its live members tell.

import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { ReachabilityMonitor } from '../../../clients/reachability-monitor.js';
import { sendFourLetterWord } from '../../../clients/zookeeper/four-letter.js';
import { serverVersionIn } from '../../../clients/zookeeper/four-letter-answers.js';
import type { Ports } from '../../../cluster-file/server-keys.js';
import { isLoopback } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import type { Checked, Fault } from '../../../model/fault.js';
import { capital } from '../../../model/wording.js';
import type { HostReach } from '../../../servers/host/run-script.js';
import type { SettingValue } from '../../../servers/site.js';
import type { FindEarlierFiles } from '../../contract/live-cluster.js';
import { skippingTransport } from '../../contract/skip-unreachable.js';
import { transportFor } from '../../../servers/connections/transport-for.js';
import {
  type Cluster,
  type GivenCluster,
  parseClusterFile,
  renderClusterFile,
} from '../cluster-file/cluster-file.js';
import type { ClusterHost } from '../cluster-file/host-keys.js';
import { type Aliases, findAliases } from './aliases.js';
import { withEarlierFacts } from './earlier-facts.js';
import { secureClient } from '../../../servers/access/client-access.js';
import {
  aloneOrNone,
  type FoundMember,
  type FoundServer,
  type MemberReading,
  memberOn,
  membersIn,
  plainPort,
  preferRunning,
  serversOf,
} from './found-member.js';
import { readServers } from './read-servers.js';
import { rewriteFault } from './settings-writer.js';
import { refusingCommands, commandsFor, detectService } from '../managers/registry.js';
import { connectorOver } from '../../../servers/connections/cluster-connector.js';

/** The members, and all servers that they list. */
export interface FoundEnsemble {
  /** Whether `members` run. Otherwise all known members are stopped, and only their files are known. */
  readonly isRunning: boolean;
  /** In the order of the server list. */
  readonly members: ReadonlyMap<Address, FoundMember>;
  readonly servers: readonly FoundServer[];
  readonly aliases: Aliases;
  /** Hosts without a usable answer. */
  readonly silent: readonly Extract<MemberReading, { readonly kind: 'none' }>[];
}

/** Asks the members that the file names. Faults have the name of the file. */
export async function completeCluster(
  given: GivenCluster,
  fileName: string,
  signal: AbortSignal,
  monitor?: ReachabilityMonitor,
  earlier?: FindEarlierFiles,
): Promise<Checked<Cluster>> {
  const patient = transportFor({ transport: given.transport ?? 'ssh', ssh: given.ssh });
  const portOf = (address: Address): number =>
    given.hosts.find((host) => host.address === address)?.clientPort ?? given.zookeeper.clientPort ?? 2181;
  const transport = monitor === undefined ? patient : skippingTransport(patient, monitor, portOf);
  try {
    const found = await findEnsemble({ transport, signal }, given);
    const cluster = completedWith(given, fileName, found);
    if (found.isRunning || earlier === undefined || (cluster.ok && given.commands !== undefined))
      return cluster;
    const addresses = [...new Set([...given.ensemble, ...found.servers].map(({ address }) => address))];
    const unreachable = found.silent.flatMap(({ asked, isUnreachable }) => (isUnreachable ? [asked] : []));
    const stopped = {
      addresses,
      unreachable,
      members: found.members,
      cluster: cluster.ok ? cluster.value : null,
    };
    return (
      (await withEarlierFacts({ transport, signal }, given, stopped, await earlier(addresses))) ?? cluster
    );
  } finally {
    await transport.close();
  }
}

/** The complete cluster, or what is missing. */
export function completedWith(given: GivenCluster, fileName: string, found: FoundEnsemble): Checked<Cluster> {
  const members = [...found.members.values()];
  const [model] = members;
  if (model === undefined) return { ok: false, faults: silenceFaults(found, fileName) };
  // A stopped server that was started by hand does not show its jars, but the unit of another member can.
  const version = members.find(({ server }) => server.version !== '')?.server.version ?? '';
  if (given.zookeeper.version === undefined && version === '')
    return { ok: false, faults: [versionFault(model, fileName)] };
  return resolvedCluster(given, found, { ...model, server: { ...model.server, version } });
}

function silenceFaults({ silent }: FoundEnsemble, place: string): readonly Fault[] {
  return silent.map(({ asked, reason, remedy }) => ({
    rule: 'member-silent',
    place,
    message: `${asked} tells nothing about the ensemble: ${reason}.`,
    remedy: `${capital(remedy)}.`,
  }));
}

function versionFault({ asked }: FoundMember, place: string): Fault {
  return {
    rule: 'version-unknown',
    place,
    message: `the version of the server on ${asked} is unknown: its jar does not name it, and srvr has no answer.`,
    remedy: 'Write the key zookeeper.version, such as `zookeeper: { version: "3.8.4" }`.',
  };
}

/** Asks the named hosts first, then all servers that they list. Never throws. */
export async function findEnsemble(hosts: HostReach, given: GivenCluster): Promise<FoundEnsemble> {
  const { ensemble, hosts: listed, paths } = given;
  const named = [...new Set([...ensemble, ...listed].map(({ address }) => address))];
  const configuration = paths.configuration?.includes('{') === true ? undefined : paths.configuration;
  const readMembers = (addresses: readonly Address[]): Promise<readonly MemberReading[]> =>
    Promise.all(
      addresses.map(async (address) => {
        const found = memberOn(await readServers(hosts, address, configuration), configuration);
        const reading = aloneOrNone(
          found,
          ensemble.map((member) => member.address),
        );
        return reading.kind === 'member' ? withVersion(given, reading, hosts) : reading;
      }),
    );
  const first = await readMembers(named);
  const known = serversOf(membersIn(preferRunning(first)), named);
  const further = known.map(({ address }) => address).filter((address) => !named.includes(address));
  const readings = preferRunning([...first, ...(await readMembers(further))]);
  const members = membersIn(readings);
  const servers = serversOf(members, named);
  return {
    isRunning: members.some(({ server }) => server.pid !== 0),
    members: new Map(
      servers.flatMap(({ id, address }) => {
        const member =
          members.find(({ asked }) => asked === address) ?? members.find((found) => found.id === id);
        return member === undefined ? [] : [[address, member] as const];
      }),
    ),
    servers,
    aliases: await findAliases(hosts, members, servers),
    silent: readings.filter((reading) => reading.kind === 'none'),
  };
}

/** Asks the server for its version if its files don't tell it. */
async function withVersion(
  given: GivenCluster,
  reading: Extract<MemberReading, { readonly kind: 'member' }>,
  { transport, signal }: HostReach,
): Promise<MemberReading> {
  const { member } = reading;
  const { asked, server, id } = member;
  if (server.version !== '' || server.pid === 0 || given.zookeeper.version !== undefined) return reading;
  const access = async () => ({
    connector: connectorOver(transport),
    tls: await secureClient(given.security ?? {}),
    digest: null,
    sasl: null,
  });
  const { clientPort } = foundPorts(given, member, id);
  const answer = await sendFourLetterWord(asked, clientPort, 'srvr', { timeoutMs: 5000, signal, access });
  const version = answer.kind === 'answered' ? serverVersionIn(answer.text) : null;
  return version === null ? reading : { ...reading, member: { ...member, server: { ...server, version } } };
}

/** The complete cluster. What the file says has priority. A host whose server is down is like `model`. */
export function resolvedCluster(
  given: GivenCluster,
  { members, servers, aliases }: FoundEnsemble,
  model: FoundMember,
): Checked<Cluster> {
  const voters = servers.flatMap(({ id, address, role }) =>
    role === 'participant' ? [{ id, address }] : [],
  );
  const listed = given.ensemble.flatMap(({ id, address }) => (id === undefined ? [] : [{ id, address }]));
  const usual = hostOf(given, model);
  const addresses = new Set([...servers, ...given.hosts, ...listed].map(({ address }) => address));
  const usualPorts = foundPorts(given, model, model.id);
  const hosts = [...addresses].map((address): ClusterHost => {
    const known = members.get(address);
    const member = known ?? model;
    // Only this machine reaches a container there.
    const place = given.transport === 'local' && known?.server.ownNetwork;
    const own = given.hosts.find((host) => host.address === address);
    const id = servers.find((server) => server.address === address)?.id ?? null;
    const values = hostOf(given, member);
    const { paths, commands, directory } =
      known === undefined && id !== null && isBesideModel(given, address, model)
        ? withoutServer(values)
        : values;
    const ports = id === null ? usualPorts : foundPorts(given, member, id);
    const portOf = (key: keyof Ports): number | undefined =>
      own?.[key] ?? (ports[key] === usualPorts[key] ? undefined : ports[key]);
    return {
      address,
      standIn: own?.standIn ?? (place || undefined),
      directory: own?.directory ?? directory,
      paths: own?.paths ?? (isDeepStrictEqual(paths, usual.paths) ? undefined : paths),
      commands: own?.commands ?? (isDeepStrictEqual(commands, usual.commands) ? undefined : commands),
      otherAddresses: own?.otherAddresses,
      aliases: own?.aliases ?? (place ? [address] : aliases.get(address)),
      clientPort: portOf('clientPort'),
      quorumPort: portOf('quorumPort'),
      electionPort: portOf('electionPort'),
    };
  });
  const cluster: Cluster = {
    ...given,
    idPolicy: given.idPolicy ?? 'explicit',
    zookeeper: { ...zookeeperOf(given, model), ...usualPorts },
    ensemble: listed.length === given.ensemble.length ? listed : voters,
    hosts,
    transport: given.transport ?? 'ssh',
    paths: usual.paths,
    commands: usual.commands,
  };
  // The paths of a server must obey the rules of the file too.
  return parseClusterFile(renderClusterFile(cluster), 'the cluster file with the values of its members');
}

type HostValues = Pick<Cluster, 'paths' | 'commands'> & Pick<ClusterHost, 'directory'>;

/** Whether a member that was not found shares this machine with the running model. The model's commands would reach the model's server. */
function isBesideModel(given: GivenCluster, address: Address, { server }: FoundMember): boolean {
  return server.pid !== 0 && isLoopback(address) && given.commands === undefined;
}

function withoutServer(values: HostValues): HostValues {
  const unknown = {
    reason: 'its server was not found, and other members run on the same machine',
    remedy: 'start it by hand, or write `paths` and `commands` for this host into the cluster file',
  };
  return { ...values, commands: refusingCommands(unknown, { running: 'exit 1', enabled: 'exit 1' }) };
}

/** The values of a host with this server. */
function hostOf(
  { paths: given, commands, serverListCommand }: GivenCluster,
  { server, settings }: FoundMember,
): HostValues {
  const written = settings.get('dataLogDir');
  // A relative folder begins in the working folder of the server.
  const log = written === undefined || written.startsWith('/') ? written : join('/', server.folder, written);
  const service = detectService(server);
  // An operator who writes both the commands and the path of `zoo.cfg` describes files on the host.
  const isGiven = service.kind === 'unknown' && commands !== undefined && given.configuration !== undefined;
  const container = isGiven ? undefined : (service.container ?? undefined);
  // `init --zoo-cfg` can name the file on the host.
  const configuration = (container === undefined ? given.configuration : undefined) ?? server.configuration;
  const found = commandsFor(service, configuration);
  const unknown = found.unknown ?? (serverListCommand === undefined ? rewriteFault(server) : undefined);
  const isRelative = settings.get('dynamicConfigFile')?.startsWith('/') === false;
  return {
    directory: server.data,
    paths: {
      configuration,
      dataDirectory: given.dataDirectory ?? '{directory}',
      dataLogDirectory: given.dataLogDirectory ?? log,
      workingDirectory:
        given.workingDirectory ?? (isRelative && server.folder !== '' ? server.folder : undefined),
      container: container && {
        program: container.program,
        name: container.name,
        mounts: container.mounts,
      },
    },
    commands: commands ?? { ...found, unknown },
  };
}

/** The ports of the server with this id. `member`: that server, or one that lists it. */
export function foundPorts(
  given: Pick<GivenCluster, 'security'> & {
    readonly zookeeper: Partial<Record<keyof Ports, number | undefined>>;
  },
  { asked, settings, servers }: FoundMember,
  id: number | null,
): Ports {
  const own = servers.find((server) => server.id === id) ?? servers[0];
  const [address] = own?.addresses ?? [];
  const [plain, secure] = [plainPort(asked, settings, own?.client ?? null), settings.get('secureClientPort')];
  const client = given.security?.authorityFile === undefined ? (plain ?? secure) : (secure ?? plain);
  const { clientPort, quorumPort, electionPort } = given.zookeeper;
  return {
    clientPort: clientPort ?? Number(client ?? 2181),
    quorumPort: quorumPort ?? address?.quorumPort ?? 2888,
    electionPort: electionPort ?? address?.electionPort ?? 3888,
  };
}

function zookeeperOf(
  given: GivenCluster,
  { server, settings }: FoundMember,
): Omit<Cluster['zookeeper'], keyof Ports> {
  const times = ['tickTime', 'initLimit'].flatMap((key): (readonly [string, SettingValue])[] => {
    const value = settings.get(key);
    return value !== undefined && /^[1-9]\d{0,8}$/.test(value) ? [[key, Number(value)]] : [];
  });
  return {
    ...given.zookeeper,
    version: given.zookeeper.version ?? server.version,
    settings: { ...Object.fromEntries(times), ...given.zookeeper.settings },
  };
}
