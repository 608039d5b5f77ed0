import type { ClientReach } from '../../clients/zookeeper/access.js';
import type { Outcome } from '../../engine/contract/platform.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import type { HostClient } from '../host/run-script.js';
import type { DiskOwner } from './disk/host-disk.js';
import { serverView, type ClusterClient, type ClusterSpec, type ServerView } from '../host/cluster-spec.js';
import { hostScript } from '../member/host-script.js';

/** How a platform reaches the servers and disks of its members. */
export interface DiskAccess extends HostClient, Pick<ClusterSpec, 'unread'> {
  readonly reach: ClientReach;
  readonly observeService: (address: Address) => Promise<ServiceObservation>;
  /** Undefined: no command can reach that host. */
  readonly ownerOf: (address: Address) => DiskOwner | undefined;
  /** Whether the platform has `succession recover`. */
  readonly canRecover: boolean;
  /** Waits for an earlier script or `--while-stopped` on that host. A failure says how to end it. */
  readonly awaitIdle?: (address: Address) => Promise<Outcome | undefined>;
  /** What the operator types before a command for this member. Absent: the operator logs in. */
  readonly commandPrefix?: ((address: Address) => string) | undefined;
}

/** The server on this host, for `hostDisk`. */
export function diskOwnerOf(view: ServerView): DiskOwner {
  const { address, dial, dataDirectory: data, dataLogDirectory: log } = view;
  return { address, dial, paths: { data, log }, script: (...parts) => hostScript(view, 'alive', ...parts) };
}

export function diskAccessOf(
  { cluster, transport, signal }: ClusterClient,
  reach: ClientReach,
  observeService: DiskAccess['observeService'],
): DiskAccess {
  const ownerOf: DiskAccess['ownerOf'] = (address) => {
    const view = serverView(cluster, address);
    return view && diskOwnerOf(view);
  };
  return { transport, signal, reach, observeService, ownerOf, unread: cluster.unread, canRecover: true };
}
