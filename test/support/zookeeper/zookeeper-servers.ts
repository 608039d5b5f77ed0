// A real ZooKeeper ensemble for a test.

import { type Distribution, findDistribution } from '../../../src/lab/processes/zookeeper-distribution.js';
import { observeService } from '../../../src/clients/zookeeper/observe-service.js';
import { type LoopbackServers, loopbackServers } from './loopback-servers.js';

/** Servers by address. The ids start from 1, in the order of the addresses. */
export interface Servers extends LoopbackServers {
  /** Resolves when the server has a leader and has finished its sync. */
  serving(address: string): Promise<void>;
  /** Resolves with the address of the leader, once there is one. */
  leader(): Promise<string>;
}

/** The versions of DC/OS 1.9 and of Debian. Throws with the remedy when one is missing. */
export function distributions(): Promise<readonly Distribution[]> {
  return Promise.all(
    ['3.4.8', '3.8'].map(async (version) => {
      const result = await findDistribution(version);
      if (result.kind === 'missing') throw new Error(`${result.what}: ${result.remedy}`);
      return result.distribution;
    }),
  );
}

/** Writes the configurations of an ensemble on the standard ports, with these additional lines. Starts nothing. */
export async function prepareServers(
  distribution: Distribution,
  addresses: readonly string[],
  settings: readonly string[] = [],
  javaOptions: readonly string[] = [],
): Promise<Servers> {
  const servers = await loopbackServers(distribution, javaOptions);
  const list = addresses.map((address, index) => ({ id: index + 1, address }));
  for (const { id, address } of list) await servers.configure(address, id, list, settings);
  return {
    ...servers,
    serving: async (address) => {
      for (;;) {
        const seen = await observeService(address, 2181, {});
        if (seen.mode !== null) return;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    },
    leader: async () => {
      for (;;) {
        const seen = await Promise.all(addresses.map((address) => observeService(address, 2181, {})));
        const leaders = seen.filter(({ mode }) => mode === 'leader');
        if (leaders[0] !== undefined && leaders.length === 1) return leaders[0].address;
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    },
  };
}

/** Starts an ensemble and waits until it serves. */
export async function startServers(
  distribution: Distribution,
  addresses: readonly string[],
  settings: readonly string[] = [],
): Promise<Servers> {
  const servers = await prepareServers(distribution, addresses, settings);
  addresses.forEach((address) => servers.start(address));
  await Promise.all(addresses.map((address) => servers.serving(address)));
  return servers;
}
