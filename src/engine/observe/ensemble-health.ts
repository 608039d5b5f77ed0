// Judges an ensemble by the reports of its servers: who leads, who serves, whether clients can write, and
// how many further failures it tolerates.
//
// Marks such as (M.5) refer to facts about ZooKeeper in docs/internals/joining-rules.md.

import {
  type Address,
  describeEnsemble,
  type Ensemble,
  idOf,
  quorumOf,
  addressesIn,
} from '../../model/ensemble.js';
import { isQuorumOf, type QuorumGroups, toleranceOf } from '../../model/quorum-groups.js';
import type { ZooKeeperFamily } from '../../model/family.js';
import { acceptsConnections, conditionOf, type MemberCondition } from '../../model/member-condition.js';
import type { ServerReport } from '../../model/server-report.js';
import { failureToleranceOf } from '../../planner/predict/failure-tolerance.js';
import { topologyOf } from '../../proof/zookeeper/topology.js';

export interface EnsembleRules {
  readonly family: ZooKeeperFamily;
  /** The server list that counts while no server reports one. */
  readonly expected: Ensemble;
  /** The server list after the present change. Without a change, it equals `expected`. */
  readonly next: Ensemble;
  /** Whether the running ensemble changes its server list itself (`reconfigEnabled=true`). */
  readonly reconfigures: boolean;
  /** The `group.N` and `weight.N` lines. Without them, every majority of the voters is a quorum. */
  readonly groups?: QuorumGroups | undefined;
}

/** Whether clients can write. `unknown`: too few servers answered, or several lead. */
export type Writes = 'yes' | 'no' | 'unknown';

export interface EnsembleHealth {
  /** All servers that report that they lead. More than one is a fault. A standalone server leads itself. */
  readonly leaders: readonly Address[];
  /**
   * The leader and its synced followers. This includes a new member that has no vote yet, but not a removed
   * member that still follows.
   */
  readonly serving: readonly Address[];
  /** Followers whose reports show that they follow another leader. */
  readonly otherFollowers: readonly Address[];
  /** The server list in force, which is the leader's. */
  readonly list: Ensemble;
  /**
   * How many members of that list serve. ZooKeeper counts ids, not addresses: if zk4 replaces zk2 under the
   * id 2, it has the vote of zk2 even while the leader still lists zk2.
   */
  readonly votes: number;
  /** How many votes a write needs. */
  readonly quorum: number;
  readonly writes: Writes;
  /**
   * How many servers can fail, in any combination, while clients can write. Null unless `writes` is `yes`.
   */
  readonly failureTolerance: number | null;
}

/**
 * Judges the reports of one moment. Observers never count. The `ensemble` of a report can also come from the
 * files of that server. `running` are the servers whose hosts report a process, if the caller knows that.
 */
