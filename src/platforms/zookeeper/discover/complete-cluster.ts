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
import type { HostClient } from '../../../servers/host/run-script.js';
import { type SettingValue, notFoundPath } from '../../../servers/host/cluster-spec.js';
import type { FindEarlierFiles } from '../../contract/live-cluster.js';
import { skippingTransport } from '../../contract/skip-unreachable.js';
import { transportFor } from '../../../servers/host/connections/transport-for.js';
import {
  type Cluster,
  type GivenCluster,
  parseClusterFile,
  renderClusterFile,
} from '../cluster-file/cluster-file.js';
import type { ClusterHost } from '../cluster-file/host-keys.js';
import { type Aliases, findAliases } from './aliases.js';
import { withEarlierFacts } from './earlier-facts.js';
import { secureClient } from '../../../servers/host/access/client-access.js';
import {
  type FoundMember,
  type MemberReading,
  memberOn,
  membersIn,
  foundPorts,
} from '../../../servers/member/discover/found-member.js';
import { readServers } from '../../../servers/member/discover/read-servers.js';
import { aloneOrNone, type FoundServer, preferRunning, serversOf, witnesses } from './listed-servers.js';
import { besideOthers, findStoppedServer, type StoppedServer } from './stopped-server.js';
import { rewriteFault } from './settings-writer.js';
import { refusingCommands, commandsFor, detectService, serviceManagers } from '../managers/registry.js';
import { connectorOver } from '../../../servers/host/connections/cluster-connector.js';

