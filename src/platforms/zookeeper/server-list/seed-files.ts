// Turns the files of a member into those of an observer, and back.

import { type Address, ensembleOf, type Ensemble } from '../../../model/ensemble.js';
import type { Cluster } from '../cluster-file/cluster-file.js';
import {
  propertyKey,
  lineEndOf,
  propertyLines,
  settingsIn,
} from '../../../servers/member/zoo-cfg/properties.js';
import { valueWithRole } from './rewrite-list.js';
import { listOf, type ServerFiles } from '../../../servers/member/zoo-cfg/server-files.js';
import { type NewMemberFiles, withList } from './with-list.js';

/** An observer that no other server knows, and the members that it copies the data from. */
interface Seed {
  readonly address: Address;
  readonly id: number;
  readonly ensemble: Ensemble;
}

/** `files`: those that the server will have as a member. Its own settings stay, so the seed tries them. */
export function seedFiles(
  cluster: Cluster,
  files: ServerFiles,
  { address, id, ensemble }: Seed,
): NewMemberFiles {
  const list = ensembleOf([...ensemble, { id, address }]);
  const listed = withList(address, files, { cluster, ensemble: list, reader: address });
  if (listed.kind !== 'files') return listed;
  const observer = withRole({ ...listed.files, serverId: id }, 'observer');
  return { kind: 'files', files: ensemble.length > 1 ? observer : withVotingLine(observer) };
}

/**
 * ZooKeeper refuses an observer beside a single voter. So the server that tests the second host of an
 * ensemble has the line of a voter. That is safe: alone it is no quorum of two, and no other server counts
 * its id. ZooKeeper takes the role from the line. `peerType` stays only to mark the files as those of a seed.
 */
function withVotingLine({ zooCfg, dynamic, serverId }: ServerFiles): ServerFiles {
  return {
    zooCfg: { ...zooCfg, text: ownLineAs(zooCfg.text, serverId, 'participant') },
    dynamic: dynamic && { ...dynamic, text: ownLineAs(dynamic.text, serverId, 'participant') },
    serverId,
  };
}

/** The files of an observer with its own line as a voter's; null: the server is no observer. */
export function asVoter(cluster: Cluster, address: Address, files: ServerFiles): ServerFiles | null {
  const list = listOf(cluster, address, files);
  const own = list.kind === 'list' ? list.servers.find((server) => server.address === address) : undefined;
  const isMarked =
    list.kind === 'list' &&
    list.servers.length === 2 &&
    settingsIn(files.zooCfg.text).get('peerType') === 'observer';
  return own?.role === 'observer' || (own !== undefined && isMarked) ? withRole(files, 'participant') : null;
}

/** Changes the server's own line, if there is one, and `peerType`. */
export function withRole(files: ServerFiles, role: 'observer' | 'participant'): ServerFiles {
  const { zooCfg, dynamic, serverId } = files;
  const lineEnd = lineEndOf(zooCfg.text);
  const settings = propertyLines(zooCfg.text)
    .filter((line) => propertyKey(line) !== 'peerType')
    .map((line) => line.text)
    .join('');
  const ended = settings === '' || /[\r\n]$/.test(settings) ? settings : settings + lineEnd;
  const text = role === 'observer' ? `${ended}peerType=observer${lineEnd}` : settings;
  return {
    zooCfg: { ...zooCfg, text: ownLineAs(text, serverId, role) },
    dynamic: dynamic === null ? null : { ...dynamic, text: ownLineAs(dynamic.text, serverId, role) },
    serverId,
  };
}

/** A voter names its role if others do. */
function ownLineAs(text: string, id: number | null, role: 'observer' | 'participant'): string {
  const lines = propertyLines(text);
  const isNamed = lines.some(({ property }) => /^[^;]*:participant/i.test(property?.value ?? ''));
  return lines
    .map((line) => {
      if (line.property?.key !== `server.${id}`) return line.text;
      const value = valueWithRole(line.property.value, role === 'observer' || isNamed ? role : null);
      return `server.${id}=${value}${/[\r\n]*$/.exec(line.text)?.[0] ?? ''}`;
    })
    .join('');
}
