// Finds a transaction that a quorum has committed just now.

import { accessRemedy } from '../../../clients/zookeeper/access-remedy.js';
import { ownNode, serverReach } from '../../../clients/zookeeper/access.js';
import { replaceData, syncServer } from '../../../clients/zookeeper/client.js';
import { withConnection } from '../../../clients/zookeeper/connection.js';
import { hasCode, ZooKeeperError } from '../../../clients/zookeeper/error.js';
import type { Address } from '../../../model/ensemble.js';
import { withLimit } from '../../../time/limit.js';
import { DiskUnknownError } from '../../storage/disk/disk-files.js';
import type { DiskAccess } from '../../storage/disk-access.js';

const unusedVersion = 2 ** 31 - 1;

/**
 * A zxid that this member has applied, and that is later than each write which any member has acknowledged before this
 * call. Changes no znode. Throws {@link DiskUnknownError}.
 *
 * `sync` alone would not prove that: a leader answers it without a quorum, also after the others have elected a new one.
 * Nor would a new session, with `localSessionsEnabled`. But a refused write is a transaction too, and needs no rights.
 */
export async function committedZxid({ reach, signal: stop }: DiskAccess, member: Address): Promise<bigint> {
  try {
    return await withLimit({ limitMs: 30_000, stop }, ({ signal }) =>
      withConnection({ ...serverReach(reach, member), signal }, async (connection) => {
        try {
          await replaceData(connection, `${ownNode(reach)}/absent`, Buffer.alloc(0), unusedVersion);
        } catch (error) {
          if (!hasCode(error, 'NONODE', 'BADVERSION')) throw error;
        }
        return (await syncServer(connection)).zxid;
      }),
    );
  } catch (error) {
    if (!(error instanceof ZooKeeperError)) throw error;
    const remedy = accessRemedy(error, reach);
    throw new DiskUnknownError(
      `it has confirmed no transaction: ${error.message}${remedy === null ? '' : `. ${remedy}`}`,
    );
  }
}
