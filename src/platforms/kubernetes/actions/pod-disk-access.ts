// Lets the shared code read and keep the files of a pod, through a second pod if its own container does not run.

import type { Address } from '../../../model/ensemble.js';
import type { Transport } from '../../../remote/transport.js';
import { type DiskAccess, diskAccessOf } from '../../../servers/storage/disk-access.js';
import { clusterObserver } from '../../../servers/member/cluster-observer.js';
import { kubectlLine } from '../api/kubectl.js';
import type { SetHosts } from '../observe/set-hosts.js';
import { secondPodName } from './second-pod.js';

/** A host of a script is a pod, or a name that begins with it. */
export function podOf(host: string): Address {
  return host.split('.')[0] ?? '';
}

/** Runs the commands for the members in `stopped` in their second pods. */
export function throughSecondPods({ transport }: SetHosts, stopped: ReadonlySet<Address>): Transport {
  return {
    run: (host, command, options) =>
      transport.run(stopped.has(podOf(host)) ? secondPodName(podOf(host)) : host, command, options),
    close: () => Promise.resolve(),
  };
}

export function execPrefix({ kubernetes, found }: SetHosts, pod: Address): string {
  return kubectlLine(kubernetes, 'exec', pod, '-c', found.container, '--');
}

export function podDiskAccess(hosts: SetHosts, transport: Transport, signal: AbortSignal): DiskAccess {
  const { cluster, reach } = hosts;
  const plain = clusterObserver(cluster, hosts.transport, reach);
  const access = diskAccessOf({ cluster, transport, signal }, reach, (address) =>
    plain.observeService(address, signal),
  );
  return { ...access, commandPrefix: (pod) => execPrefix(hosts, pod) };
}
