// The status from the client ports alone, without a cluster file. It gives `clusterStatus` what the file and the hosts
// would give, and takes back what nobody has read. Pure.

import { type Address, type Ensemble, quorumOf, sameEnsemble } from '../../model/ensemble.js';
import { conditionOf } from '../../model/member-condition.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';
import { clusterStatus } from './status.js';

interface ClientPlace {
  readonly address: string;
  readonly port: number;
}

/** A line of a server list. `place` and `name`: of its client port, which can be a guess. */
export interface ToldLine {
  readonly id: number;
  readonly role: 'participant' | 'observer';
  readonly place: ClientPlace;
  readonly name: Address;
}

export interface AskedServer {
  readonly place: ClientPlace;
  /** All names that are known to lead to it. */
  readonly names: readonly Address[];
  /** False: only a server list names it. */
  readonly isNamed: boolean;
  /** Its `ensemble` has the quorum ports, such as `zk1:2888`. */
  readonly service: ServiceObservation;
  /** Empty: not reported. */
  readonly list: readonly ToldLine[];
  /** Whether its list has `group.N` lines. */
  readonly hasGroups: boolean;
}

export function statusFromPorts(cluster: string, found: readonly AskedServer[]): ClusterStatus {
  const listing = found.filter(({ service }) => service.ensemble !== null);
  const source = listing.find(({ service }) => service.mode === 'leader') ?? listing[0];
  const status = source === undefined ? withoutList(cluster, found) : withList(cluster, found, source);
  const members = status.members.map((member) => ({ ...member, ...answerOf(member, found) }));
  return { ...status, members };
}

function answerOf(
  { address, mode, running }: MemberStatus,
  found: readonly AskedServer[],
): Partial<MemberStatus> {
  const report = found.find(({ service }) => service.address === address)?.service;
  // A port that refuses this machine can serve others.
  return mode !== null || conditionOf({ report }).kind === 'runs-without-serving'
    ? { running: true, ...(mode === 'observer' && { observer: true }) }
    : { running, noAnswer: report?.evidence ?? 'the server list does not say where its client port is' };
}

function statusAmong(cluster: string, voters: Ensemble, all: readonly ServiceObservation[]): ClusterStatus {
  const services = new Map(all.map((service) => [service.address, service]));
  return clusterStatus(cluster, voters, { services, hosts: new Map() }, null, null);
}

/** Servers name each other differently than clients do, so ids tell who is who. `source`: the server whose list counts. */
function withList(cluster: string, found: readonly AskedServer[], source: AskedServer): ClusterStatus {
  const related = found.filter((server) => !hasForeignList(server, source));
  const serverOf = ({ id, name }: ToldLine): AskedServer | undefined =>
    [source, ...related].find(({ service }) => service.serverId === id) ??
    related.find(({ names, service }) => service.serverId === null && names.includes(name));
  const listed = new Map<number, Address>();
  for (const line of source.list) {
    const address = serverOf(line)?.service.address;
    const isOwn = address !== undefined && ![...listed.values()].includes(address);
    listed.set(line.id, isOwn ? address : `server.${line.id}`);
  }
  const renamed = (list: Ensemble): Ensemble =>
    list.map(({ id, address }) => ({ id, address: listed.get(id) ?? address }));
  const voters = renamed(source.service.ensemble ?? []);
  const addresses = [...listed.values()];
  const services = [
    ...found
      .filter(
        ({ isNamed, service }) => isNamed || service.mode !== null || addresses.includes(service.address),
      )
      .map(({ service }) =>
        service.ensemble !== null && related.some((one) => one.service === service)
          ? { ...service, ensemble: renamed(service.ensemble) }
          : service,
      ),
    ...addresses.filter((one) => found.every(({ service }) => service.address !== one)).map(unasked),
  ];
  const status = statusAmong(cluster, voters, services);
  // The leader counts its followers, also those that this machine does not reach.
  const followers = status.leader === source.service.address ? source.service.syncedFollowers : null;
  const hasGroups = source.hasGroups;
  const isQuorum = followers !== null && followers + 1 >= quorumOf(voters.length);
  const members = status.members.map((member): MemberStatus => {
    const line = source.list.find(({ id }) => listed.get(id) === member.address);
    if (line?.role === 'observer') return { ...member, id: line.id, observer: true };
    return line !== undefined && followers === voters.length - 1 ? { ...member, running: true } : member;
  });
  const writes = hasGroups ? writesByLeader(status) : isQuorum ? 'yes' : status.writes;
  return {
    ...status,
    writes,
    failureTolerance: writes === 'yes' ? (hasGroups ? 0 : Math.max(0, status.failureTolerance)) : -1,
    members: members.toSorted((a, b) => (a.id ?? Infinity) - (b.id ?? Infinity)),
    portsOnly: { quorum: hasGroups ? 'groups' : 'counted' },
  };
}

