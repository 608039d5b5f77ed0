// Finds the last transaction in a part of a transaction log.
//
// A record (`FileTxnLog.append`, the same from 3.4 to 3.9) has: the Adler-32 checksum of its content as 8 bytes, the
// length of the content as 4 bytes, the content, and the byte 0x42. The content begins with the session (8 bytes), the
// client's number of the request (4), the zxid (8), the time (8) and the type (4).

/** `at`: the leader's time of the transaction, in ms since 1970. */
export interface LogRecord {
  readonly zxid: bigint;
  readonly at: number;
}

const prefixBytes = 12;
const headerBytes = 32;
const endOfRecord = 0x42;
/** The latest time that a `Date` can have. */
const maxTimeMs = 8.64e15;
/** Content that looks like many records could keep the search busy. So it sums up at most this multiple of its input. */
const maxPasses = 20;

/**
 * The last record with a right checksum, or null if there is none. `bytes` can begin and end within a record.
 * `firstZxid` is the zxid in the name of the log: no record of the log has a lower one.
 */
export function lastRecordIn(bytes: Buffer, firstZxid: bigint): LogRecord | null {
  let last: LogRecord | null = null;
  let budget = maxPasses * bytes.length;
  for (let at = 0; at + prefixBytes + headerBytes < bytes.length && budget > 0; at += 1) {
    const length = bytes.readInt32BE(at + 8);
    const [start, end] = [at + prefixBytes, at + prefixBytes + length];
    if (length < headerBytes || bytes[end] !== endOfRecord || bytes.readUInt32BE(at) !== 0) continue;
    budget -= length;
    if (adler32(bytes.subarray(start, end)) !== bytes.readUInt32BE(at + 4)) continue;
    const [zxid, time] = [bytes.readBigInt64BE(start + 12), Number(bytes.readBigInt64BE(start + 20))];
    if (zxid < firstZxid) continue;
    last = { zxid, at: Math.min(Math.max(time, 0), maxTimeMs) };
    // The data of a znode can contain a log too. That is no record of this log.
    at = end;
  }
  return budget > 0 || bytes.length === 0 ? last : null;
}

/** RFC 1950, section 8.2. */
export function adler32(bytes: Uint8Array): number {
  let [low, high] = [1, 0];
  for (const byte of bytes) {
    low = (low + byte) % 65_521;
    high = (high + low) % 65_521;
  }
  return high * 65_536 + low;
}