export function ensembleHealth(
  reports: readonly ServerReport[],
  rules: EnsembleRules,
  running: readonly Address[] = [],
): EnsembleHealth {
  const servers = reports.map((report): Server => {
    // An empty list means an unknown one, because a real list has at least the server itself.
    const ensemble = report.ensemble?.length === 0 ? null : report.ensemble;
    const condition = conditionOf({ report, process: running.includes(report.address) ? 'runs' : 'unknown' });
    return { ...report, ensemble, id: claimedId(report, rules), condition };
  });
  const leaders = servers.filter(({ mode }) => mode === 'leader' || mode === 'standalone');
  const followers = servers.filter(({ mode }) => mode === 'follower');
  const leader = leaders.length === 1 ? leaders[0] : undefined;
  const list = listInForce(leader, servers, rules.expected);
  const quorum = quorumOf(list.length);
  const otherFollowers =
    leader === undefined ? [] : followers.filter((follower) => !canFollow(follower, leader, servers));
  const attached = [...leaders, ...followers].filter((server) => !otherFollowers.includes(server));
  const hasVote = (id: number | undefined): boolean => list.some((member) => member.id === id);
  const serving = attached.filter(
    ({ id, address }) => hasVote(id) || idOf(rules.next, address) !== undefined,
  );
  const votes = idsOf(attached).filter(hasVote).length;
  // Up to 3.4.14, the leader counts the acknowledgement of any id. Later it counts only members (M.5).
  const isQuorum: IsQuorum = (ids) =>
    rules.groups === undefined
      ? new Set(ids.filter((id) => rules.family !== '3.5.4' || hasVote(id))).size >= quorum
      : isQuorumOf(rules.groups, ids);
  const writes = writesOf({ leader, otherFollowers, attached, servers, list }, isQuorum);
  const failureTolerance = (): number | null => {
    if (writes !== 'yes' || leader === undefined) return null;
    if (rules.groups !== undefined) return toleranceOf(rules.groups, idsOf(attached));
    if (rules.reconfigures) return Math.max(0, votes - quorum);
    // Two servers with the same id have one vote, but `failureToleranceOfLists` would count both.
    const isIdShared = idsOf(attached).length < attached.filter(({ id }) => id !== undefined).length;
    return isIdShared ? 0 : failureToleranceOfLists(leader, serving, servers, list, rules.family);
  };
  return {
    leaders: leaders.map(({ address }) => address),
    serving: serving.map(({ address }) => address),
    otherFollowers: otherFollowers.map(({ address }) => address),
    list,
    votes,
    quorum,
    writes,
    failureTolerance: failureTolerance(),
  };
}

/** A report, with what follows from it. */
interface Server extends ServerReport {
  /** Undefined if neither the server nor any server list tells its id. */
  readonly id: number | undefined;
  readonly condition: MemberCondition;
}

/** Whether the servers with these ids can commit a write. */
type IsQuorum = (ids: readonly number[]) => boolean;

/**
 * The id of a server. A standalone server reports 0, whatever its `myid` is (measured on 3.4.8 and 3.8.0).
 */
function claimedId(
  { address, mode, serverId, ensemble }: ServerReport,
  { expected, next }: EnsembleRules,
): number | undefined {
  if (serverId !== null && mode !== 'standalone') return serverId;
  return idOf(ensemble ?? [], address) ?? idOf(expected, address) ?? idOf(next, address);
}

function idsOf(servers: readonly Server[]): readonly number[] {
  return [...new Set(servers.flatMap(({ id }) => id ?? []))];
}

/** The server list of a server, if it is known. A standalone server knows only itself. */
export function reportedList({ mode, address, ensemble }: ServerReport, expected: Ensemble): Ensemble | null {
  if (mode !== 'standalone') return ensemble;
  return [{ id: idOf(ensemble ?? expected, address) ?? 1, address }];
}

/** The leader's list. Without a leader, the list that most servers have loaded. */
function listInForce(leader: Server | undefined, servers: readonly Server[], expected: Ensemble): Ensemble {
  if (leader !== undefined) return reportedList(leader, expected) ?? expected;
  const counts = new Map<string, { readonly list: Ensemble; readonly count: number }>();
  for (const { ensemble } of servers) {
    if (ensemble === null) continue;
    const key = describeEnsemble(ensemble);
    counts.set(key, { list: ensemble, count: (counts.get(key)?.count ?? 0) + 1 });
  }
  const [most] = [...counts.values()].sort((a, b) => b.count - a.count);
  return most?.list ?? expected;
}

/**
 * Whether this leader can be the one that the follower follows. A follower never has a newer epoch than its
 * leader, and connects to the address that its own list has for the leader's id (M.3). If that address is
 * spelled differently, it can still be a name of the leader's host. It is certainly another host only if both
 * are IP addresses, or if another server has reported under that address.
 */
function canFollow(follower: Server, leader: Server, servers: readonly Server[]): boolean {
  if (leader.mode === 'standalone') return false;
  if (follower.epoch !== null && leader.epoch !== null && follower.epoch > leader.epoch) return false;
  const dialled = follower.ensemble?.find((member) => member.id === leader.id)?.address;
  if (dialled === undefined || dialled === leader.address) return true;
  if (isIpv4(dialled) && isIpv4(leader.address)) return false;
  return !servers.some(({ address }) => address === dialled);
}

