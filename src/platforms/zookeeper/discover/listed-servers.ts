// Which servers an ensemble on hosts has, by what its members tell. Pure.

import { canonicalHost } from '../../../clients/zookeeper/server-lines.js';
import { spell, rebuildOf } from '../../../engine/contract/next-command.js';
import { isLoopback } from '../../../model/address.js';
import { emptyQuorumDanger } from '../../../model/empty-servers.js';
import type { Address } from '../../../model/ensemble.js';
import {
  membersIn,
  noMember,
  type FoundMember,
  type MemberReading,
  isListedAt,
  isOnOneMachine,
} from '../../../servers/member/discover/found-member.js';
import { isWildcard } from '../../../servers/member/zoo-cfg/named-list.js';
import type { ListedServer } from '../../../servers/member/zoo-cfg/server-list.js';

function runs(reading: MemberReading): boolean {
  return reading.kind === 'member' && reading.member.server.pid !== 0;
}

/** If any server runs, ignores the stopped ones: their files can be older than the ensemble. */
export function preferRunning(readings: readonly MemberReading[]): readonly MemberReading[] {
  if (!readings.some(runs)) return readings;
  return readings.map((reading) =>
    reading.kind === 'none' || runs(reading) ? reading : stopped(reading.member),
  );
}

/**
 * The members whose server lists count, and first the one that lists most of `filed`, the members in the cluster file.
 * Example: zk1 was created again, and lists only itself. zk2 and zk3 stay members, and the list of zk1 is a conflict.
 * The list of a stopped server can be old, so such lists count only if their servers outnumber the running ones.
 */
export function witnesses(
  readings: readonly MemberReading[],
  filed: readonly Address[],
): readonly FoundMember[] {
  const countOf = ({ asked, servers }: FoundMember): number =>
    filed.filter((address) => address === asked || servers.some((server) => isListedAt(server, address)))
      .length;
  const running = membersIn(preferRunning(readings));
  const most = Math.max(0, ...running.map(countOf));
  // The `myid` of a removed member has no id.
  const fuller = membersIn(readings).filter((member) => member.id !== null && countOf(member) > most);
  return [...running, ...(fuller.length > running.length ? fuller : [])].sort(
    (a, b) => countOf(b) - countOf(a) || Number(isObserver(a)) - Number(isObserver(b)),
  );
}

/** So is the seed of a rebuild. Its list has its own host, but no voter there. */
function isObserver({ id, servers }: FoundMember): boolean {
  return servers.some((one) => one.id === id && one.role !== 'participant');
}

/** Whether the server has files in `version-2`. */
export function hasData({ server }: FoundMember): boolean {
  return server.dataSince > 0;
}

function stopped(member: FoundMember): MemberReading {
  const { asked } = member;
  return hasData(member)
    ? noMember(
        asked,
        'its ZooKeeper server is stopped',
        `start it only if it has the data of this ensemble: ${emptyQuorumDanger}`,
      )
    : noMember(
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
  return noMember(
    asked,
    `${server.configuration} has no server lines, so its server is standalone`,
    `if it has your data, name only ${asked}, for init or under \`ensemble\` in the cluster file. \`succession apply --add HOST\` then adds the others`,
  );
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
