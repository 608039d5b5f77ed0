// What a running server tells about itself and the others. Pure.

import { canonicalHost, serverIdIn } from '../../../clients/zookeeper/server-lines.js';
import { rebuildOf, spell } from '../../../engine/contract/next-command.js';
import { isLoopback } from '../../../model/address.js';
import type { Address } from '../../../model/ensemble.js';
import { emptyQuorumDanger } from '../../../model/empty-servers.js';
import { formatList } from '../../../model/wording.js';
import { settingsIn } from '../../../servers/zoo-cfg/properties.js';
import { listFileOf, type ServerFiles } from '../../../servers/zoo-cfg/server-files.js';
import { isWildcard } from '../../../servers/zoo-cfg/named-list.js';
import { type ListedServer, readServerList } from '../../../servers/zoo-cfg/server-list.js';
import { standaloneLines } from '../../../servers/zoo-cfg/standalone.js';
import type { ServerProcess } from '../managers/server-process.js';
import type { HostServers } from './read-servers.js';

/** A server with the list in its files. It can be stopped. */
export interface FoundMember {
  /** The address at which its host was asked. */
  readonly asked: Address;
  readonly server: ServerProcess;
  readonly settings: ReadonlyMap<string, string>;
  readonly id: number | null;
  /** Empty for a standalone server without a server line. */
  readonly servers: readonly ListedServer[];
}

/** A member, or why the host has none that can be used. */
export type MemberReading =
  | { readonly kind: 'member'; readonly member: FoundMember }
  | {
      readonly kind: 'none';
      readonly asked: Address;
      readonly reason: string;
      readonly remedy: string;
      /** Set if no command has reached the host. */
      readonly isUnreachable?: true;
    };

/** Newer versions read all lists of 3.4 to 3.9. */
const usualVersion = '3.8';

/**
 * The server on a host. Of several servers, it is the one that has the address at which the host was asked.
 */
export function memberOn(host: HostServers, named?: string): MemberReading {
  const { address: asked } = host;
  if (host.kind === 'unknown')
    return {
      kind: 'none',
      asked,
      reason: host.reason,
      remedy: `check that \`ssh ${asked} true\` works without a question`,
      isUnreachable: true,
    };
  const readings = host.servers.map((server) => readMember(asked, host.account, server));
  const [only, ...further] = readings;
  if (only === undefined)
    return host.otherProgram === undefined
      ? noServer(asked, named)
      : none(
          asked,
          `its ZooKeeper server runs inside another program: ${host.otherProgram}`,
          `change it with that program, because Succession does not handle embedded servers. It handles those that ${mainClass} runs, as zkServer.sh does`,
        );
  const found = membersIn(readings);
  const isListed = found.some(({ servers }) => servers.some((server) => isNamed(server, asked)));
  const [first, other] = membersAt(asked, found);
  if (first !== undefined && other === undefined) return { kind: 'member', member: first };
  // Another server of the ensemble runs on this machine.
  if (isLoopback(asked) && isListed && first === undefined)
    return none(asked, 'its ZooKeeper server does not run', stoppedRemedy);
  const isOneMachine = found.some(isOnOneMachine);
  if (!isLoopback(asked) && isOneMachine)
    return none(asked, 'its server list has only addresses of that machine itself', localRemedy);
  if (further.length === 0) return only;
  // Each of them names all others.
  const inContainers = host.servers.every(({ ownNetwork }) => ownNetwork !== '');
  const [any] = isLoopback(asked) && (isOneMachine || inContainers) ? found : [];
  if (any !== undefined) return { kind: 'member', member: any };
  if (inContainers)
    return none(
      asked,
      `it has ${host.servers.length} servers in containers with networks of their own`,
      `${localRemedy}. To change the ensemble, start each server on a host of its own, as in docs/how-to/use-docker-compose.md`,
    );
  const files = host.servers.map(({ configuration }) => configuration);
  return none(
    asked,
    `it has ${files.length} servers, with ${formatList(files)}`,
    'name one of these files with --zoo-cfg, or as paths.configuration in the cluster file',
  );
}

