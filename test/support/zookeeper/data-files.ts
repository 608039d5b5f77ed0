// Snapshots and transaction logs as ZooKeeper writes them, for tests without a server.

import { deflateSync } from 'node:zlib';

/** One record of a log. Its time is 1000 ms times the counter of its zxid. */
export function logRecord(zxid: bigint, data: Buffer = Buffer.from('data')): Buffer {
  const header = Buffer.alloc(32);
  header.writeBigInt64BE(zxid, 12);
  header.writeBigInt64BE((zxid & 0xffff_ffffn) * 1000n, 20);
  const content = Buffer.concat([header, data]);
  const prefix = Buffer.alloc(12);
  // A zlib stream ends with the Adler-32 of its content.
  deflateSync(content).subarray(-4).copy(prefix, 4);
  prefix.writeInt32BE(content.length, 8);
  return Buffer.concat([prefix, content, Buffer.from('B')]);
}

/** A log with its header, these records, and zeros. */
export function logFile(...records: readonly Buffer[]): Buffer {
  return Buffer.concat([
    Buffer.from('ZKLG\0\0\0\x02\0\0\0\0\0\0\0\0', 'latin1'),
    ...records,
    Buffer.alloc(300_000),
  ]);
}

/** It ends as a complete snapshot does. */
export const completeSnapshot: Buffer = Buffer.from('ZKSN tree \0\0\0\x01/', 'latin1');
