import { canonicalHost, type NameServer } from '../../../clients/zookeeper/server-lines.js';
import type { Address } from '../../../model/ensemble.js';
import { hostListed, type ClusterSpec } from '../../host/cluster-spec.js';
import { isWildcard } from './named-list.js';

/**
 * Names the servers of the list that the server `self` has. Its own line can hold a wildcard, or an address
 * that only it uses, such as that of a network card behind a translated one. Other lines must hold an address
 * that leads to the server.
 */
export function namesFor(cluster: ClusterSpec, self: Address): NameServer {
  return (addresses, isOwn) => {
    const known = addresses.flatMap((address) => hostListed(cluster, address) ?? [])[0];
    // A member that has moved can have the address of its new machine on its own line.
    if (known !== undefined) return isOwn && known.takesOver === self ? self : known.address;
    if (isOwn) return self;
    const first = addresses[0]?.host ?? '';
    return isWildcard(first) ? null : canonicalHost(first);
  };
}
