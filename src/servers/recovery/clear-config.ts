// Keeps the server list in a backup from reaching clients. Pure.
//
// From 3.5, the tree has the server list in /zookeeper/config. A follower writes its own list there when it joins. Without
// reconfigEnabled, a leader serves the list that it has loaded, and Curator's clients then move to those servers. No client may
// write that znode. So all servers get one more log, with one transaction that empties it. No digest covers that znode.

import { configurationNode } from '../../clients/zookeeper/reconfigure.js';
import { compareVersions } from '../../model/change/upgrade.js';
import type { Recovery, RecoveryChoice } from '../../planner/recovery/recovery.js';
import { logWithRecord, digestVersion } from '../disk/formats/log-format.js';

const setData = 5;

interface ClearingLog {
  readonly zxid: bigint;
  readonly bytes: Buffer;
}

/** The first zxid of the recovery's own epoch, which no leader has had. Null: the source is on a host, or there is no such znode. */
export function clearingZxid(version: string, { source, epoch }: RecoveryChoice): bigint | null {
  return 'path' in source && compareVersions(version, '3.5.0') >= 0 ? (BigInt(epoch) << 32n) + 1n : null;
}

export function clearingLog(
  version: string,
  { observedAt }: Recovery,
  choice: RecoveryChoice,
): ClearingLog | null {
  const zxid = clearingZxid(version, choice);
  if (zxid === null) return null;
  const digest = choice.source.integrity?.digest ?? null;
  const header = [long(0n), int(0), long(zxid), long(BigInt(Math.round(observedAt))), int(setData)];
  // No data, and the version -1 that a server gives this znode.
  const body = [int(configurationNode.length), Buffer.from(configurationNode), int(0), int(-1)];
  const ending = digest === null ? [] : [int(digestVersion), long(BigInt(digest))];
  return { zxid, bytes: logWithRecord(Buffer.concat([...header, ...body, ...ending])) };
}

function int(value: number): Buffer {
  return long(BigInt(value)).subarray(4);
}

function long(value: bigint): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}
