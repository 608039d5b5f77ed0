import { isIP } from 'node:net';
import { type Address, addressesIn } from '../../../model/ensemble.js';
import type { HostFault } from '../../../engine/contract/host-fault.js';
import type { PlannedSteps } from '../../../engine/contract/platform.js';
import { pause } from '../../../remote/pause.js';
import { networkFault, obstacleOn, type Way } from '../../hosts/blocked-ports.js';
import type { Cluster, ClusterHosts } from '../cluster-file.js';
import { execIn } from '../host/container-files.js';
import { dialAddress, hostView, portsAt } from '../host/host-view.js';

/** For a firewall between members. */
export const openPeerPorts = (ports: readonly number[]): string =>
  `open ports ${ports.join(' and ')} between all members, in both directions`;

/**
 * Checks that new members and the running ones that stay beside them reach each other. A seed connects only to the others: it
 * would not find a firewall that keeps them from the new member. Ports that refuse are no fault yet: a server can be restarting.
 */
export async function networkFaults(
  hosts: ClusterHosts,
  stages: readonly Pick<PlannedSteps['stages'][number], 'fresh' | 'ensemble'>[],
  running: readonly Address[],
): Promise<readonly HostFault[]> {
  const ways = stages.flatMap(({ fresh, ensemble }) =>
    fresh.flatMap((added) =>
      addressesIn(ensemble)
        .filter((member) => member !== added && running.includes(member))
        .flatMap((member) => [
          { from: added, to: member },
          { from: member, to: added },
        ]),
    ),
  );
  const faults = await Promise.all(
    ways.map(async ({ from, to }) => {
      const { quorumPort, electionPort } = portsAt(hosts.cluster, to);
      const ports = [quorumPort, electionPort];
      const way = wayBetween(hosts.cluster, from, to);
      return networkFault({ from, to }, await obstacleOn(hosts, way, ports, pause), openPeerPorts(ports));
    }),
  );
  return faults.flat();
}

/** Between two hosts of the cluster file. `listening`: ports that are open at `to`. */
export function wayBetween(
  cluster: Cluster,
  from: Address,
  to: Address,
  listening: readonly number[] = [],
): Way {
  const [near, far] = [dialAddress(cluster, from), dialAddress(cluster, to)];
  // Only names differ in a container.
  const container = isIP(far) === 0 ? hostView(cluster, from)?.container : null;
  return { from: near, to: far, listening, inContainer: container ? execIn(container) : undefined };
}
