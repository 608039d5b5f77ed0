import type { DiskOwner } from '../../../servers/disk/host-disk.js';
import type { DiskSite } from '../../../servers/history/served-history.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { hostScript } from './host-script.js';
import { clientReach, type HostView, hostView } from './host-view.js';

/** The server on this host, for `hostDisk`. */
export function diskOwnerOf(view: HostView): DiskOwner {
  const { address, dial, dataDirectory: data, dataLogDirectory: log } = view;
  return { address, dial, paths: { data, log }, script: (...parts) => hostScript(view, 'alive', ...parts) };
}

export function diskSiteOf(
  { cluster, transport, signal }: ClusterHosts,
  observeService: DiskSite['observeService'],
): DiskSite {
  const ownerOf: DiskSite['ownerOf'] = (address) => {
    const view = hostView(cluster, address);
    return view && diskOwnerOf(view);
  };
  return { transport, signal, reach: clientReach(cluster), observeService, ownerOf, canRecover: true };
}