/** `named`: the `zoo.cfg` that the operator has named. */
function noServer(asked: Address, named: string | undefined): MemberReading {
  return named === undefined
    ? none(asked, 'no ZooKeeper server runs there, and it has no zoo.cfg in a usual place', stoppedRemedy)
    : none(asked, `no ZooKeeper server runs there with ${named}`, `check that path, or ${stoppedRemedy}`);
}

const mainClass = 'org.apache.zookeeper.server.quorum.QuorumPeerMain';
const stoppedRemedy = 'name a member that runs';
const localRemedy = 'run succession init localhost on that machine';

/** If any server runs, ignores the stopped ones: their files can be older than the ensemble. */
export function preferRunning(readings: readonly MemberReading[]): readonly MemberReading[] {
  const runs = (reading: MemberReading): boolean =>
    reading.kind === 'member' && reading.member.server.pid !== 0;
  if (!readings.some(runs)) return readings;
  return readings.map((reading) =>
    reading.kind === 'none' || runs(reading) ? reading : stopped(reading.member),
  );
}

/** Whether the server has files in `version-2`. */
export function hasData({ server }: FoundMember): boolean {
  return server.dataSince > 0;
}

function stopped(member: FoundMember): MemberReading {
  const { asked } = member;
  return hasData(member)
    ? none(
        asked,
        'its ZooKeeper server is stopped',
        `start it only if it has the data of this ensemble: ${emptyQuorumDanger}`,
      )
    : none(
        asked,
        'its ZooKeeper server is stopped, and no data were found',
        `do not start it by hand: ${emptyQuorumDanger}. While a quorum serves, \`${spell(rebuildOf([asked]))}\` starts it safely`,
      );
}

/** A server without server lines is a cluster only by itself. `members`: those that the operator names. */
export function aloneOrNone(reading: MemberReading, members: readonly Address[]): MemberReading {
  if (reading.kind === 'none' || reading.member.servers.length > 0) return reading;
  const { asked, server } = reading.member;
  if (members.length === 1 && members[0] === asked) return reading;
  return none(
    asked,
    `${server.configuration} has no server lines, so its server is standalone`,
    `if it has your data, name only ${asked}, for init or under \`ensemble\` in the cluster file. \`succession apply --add HOST\` then adds the others`,
  );
}

export function membersIn(readings: readonly MemberReading[]): readonly FoundMember[] {
  return readings.flatMap((reading) => (reading.kind === 'member' ? [reading.member] : []));
}

function none(asked: Address, reason: string, remedy: string): MemberReading {
  return { kind: 'none', asked, reason, remedy };
}

function readMember(asked: Address, account: string, server: ServerProcess): MemberReading {
  const { configuration, text } = server;
  if (/^\d+$/.test(configuration) || configuration === '')
    return none(
      asked,
      'its server runs alone, without a zoo.cfg',
      'start it with a zoo.cfg that has its present dataDir and clientPort, and no server lines',
    );
  if (text === '')
    return none(
      asked,
      `${account} can't read ${configuration}`,
      'log in as another user, or use sudo: --sudo of init, or ssh.sudo in the cluster file',
    );
  const files = filesOf(server);
  const file = listFileOf({ zookeeper: { version: server.version || usualVersion } }, asked, files);
  if ('kind' in file) return none(asked, file.reason, file.remedy ?? 'correct the file');
  const list = readServerList(file.text, file.format);
  if (list.kind === 'unsupported')
    return none(asked, `${file.path}:${list.line}: ${list.reason}`, 'correct this line');
  const servers = withOwnAddresses(list.servers);
  const settings = settingsIn(text);
  // A standalone server needs no `myid`.
  const id = standaloneLines(file) === null ? files.serverId : (servers[0]?.id ?? files.serverId ?? 1);
  return { kind: 'member', member: { asked, server, settings, id, servers } };
}