/** A leader gives up within `syncLimit` after it has lost its quorum. */
function writesByLeader({ leader }: ClusterStatus): ClusterStatus['writes'] {
  return leader === null ? 'unknown' : 'yes';
}

/** Whether nothing connects the list of this server with that of `source`. */
function hasForeignList({ service, list }: AskedServer, source: AskedServer): boolean {
  if (service.ensemble === null || service === source.service) return false;
  const sharesLine = service.ensemble.some((line) =>
    source.service.ensemble?.some((other) => sameEnsemble([line], [other])),
  );
  return !sharesLine && !list.some(({ name }) => source.names.includes(name));
}

function unasked(address: Address): ServiceObservation {
  return { ...nothingTold, address, port: 'silent', evidence: '' };
}

/** The fields of a server that has told nothing. */
export const nothingTold = {
  isStatusUnknown: true,
  mode: null,
  zxid: null,
  epoch: null,
  version: null,
  serverId: null,
  ensemble: null,
  syncedFollowers: null,
  leaderUptimeMs: null,
  digestMismatches: null,
} as const;

/**
 * No server tells its list: it has 3.4, allows only `srvr`, or has no leader. The servers that were found stand in for
 * the list, to see who follows whom. They can be a part of it, so they give no failure tolerance.
 */
function withoutList(cluster: string, found: readonly AskedServer[]): ClusterStatus {
  const services = found.flatMap(({ isNamed, service }) => (isNamed || service.mode !== null ? service : []));
  const unusedId = Math.max(0, ...services.map(({ serverId }) => serverId ?? 0)) + 1;
  const voters = services
    .filter(({ mode }) => mode !== 'observer')
    .map(({ address, serverId }, index, all) => {
      const isFirst = all.findIndex((other) => other.serverId === serverId) === index;
      return { id: serverId !== null && isFirst ? serverId : unusedId + index, address };
    })
    .toSorted((a, b) => a.id - b.id);
  const status = statusAmong(cluster, voters, services);
  const isAlone = services.some(({ address, mode }) => mode === 'standalone' && address === status.leader);
  // Closed ports do not show that ZooKeeper has ever listened there, and an observer serves only under a leader.
  const isDown =
    services.every(({ mode }) => mode === null) &&
    services.some((report) => conditionOf({ report }).kind === 'runs-without-serving');
  const members = services.flatMap(({ address, mode, serverId }) =>
    status.members
      .filter((member) => member.address === address)
      .map((member) => ({ ...member, id: mode === 'standalone' ? null : serverId })),
  );
  return {
    ...status,
    writes: status.writes === 'no' && !isDown ? 'unknown' : status.writes,
    failureTolerance: status.writes === 'yes' ? 0 : -1,
    conflicts: status.conflicts.filter(({ kind }) => kind !== 'server-list' && kind !== 'unlisted-leader'),
    members,
    portsOnly: { quorum: isAlone ? 'counted' : 'no-list' },
  };
}
