// The files of a standalone server. It needs no server line, no `myid`, and no limits for other servers.

import type { Address, Member } from '../../../model/ensemble.js';
import type { ClusterSpec } from '../../host/cluster-spec.js';
import type { ListFile } from './server-files.js';
import { type ListedServer, readServerList } from './server-list.js';

/**
 * The server lines with which a server starts standalone: none, or one. Null: it starts as a member of an
 * ensemble, or not at all. With `standaloneEnabled=false`, one line is an ensemble.
 */
export function standaloneLines({ text, format }: ListFile): readonly ListedServer[] | null {
  const list = readServerList(text, format);
  const isAlone = list.kind === 'list' && list.servers.length <= 1 && format.isNeverStandalone !== true;
  return isAlone ? list.servers : null;
}

/**
 * The standalone server of a cluster with one member. Such a server ignores `myid`, so its id is that of its
 * server line, or else that in the cluster file. Null: the host is not that member, or its file is that of an
 * ensemble. The address matters because a new member can have a file without server lines too, from its
 * package.
 */
export function standaloneMember({ ensemble }: ClusterSpec, address: Address, file: ListFile): Member | null {
  const [only, ...others] = ensemble;
  const lines = only?.address === address && others.length === 0 ? standaloneLines(file) : null;
  return only === undefined || lines === null ? null : { id: lines[0]?.id ?? only.id, address };
}
