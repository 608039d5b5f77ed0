import type { Address, Ensemble } from '../../../model/ensemble.js';
import { idOf } from '../../../model/ensemble.js';
import type { ListedObserver } from '../../../engine/contract/observer.js';
import type { Cluster } from '../cluster-file.js';
import { withRole } from '../server-list/seed-files.js';
import { type NewMemberFiles, type ServerFiles, withList } from '../server-list/server-files.js';

/** A server and the list that it gets. */
interface ListOfServer {
  readonly address: Address;
  readonly ensemble: Ensemble;
  readonly observers?: readonly ListedObserver[];
}

/** The files of a new server with these observers, of which it can be one. Without `observers` the same files. */
export function observerFiles(
  cluster: Cluster,
  { address, ensemble, observers }: ListOfServer,
  files: ServerFiles,
): NewMemberFiles {
  if (observers === undefined) return { kind: 'files', files };
  const id = idOf(observers, address);
  const own =
    id === undefined
      ? { ...files, serverId: idOf(ensemble, address) ?? null }
      : withRole({ ...files, serverId: id }, 'observer');
  return withList(address, own, { cluster, ensemble, observers, reader: address });
}
