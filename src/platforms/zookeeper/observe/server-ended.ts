// Notices a server that ends after its start, so that a gate does not wait for it until its limit.

import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { isUnheard, unheardConditions } from './hears-nobody.js';
import { observeHost } from '../../../servers/member/observe-host.js';

/** The wait before the first poll of the host, and between two polls. Most servers serve before the first. */
const pollMs = 2000;

/** A supervisor can repair one crash. A server with this many processes ends at each start. */
const maxProcesses = 3;

/** A server that was started and does not serve yet. */
interface Starting {
  readonly address: Address;
  readonly processes: Set<string>;
  polledAt: number;
  /** What is wrong; null: nothing is known to be wrong. */
  fault: string | null;
  /** Since when no other member has answered it; null: it has a connection, or loads its data. */
  unheardSince: number | null;
}

/**
 * Returns the function that a gate calls for each sample. It gives an alarm while the server of the present
 * step has no process, ends again and again, or hears nobody. Otherwise it gives no condition. So a server that loads many
 * data, or whose host does not answer, has the whole limit of the gate.
 */
export function watchStart(): (hosts: ClusterHosts, moment: GateMoment) => Promise<readonly Condition[]> {
  let starting: Starting | null = null;
  return async (hosts, moment) => {
    const { host: address, serving } = moment.expectation;
    if (address === null || !serving.includes(address) || moment.services.get(address)?.mode != null) {
      starting = null;
      return [];
    }
    if (starting?.address !== address)
      starting = {
        address,
        processes: new Set(),
        polledAt: performance.now(),
        fault: null,
        unheardSince: null,
      };
    const server = starting;
    if (performance.now() - server.polledAt >= pollMs) {
      const [fault, isAlone] = await Promise.all([faultOf(hosts, server), isUnheard(hosts, address, moment)]);
      server.fault = fault;
      server.polledAt = performance.now();
      server.unheardSince = isAlone ? (server.unheardSince ?? server.polledAt) : null;
    }
    if (server.fault === null)
      return unheardConditions(
        hosts,
        address,
        moment,
        server.polledAt - (server.unheardSince ?? server.polledAt),
      );
    const about = { code: 'server-runs', label: 'server runs', about: [address] };
    return [{ ...about, state: 'alarm', seen: server.fault, failureCode: 'member-down' }];
  };
}

async function faultOf(hosts: ClusterHosts, { address, processes }: Starting): Promise<string | null> {
  const host = await observeHost(hosts, address);
  if (host.kind === 'unknown') return null;
  if (host.process !== null) processes.add(host.process);
  const isRepeated = processes.size >= maxProcesses;
  if (host.running && !isRepeated) return null;
  // The run adds the cause and the lines of the log to its failure.
  return `the server on ${address} ${isRepeated ? 'ends at each start' : 'has ended after its start'}`;
}
