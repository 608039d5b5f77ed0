// A znode that lists the backups and kept disks whose transactions the history of this tree contains.
//
// Autopurge deletes the logs that could show this, often within hours. The znode outlasts them, and it vanishes or goes
// back together with the tree: an ensemble that was emptied or reverted does not list the backups of its lost writes.

import { ownNode, serverReach } from '../../../clients/zookeeper/access.js';
import { makeNode, readVersion, replaceData } from '../../../clients/zookeeper/client.js';
import { type Connection, withConnection } from '../../../clients/zookeeper/connection.js';
import type { Address } from '../../../model/ensemble.js';
import { withLimit } from '../../../time/limit.js';
import type { DiskAccess } from '../disk-access.js';

type ClusterSpec = Pick<DiskAccess, 'reach' | 'signal'>;

/** About 10 kB. Each run lists the remaining backups again, so only those of long absent members drop out. */
const maxLines = 200;

/** A line of the znode. */
export function backupLine(run: string, host: Address): string {
  return `${run} ${host}`;
}

/** Empty if the znode is missing or can't be read: the logs must then answer. */
export function readContainedBackups(access: ClusterSpec, leader: Address): Promise<readonly string[]> {
  return onNode(access, leader, async (connection, path) =>
    linesOf((await readVersion(connection, path)).value.data),
  ).catch(() => []);
}

/** Never throws. */
export function addContainedBackups(
  access: ClusterSpec,
  leader: Address,
  lines: readonly string[],
): Promise<void> {
  return onNode(access, leader, async (connection, path) => {
    await makeNode(connection, path);
    const { data, version } = (await readVersion(connection, path)).value;
    const all = [...new Set([...lines, ...linesOf(data)])].slice(0, maxLines);
    await replaceData(connection, path, Buffer.from(all.join('\n')), version);
  }).catch(() => undefined);
}

function linesOf(data: Buffer): readonly string[] {
  return data
    .toString()
    .split('\n')
    .filter((line) => line !== '');
}

function onNode<Result>(
  { reach, signal: stop }: ClusterSpec,
  leader: Address,
  work: (connection: Connection, path: string) => Promise<Result>,
): Promise<Result> {
  return withLimit({ limitMs: 10_000, stop }, ({ signal }) =>
    withConnection({ ...serverReach(reach, leader), signal }, (connection) =>
      work(connection, `${ownNode(reach)}/backups`),
    ),
  );
}
