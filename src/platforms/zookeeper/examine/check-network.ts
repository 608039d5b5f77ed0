// Checks the network between new members of a plain ensemble and the running ones, before the run begins.

import { isIP } from 'node:net';
import type { PlannedSteps } from '../../../engine/contract/examination.js';
import type { HostProblem } from '../../../engine/contract/host-problem.js';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import { pause } from '../../../remote/pause.js';
import { type NetworkPath, openPeerPorts } from '../../../servers/host/blocked-ports.js';
import {
  checkConnections,
  type Direction,
  type NeededConnection,
} from '../../../servers/host/check-connections.js';
import { dialAddress, portsAt } from '../../../servers/site.js';
import type { Cluster, ClusterHosts } from '../cluster-file/cluster-file.js';
import { hostView } from '../observe/host-view.js';

/**
 * Checks that each new member and the running members of its ensemble reach each other.
 *
 * A seed is no such test: it only opens connections, so it would not notice a firewall that keeps the members
 * from it. A port that refuses is no fault yet, because its server can be restarting.
 */
export function networkFaults(
  hosts: ClusterHosts,
  stages: readonly Pick<PlannedSteps['stages'][number], 'fresh' | 'ensemble'>[],
  running: readonly Address[],
): Promise<readonly HostProblem[]> {
  const newMembers = stages.flatMap(({ fresh, ensemble }) => {
    const peers = addressesIn(ensemble).filter((member) => running.includes(member));
    return fresh.map((added) => ({ added, peers }));
  });
  const needs = ({ from, to }: Direction): NeededConnection => {
    const { quorumPort, electionPort } = portsAt(hosts.cluster, to);
    const ports = [quorumPort, electionPort];
    return { path: pathBetween(hosts.cluster, from, to), ports, firewallRemedy: openPeerPorts(ports) };
  };
  return checkConnections(hosts, newMembers, needs, pause);
}

/** The path between two hosts of the cluster file. `listening`: the ports that are open at `to`. */
export function pathBetween(
  cluster: Cluster,
  from: Address,
  to: Address,
  listening: readonly number[] = [],
): NetworkPath {
  const [near, far] = [dialAddress(cluster, from), dialAddress(cluster, to)];
  // A container can resolve a name differently from its host. An IP address is the same for both.
  const container = isIP(far) === 0 ? hostView(cluster, from)?.container : null;
  return { from: near, to: far, listening, container: container ?? undefined };
}
