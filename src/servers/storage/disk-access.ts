import type { ClientReach } from '../../clients/zookeeper/access.js';
import type { DiskOwner } from './disk/host-disk.js';
import type { DiskSite } from './history/ensemble-history.js';
import { serverView, type SiteHosts, type ServerView } from '../host/cluster-spec.js';
import { hostScript } from '../member/host-script.js';

/** The server on this host, for `hostDisk`. */
export function diskOwnerOf(view: ServerView): DiskOwner {
  const { address, dial, dataDirectory: data, dataLogDirectory: log } = view;
  return { address, dial, paths: { data, log }, script: (...parts) => hostScript(view, 'alive', ...parts) };
}

export function diskSiteOf(
  { cluster, transport, signal }: SiteHosts,
  reach: ClientReach,
  observeService: DiskSite['observeService'],
): DiskSite {
  const ownerOf: DiskSite['ownerOf'] = (address) => {
    const view = serverView(cluster, address);
    return view && diskOwnerOf(view);
  };
  return { transport, signal, reach, observeService, ownerOf, canRecover: true };
}
