// Converts simulated servers into the state of the proof's model of elections and joins.

import { filterSet, membersOf, type ServerSet } from '../../model/bit-set.js';
import type { Address, Ensemble } from '../../model/ensemble.js';
import { at } from '../../model/invariant.js';
import { type Moment, votersOf } from '../../planner/predict/predict.js';
import {
  findsLeader,
  keepsLeading,
  noService,
  seesQuorum,
  spareFollowers,
  type Service,
} from '../../proof/zookeeper/election/election.js';
import type { Topology } from '../../proof/zookeeper/topology.js';
import { describeList, listInUse, serverAt, type Servers, type SimulatedServer } from './server.js';

/** The two lists in use: the last one that was written to any host, and the one before it. */
export interface ListsInUse {
  readonly from: Ensemble;
  readonly to: Ensemble;
}

/** The servers as a state of the model. Only processes in phase `in` run in it. */
export function momentOfServers(
  topology: Topology,
  lists: ListsInUse,
  servers: Servers,
  service: { readonly leader: Address | null; readonly serving: readonly Address[] },
): Moment {
  const having = (has: (server: SimulatedServer) => boolean): ServerSet =>
    filterSet(topology.all, (index) => has(serverAt(servers, at(topology.addresses, index))));
  const to = having((server) => listInUse(server) === describeList(lists.to));
  const leader = service.leader === null ? -1 : topology.addresses.indexOf(service.leader);
  const serving = having((server) => service.serving.includes(server.address));
  return {
    ...(leader < 0 ? noService : { leader, serving }),
    running: having((server) => server.process?.phase === 'in'),
    from: having((server) => listInUse(server) === describeList(lists.from)) & ~to,
    to,
    fenced: 0,
    installed: topology.all,
    current: having((server) => server.data === 'complete'),
    filled: having((server) => server.data !== 'none'),
  };
}

/** Whether `leader` could lead all serving members: they find it, and they include a quorum of its list. */
export function couldLead(topology: Topology, moment: Moment, leader: number): boolean {
  const voters = votersOf(topology, moment);
  const followed = membersOf(moment.serving).every(
    (server) =>
      server === leader ||
      (findsLeader(topology, voters, server, leader) && seesQuorum(topology, voters, server, moment.serving)),
  );
  const service = { leader, serving: moment.serving };
  return (
    followed && keepsLeading(topology, voters, service) && spareFollowers(topology, voters, service) >= 0
  );
}

/** Whether the leader has a quorum of its list when only these followers respond. */
export function hasQuorum(topology: Topology, moment: Moment, service: Service): boolean {
  return keepsLeading(topology, votersOf(topology, moment), service);
}
