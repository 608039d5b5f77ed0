// Number of servers that can fail, in any combination, before the service ends.

import { membersOf, type ServerSet } from '../../model/bit-set.js';
import { elect, spareFollowers, type Service, type Voters } from '../../proof/zookeeper/election/election.js';
import { type Topology } from '../../proof/zookeeper/topology.js';

/**
 * `exact` tries every set of failed servers. `leader` tries only a failure of the leader and otherwise
 * counts. Both agree on whether the failure tolerance is 0. Above that, `leader` can be too high.
 */
export type FailureToleranceDepth = 'exact' | 'leader';

/**
 * The failure tolerance of a service: -1 without service, otherwise the number of further failures that it
 * survives. Followers can fail as long as a quorum of the leader's list serves. If the leader fails, the
 * remaining servers must be able to elect another one. With two lists in use, their number alone does not
 * decide that.
 */
export function failureToleranceOf(
  topology: Topology,
  voters: Voters,
  service: Service,
  depth: FailureToleranceDepth,
): number {
  if (service.leader < 0) return -1;
  // On 3.4 the acknowledgements of non-members also keep a leader in office. Its writes would not be safe, so
  // they don't count.
  const most = Math.max(0, spareFollowers(topology, voters, service));
  const followers = membersOf(service.serving & ~(1 << service.leader));
  const survives = (others: ServerSet): boolean =>
    servesWithout(topology, voters, others | (1 << service.leader));
  for (let failures = 1; failures <= (depth === 'exact' ? most : Math.min(1, most)); failures += 1) {
    if (!everySubset(followers, failures - 1, survives)) return failures - 1;
  }
  return most;
}

const known = new WeakMap<Topology, Map<string, boolean>>();

/** Whether the other servers can elect a leader and serve. */
function servesWithout(topology: Topology, { holders, current, filled }: Voters, failed: ServerSet): boolean {
  const answers = known.get(topology) ?? new Map<string, boolean>();
  known.set(topology, answers);
  const left = { from: holders.from & ~failed, to: holders.to & ~failed };
  const running = left.from | left.to;
  const key = `${left.from},${left.to},${current & running},${filled & running}`;
  const answer = answers.get(key) ?? elect(topology, { holders: left, current, filled }).leader >= 0;
  answers.set(key, answer);
  return answer;
}

/** Whether `holds` is true for every subset of this size. */
function everySubset(
  servers: readonly number[],
  size: number,
  holds: (subset: ServerSet) => boolean,
  start = 0,
  chosen: ServerSet = 0,
): boolean {
  if (size === 0) return holds(chosen);
  for (let index = start; index <= servers.length - size; index += 1) {
    const server = servers[index];
    if (server !== undefined && !everySubset(servers, size - 1, holds, index + 1, chosen | (1 << server))) {
      return false;
    }
  }
  return true;
}