/**
 * Servers of one machine can share its loopback address, as in ZooKeeper's own example. Plans need an address
 * for each. Linux answers at all addresses that begin with 127: server 2 gets 127.0.0.2.
 */
function withOwnAddresses(servers: readonly ListedServer[]): readonly ListedServer[] {
  const names = servers.map(({ addresses: [{ host }] }) => canonicalHost(host));
  if (!names.every(isLoopback) || new Set(names).size === names.length) return servers;
  return servers.map((server) => {
    const host = `127.0.0.${server.id || 255}`;
    return { ...server, addresses: [{ ...server.addresses[0], host }] };
  });
}

function filesOf({ configuration, text, dynamicName, dynamic, myid }: ServerProcess): ServerFiles {
  return {
    zooCfg: { path: configuration, text },
    dynamic: dynamic === '' ? null : { path: dynamicName, text: dynamic },
    serverId: serverIdIn(myid),
  };
}

/** Servers of one machine can have an address each: in the lists, or for clients. */
function membersAt(address: Address, members: readonly FoundMember[]): readonly FoundMember[] {
  const named = members.filter(({ id }) =>
    members.some(({ servers }) => servers.some((server) => server.id === id && isNamed(server, address))),
  );
  return named.length > 0
    ? named
    : members.filter(({ settings }) => canonicalHost(settings.get('clientPortAddress') ?? '') === address);
}

function isNamed({ client, addresses }: ListedServer, address: Address): boolean {
  return [client, ...addresses].some((place) => place !== null && canonicalHost(place.host) === address);
}

/** Whether other machines reach none of its servers. */
function isOnOneMachine({ servers }: FoundMember): boolean {
  return (
    servers.length > 1 &&
    servers.every(({ addresses }) => addresses.every(({ host }) => isLoopback(canonicalHost(host))))
  );
}

/**
 * The port without TLS of a server that other machines reach at `address`; null: there is none, or only for
 * clients on its own machine. `client`: the end of its server line.
 */
export function plainPort(
  address: Address,
  settings: ReadonlyMap<string, string>,
  client: ListedServer['client'],
): number | null {
  const port = client?.port ?? settings.get('clientPort');
  const bound = canonicalHost(client?.host ?? settings.get('clientPortAddress') ?? '');
  return port === undefined || (isLoopback(bound) && !isLoopback(address)) ? null : Number(port);
}

/** A server of the ensemble with its address in plans. */
export interface FoundServer {
  readonly id: number;
  readonly address: Address;
  readonly role: ListedServer['role'];
}

/**
 * The servers that the members list. A member's address is the one that the others use: only they must reach
 * it. `known`: addresses that the cluster file names, for servers with several.
 */
export function serversOf(
  members: readonly FoundMember[],
  known: readonly Address[],
): readonly FoundServer[] {
  const [first] = members;
  if (first === undefined) return [];
  if (first.servers.length === 0) return [{ id: first.id ?? 1, address: first.asked, role: 'participant' }];
  const isOneMachine = isOnOneMachine(first);
  return first.servers.flatMap(({ id, role }) => {
    const lines = members
      .flatMap((member) =>
        member.servers.filter((server) => server.id === id).map((server) => ({ server, member })),
      )
      .sort((a, b) => Number(a.member.id === id) - Number(b.member.id === id));
    const names = lines.flatMap(({ server }) => server.addresses.map(({ host }) => canonicalHost(host)));
    const usable = names.filter((name) => !isWildcard(name) && (isOneMachine || !isLoopback(name)));
    const address =
      usable.find((name) => known.includes(name)) ??
      usable[0] ??
      members.find((member) => member.id === id)?.asked;
    return address === undefined ? [] : [{ id, address, role }];
  });
}