/** The members, and all servers that they list. */
export interface FoundEnsemble {
  /** Whether `members` run. Otherwise all known members are stopped, and only their files are known. */
  readonly isRunning: boolean;
  /** In the order of the server list, then the unlisted ones. */
  readonly members: ReadonlyMap<Address, FoundMember>;
  readonly servers: readonly FoundServer[];
  readonly aliases: Aliases;
  /** What the hosts of the other servers have, if they answer. */
  readonly stopped: ReadonlyMap<Address, StoppedServer>;
  /** Members of the cluster file that `servers` lacks under any name. */
  readonly unlisted: readonly Address[];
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
export async function findEnsemble(hosts: HostClient, given: GivenCluster): Promise<FoundEnsemble> {
  const { ensemble, hosts: listed, paths } = given;
  const named = [...new Set([...ensemble, ...listed].map(({ address }) => address))];
  const configuration = paths.configuration?.includes('{') === true ? undefined : paths.configuration;
  const filed = ensemble.map(({ address }) => address);
  const onHosts = new Map<Address, FoundMember>();
  const readMembers = (addresses: readonly Address[]): Promise<readonly MemberReading[]> =>
    Promise.all(
      addresses.map(async (address) => {
        const found = memberOn(
          await readServers(hosts, address, serviceManagers, configuration),
          configuration,
          given.ssh,
        );
        if (found.kind === 'member') onHosts.set(address, found.member);
        const reading = aloneOrNone(found, filed);
        return reading.kind === 'member' ? withVersion(given, reading, hosts) : reading;
      }),
    );
  const first = await readMembers(named);
  const known = serversOf(witnesses(first, filed), named);
  const further = known.map(({ address }) => address).filter((address) => !named.includes(address));
  const all = [...first, ...(await readMembers(further))];
  const readings = preferRunning(all);
  const members = membersIn(readings);
  const servers = serversOf(witnesses(all, filed), named);
  const aliases = await findAliases(hosts, members, servers);
  const addresses = servers.map(({ address }) => address);
  const otherNames = filed.filter((address) => !addresses.includes(address));
  const ofServers = servers.flatMap(({ id, address }) => {
    const shares = sharesMachine(given, address);
    const isOfOther = (one: FoundMember): boolean =>
      shares && one.id !== id && members.some((other) => other !== one && isSameServer(one, other));
    const member =
      members.find((one) => one.asked === address && !isOfOther(one)) ??
      // The operator can know a host by another name than the members do.
      members.find(
        (one) => one.id === id && (shares || (otherNames.includes(one.asked) && !onHosts.has(address))),
      );
    return member === undefined ? [] : [[address, member] as const];
  });
  const unlisted = otherNames.filter((name) => {
    const own = onHosts.get(name);
    const ofListed = addresses.flatMap((address) => onHosts.get(address) ?? []);
    const isAlias =
      [...aliases.values(), ...listed.map((host) => host.aliases ?? [])].flat().includes(name) ||
      (own !== undefined &&
        [...ofListed, ...ofServers.map(([, one]) => one)].some((one) => isSameServer(one, own)));
    return !isAlias && !sharesMachine(given, name);
  });
  const ofUnlisted = members.flatMap((one) =>
    unlisted.includes(one.asked) ? [[one.asked, one] as const] : [],
  );
  const found: FoundEnsemble = {
    isRunning: members.some(({ server }) => server.pid !== 0),
    members: new Map([...ofServers, ...ofUnlisted]),
    servers,
    aliases,
    stopped: new Map(),
    unlisted,
    silent: readings.filter((reading) => reading.kind === 'none'),
  };
  return { ...found, stopped: await stoppedServers(hosts, given, found, onHosts) };
}

function isSameServer({ server: one }: FoundMember, { server: other }: FoundMember): boolean {
  return (['pid', 'myid', 'text', 'listChangedAt'] as const).every((key) => one[key] === other[key]);
}

function sharesMachine({ transport }: GivenCluster, address: Address): boolean {
  return transport === 'local' || isLoopback(address);
}

/** Looks for each listed server that has not described itself, unless the cluster file says where its files are. */
async function stoppedServers(
  reach: HostClient,
  given: GivenCluster,
  found: FoundEnsemble,
  onHosts: ReadonlyMap<Address, FoundMember>,
): Promise<FoundEnsemble['stopped']> {
  const [model, ...further] = found.members.values();
  if (model === undefined) return new Map();
  const sought = found.servers.filter(
    ({ address }) =>
      !found.members.has(address) &&
      !namesFiles(given, address) &&
      !found.silent.some(({ asked, isUnreachable }) => asked === address && isUnreachable),
  );
  const results = sought.map(async ({ id, address }) => {
    const server = await findStoppedServer(reach, {
      address,
      id,
      own: onHosts.get(address),
      others: [model, ...further],
      sharesMachine: sharesMachine(given, address),
      clusterWith: (member) => {
        const cluster = completedWith(given, '', {
          ...found,
          stopped: new Map([[address, { kind: 'found', member }]]),
        });
        return cluster.ok ? cluster.value : null;
      },
    });
    return [address, server] as const;
  });
  return new Map(await Promise.all(results));
}

function namesFiles({ hosts, paths }: GivenCluster, address: Address): boolean {
  const own = hosts.find((host) => host.address === address);
  const namesData = own?.directory !== undefined || paths.dataDirectory?.includes('{address}') === true;
  return own?.paths !== undefined || (paths.configuration?.includes('{') === true && namesData);
}

/** Asks the server for its version if its files don't tell it. */
async function withVersion(
  given: GivenCluster,
  reading: Extract<MemberReading, { readonly kind: 'member' }>,
  { transport, signal }: HostClient,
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

/** The complete cluster. What the file says has priority. A blank or lost host is like that of a new member: like `model`. */
export function resolvedCluster(
  given: GivenCluster,
  { members, servers, aliases, stopped, unlisted }: FoundEnsemble,
  model: FoundMember,
): Checked<Cluster> {
  const voters = servers.flatMap(({ id, address, role }) =>
    role === 'participant' ? [{ id, address }] : [],
  );
  const listed = given.ensemble.flatMap(({ id, address }) => (id === undefined ? [] : [{ id, address }]));
  const usual = hostOf(given, model);
  const named = given.ensemble.filter(({ id, address }) => id !== undefined || unlisted.includes(address));
  const addresses = new Set([...servers, ...given.hosts, ...named].map(({ address }) => address));
  const usualPorts = foundPorts(given, model, model.id);
  const hosts = [...addresses].map((address): ClusterHost => {
    const known = members.get(address);
    const sought = stopped.get(address);
    const member = known ?? (sought?.kind === 'found' ? sought.member : model);
    // Only this machine reaches a container there.
    const place = given.transport === 'local' && known?.server.ownNetwork;
    const own = given.hosts.find((host) => host.address === address);
    const id = servers.find((server) => server.address === address)?.id ?? null;
    // Commands that are made from another server must name the `zoo.cfg` of this host.
    const configuration = known === undefined && sought === undefined ? own?.paths?.configuration : undefined;
    const values = hostOf(
      configuration === undefined ? given : { ...given, paths: { ...given.paths, configuration } },
      member,
    );
    const isBeside = known === undefined && isBesideModel(given, address, model);
    const server = sought ?? (isBeside ? besideOthers : null);
    const { paths, commands, directory } =
      server?.kind === 'not-found'
        ? withoutServer(server.reason, namesFiles(given, address) ? values : nowhere)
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

const nowhere = {
  directory: notFoundPath,
  paths: { configuration: notFoundPath, dataDirectory: notFoundPath },
};

function withoutServer(reason: string, values: Omit<HostValues, 'commands'>): HostValues {
  const unknown = {
    reason: `its server was not found: ${reason}`,
    remedy:
      'write `paths` and `commands` for this host under `hosts` into the cluster file, or start it by hand if it has its data',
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
  const isLimited = service.kind === 'unknown' || service.commands(server.configuration).limits !== undefined;
  const isGiven = isLimited && commands !== undefined && given.configuration !== undefined;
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
