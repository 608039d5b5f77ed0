// Notices a server that ends after its start, so that a gate does not wait for it until its limit.

import type { Condition } from '../../../engine/contract/expectation.js';
import type { GateMoment } from '../../../engine/contract/platform.js';
import type { Address } from '../../../model/ensemble.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { observeHost } from './observe-host.js';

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
}

/**
 * Returns the function that a gate calls for each sample. It gives an alarm while the server of the present
 * step has no process, or ends again and again. Otherwise it gives no condition. So a server that loads many
 * data, or whose host does not answer, has the whole limit of the gate.
 */
export function watchStart(): (hosts: ClusterHosts, moment: GateMoment) => Promise<readonly Condition[]> {
  let starting: Starting | null = null;
  return async (hosts, { expectation: { host: address, serving }, services }) => {
    if (address === null || !serving.includes(address) || services.get(address)?.mode != null) {
      starting = null;
      return [];
    }
    if (starting?.address !== address)
      starting = { address, processes: new Set(), polledAt: performance.now(), fault: null };
    const server = starting;
    if (performance.now() - server.polledAt >= pollMs) {
      server.fault = await faultOf(hosts, server);
      server.polledAt = performance.now();
    }
    if (server.fault === null) return [];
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
