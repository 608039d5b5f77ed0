// Keeps the server list in a backup from reaching clients. Pure.
//
// From 3.5, the tree has the server list in /zookeeper/config. A follower writes its own list there when it joins. Without
// reconfigEnabled, a leader serves the list that it has loaded, and Curator's clients then move to those servers. No client may
// write that znode. So all servers get one more log, with one transaction that empties it. No digest covers that znode.

import { encodeBytes, encodeInt, encodeLong, encodeText } from '../../../clients/zookeeper/jute.js';
import { configurationNode } from '../../../clients/zookeeper/reconfigure.js';
import { compareVersions } from '../../../model/change/upgrade.js';
import type { Recovery, RecoveryChoice } from '../../../planner/recovery/recovery.js';
import { logWithRecords, digestVersion, transactionHeader } from '../../storage/formats/log-format.js';
import { transactionTypes } from '../../storage/formats/transaction-format.js';

interface ClearingLog {
  readonly zxid: bigint;
  readonly bytes: Buffer;
}

/** The first zxid of the recovery's own epoch, which no leader has had. Null: the source is on a host, or there is no such znode. */
export function clearingZxid(version: string, { source, epoch }: RecoveryChoice): bigint | null {
  return 'path' in source && compareVersions(version, '3.5.0') >= 0 ? (BigInt(epoch) << 32n) + 1n : null;
}

/** `digest`: that of the tree before this log, if it is known. */
export function clearingLog(
  version: string,
  { observedAt: at }: Recovery,
  choice: RecoveryChoice,
  digest: string | null,
): ClearingLog | null {
  const zxid = clearingZxid(version, choice);
  if (zxid === null) return null;
  const header = transactionHeader({ session: 0n, zxid, at, type: transactionTypes.setData });
  // No data, and the version -1 that a server gives this znode.
  const body = [encodeText(configurationNode), encodeBytes(Buffer.alloc(0)), encodeInt(-1)];
  const ending = digest === null ? [] : [encodeInt(digestVersion), encodeLong(BigInt(digest))];
  return { zxid, bytes: logWithRecords([Buffer.concat([header, ...body, ...ending])]) };
}
