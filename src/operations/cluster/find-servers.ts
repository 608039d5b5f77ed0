// Finds the servers of a connection string, and those that their server lists name, each once. It opens no session.

import { resolveName } from '../../clients/dns.js';
import type { ServerReach } from '../../clients/zookeeper/access.js';
import { observeService } from '../../clients/zookeeper/observe-service.js';
import { isSameServer, leadsToSeveral } from '../../clients/zookeeper/same-server.js';
import { canonicalHost } from '../../clients/zookeeper/server-lines.js';
import { bracketed, parseServerValue } from '../../clients/zookeeper/server-value.js';
import { itemPlace } from '../../model/address-sets/address-list.js';
import { listItems } from '../../model/address-sets/list-items.js';
import { parseHost } from '../../model/address-sets/typed-host.js';
import { isLoopback, parseAddress } from '../../model/address.js';
import type { Address } from '../../model/ensemble.js';
import { allOf } from '../../model/fault.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { type AskedServer, type ToldLine, nothingTold } from '../../output/status/ports-only.js';
import { badInput, valueOf } from '../problem.js';
import { maxFurtherHosts } from './survey-cluster.js';

const usualPort = 2181;

/** The client ports in a text as people paste it. Throws bad input. */
export function clientPortsIn(connectionString: string): readonly ServerReach[] {
  // Unlike in a list of hosts, `zk1/kafka` is no file here.
  const items = listItems(connectionString).map((item) => item.replace(/(?<=[\w\]])\/(?!\d+$).*/, ''));
  const hosts = valueOf(
    allOf(items.map((item, index) => parseHost(item, 'ip-or-host-name', itemPlace('The servers', index)))),
  );
  if (hosts.length > maxFurtherHosts)
    throw badInput(
      `${hosts.length} servers are too many.`,
      `  Name at most ${maxFurtherHosts} of one ensemble.`,
    );
  return hosts.map(({ address, port }) => ({ address, port: port ?? usualPort }));
}

/** Several servers can share a host, so a name has the port, unless that is the usual one. */
export function nameOf({ address, port }: ServerReach): Address {
  return port === usualPort ? address : `${bracketed(address)}:${port}`;
}

export async function askServer(place: ServerReach, signal: AbortSignal): Promise<ServiceObservation> {
  const service = await observeService(place.address, place.port, {
    signal,
    withoutSession: true,
    // The admin server of another server on the same host must not answer for this one.
    findSettings: () => Promise.resolve(new Map([['clientPort', String(place.port)]])),
    nameServer: ([first]) => `${bracketed(canonicalHost(first?.host ?? ''))}:${first?.quorumPort}`,
  });
  return { ...service, address: nameOf(place) };
}

/** The named servers first. */
export async function findServers(
  named: readonly ServerReach[],
  signal: AbortSignal,
): Promise<readonly AskedServer[]> {
  const first = await withFurther([], named, true, signal);
  const listed = first.flatMap(({ list, service }) => list.filter(({ id }) => id !== service.serverId));

  const places = new Map(listed.map(({ place }) => [nameOf(place), place]));
  return withFurther(first, [...places.values()].slice(0, maxFurtherHosts), false, signal);
}

async function withFurther(
  known: readonly AskedServer[],
  places: readonly ServerReach[],
  isNamed: boolean,
  signal: AbortSignal,
): Promise<readonly AskedServer[]> {
  const unasked = places.filter((place) => known.every(({ names }) => !names.includes(nameOf(place))));
  const asked = await Promise.all(unasked.map((place) => readPlace(place, isNamed, signal)));
  const servers = [...known];
  for (const server of asked) {
    const index = await indexOfSame(servers, server, signal);
    const same = servers[index];
    if (same === undefined) servers.push(server);
    else servers[index] = { ...same, names: [...same.names, ...server.names] };
  }
  return servers;
}

async function indexOfSame(
  servers: readonly AskedServer[],
  { names, place, service }: AskedServer,
  signal: AbortSignal,
): Promise<number> {
  for (const [index, other] of servers.entries()) {
    if (other.names.some((name) => names.includes(name))) return index;
    const isAlike =
      service.mode !== null &&
      service.mode === other.service.mode &&
      service.serverId === (other.service.serverId ?? service.serverId);
    if (isAlike && (await isSameServer(other.place, place, signal))) return index;
  }
  return -1;
}

async function readPlace(place: ServerReach, isNamed: boolean, signal: AbortSignal): Promise<AskedServer> {
  const [service, resolved] = await Promise.all([
    askServer(place, signal),
    resolveName(place.address, { timeoutMs: 2000, signal }),
  ]);
  const [only, second] = resolved.kind === 'resolved' ? resolved.addresses : [];
  const addresses = [place.address, ...(only === undefined || second !== undefined ? [] : [only])];
  const names = addresses.map((address) => nameOf({ ...place, address }));
  const { listLines = '' } = service;
  const found = {
    place,
    names,
    isNamed,
    list: listedServers(listLines, place),
    hasGroups: /^group\./m.test(listLines),
  };
  const isShared = service.mode !== null && (await leadsToSeveral(place, signal));
  return { ...found, service: isShared ? ofNoServer(service) : service };
}

/** The answers of a load balancer come from different servers. Only its server list is of use. */
function ofNoServer({ address, port }: ServiceObservation): ServiceObservation {
  const evidence = 'it leads to several servers, as a load balancer does';
  return { ...nothingTold, address, port, evidence };
}

/** The servers on the lines of the server at `source`. A line without a client port gets that of `source`. */
function listedServers(lines: string, source: ServerReach): readonly ToldLine[] {
  return [...lines.matchAll(/^server\.(\d{1,15})=(.+)$/gm)].flatMap(([, id, value = '']) => {
    const server = parseServerValue(value.trim(), '3.6');
    const host = canonicalHost(server?.addresses[0].host ?? '');
    if (server === null || !parseAddress(host, 'ip-or-host-name', 'a server list').ok) return [];
    // Such an address means the host of `source`, and not this machine.
    const isLocal = host === '0.0.0.0' || host === '::' || (isLoopback(host) && !isLoopback(source.address));
    const place = { address: isLocal ? source.address : host, port: server.client?.port || source.port };
    return [{ id: Number(id), role: server.role, place, name: nameOf(place) }];
  });
}