function isIpv4(address: Address): boolean {
  // oxlint-disable-next-line no-restricted-properties -- an address
  return /^[\d.]+$/.test(address);
}

/** The servers of an ensemble, sorted by their relation to the leader. */
interface Roles {
  readonly leader: Server | undefined;
  readonly otherFollowers: readonly Server[];
  /** All leaders, and the followers that are not in `otherFollowers`. */
  readonly attached: readonly Server[];
  readonly servers: readonly Server[];
  readonly list: Ensemble;
}

/**
 * Whether clients can write. The answer is `no` only if the reports prove it. Example: zk1 has no leader and
 * zk2 is stopped, so the answer is `no`. If zk2 and zk3 are unreachable instead, they can have a quorum that
 * this machine does not see, so the answer is `unknown`.
 */
function writesOf({ leader, otherFollowers, attached, servers, list }: Roles, isQuorum: IsQuorum): Writes {
  if (leader?.mode === 'leader' && isQuorum(idsOf(attached))) return 'yes';
  if (leader?.mode === 'standalone' && otherFollowers.length === 0) return 'yes';
  // The leader has not reported its list, so its quorum can be smaller than the expected one.
  if (leader !== undefined && leader.ensemble === null) return 'unknown';
  // A server follows only while it has a leader, even if that leader does not answer this machine.
  if (otherFollowers.length > 0 || (leader === undefined && attached.length > 0)) return 'unknown';
  const possible = servers.filter(
    (server) => attached.includes(server) || mayBeInQuorum(server.condition, leader !== undefined),
  );
  const unasked = list.filter(({ address }) => servers.every((server) => server.address !== address));
  return isQuorum([...idsOf(possible), ...unasked.map(({ id }) => id)]) ? 'unknown' : 'no';
}

/** Whether a server that has not reported as a leader or a follower can still be a part of a quorum. */
function mayBeInQuorum(condition: MemberCondition, hasLeader: boolean): boolean {
  switch (condition.kind) {
    case 'unreachable':
      return true;
    case 'runs-without-serving':
      // The reports are not from exactly the same moment, so it can have joined that leader since.
      return hasLeader;
    case 'serves': // As an observer, which has no vote.
    case 'stopped':
    case 'gone':
      return false;
  }
}

/** `topologyOf` accepts no more servers, but a member can report a list of any length. */
const MAX_SERVERS = 30;

/**
 * The failure tolerance, calculated as for a plan: the remaining servers must be able to elect a leader.
 * While two server lists are in use, that depends on who has which list, and not only on the number of
 * servers. With a third list the calculation is impossible, so the result is 0.
 */
function failureToleranceOfLists(
  leader: ServerReport,
  serving: readonly ServerReport[],
  all: readonly Server[],
  list: Ensemble,
  family: ZooKeeperFamily,
): number {
  const running = all.filter(({ condition, mode }) => acceptsConnections(condition) && mode !== 'observer');
  const loadedBy = (server: ServerReport): Ensemble => server.ensemble ?? list;
  const lists = new Map([list, ...running.map(loadedBy)].map((loaded) => [describeEnsemble(loaded), loaded]));
  const [from = list, to = from, ...others] = lists.values();
  if (others.length > 0 || addressesIn(from, to).length > MAX_SERVERS) return 0;
  const topology = topologyOf({ from, to, fresh: [], family });
  const setOf = (servers: readonly ServerReport[]): number =>
    servers.reduce((set, { address }) => {
      const index = topology.addresses.indexOf(address);
      return index < 0 ? set : set | (1 << index);
    }, 0);
  const withList = (loaded: Ensemble, members: number): number =>
    members &
    setOf(running.filter((server) => describeEnsemble(loadedBy(server)) === describeEnsemble(loaded)));
  const current = setOf(serving);
  const holders = {
    from: to === from ? 0 : withList(from, topology.views.from.members),
    to: withList(to, topology.views.to.members),
  };
  const service = { leader: topology.addresses.indexOf(leader.address), serving: current };
  return Math.max(0, failureToleranceOf(topology, { holders, current, filled: current }, service, 'exact'));
}
