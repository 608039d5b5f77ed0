// Snapshots and transaction logs as ZooKeeper writes them, for tests without a server.

import { deflateSync } from 'node:zlib';

/** As a long. A zlib stream ends with the Adler-32 of its content. */
const sumOf = (bytes: Buffer): Buffer => Buffer.concat([Buffer.alloc(4), deflateSync(bytes).subarray(-4)]);

/** One record of a log, which closes a session. Its time is 1000 ms times the counter of its zxid. */
export function logRecord(zxid: bigint, data: Buffer = Buffer.from('data')): Buffer {
  const header = Buffer.alloc(32);
  header.writeBigInt64BE(zxid, 12);
  header.writeBigInt64BE((zxid & 0xffff_ffffn) * 1000n, 20);
  header.writeInt32BE(-11, 28);
  return recordOf(Buffer.concat([header, data]));
}

export function recordOf(content: Buffer): Buffer {
  const prefix = Buffer.alloc(12);
  sumOf(content).copy(prefix);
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

/** These bytes with the seal of a snapshot. */
export function sealed(...parts: readonly Buffer[]): Buffer {
  return Buffer.concat([...parts, sumOf(Buffer.concat(parts)), Buffer.from('\0\0\0\u0001/')]);
}

/** It has the right checksum and the end of a complete snapshot, but no real tree. */
export const completeSnapshot: Buffer = sealed(Buffer.from('ZKSN and a tree'));
