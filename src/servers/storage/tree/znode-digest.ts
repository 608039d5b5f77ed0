// ZooKeeper's digest of a tree: the sum of one CRC-32 for each znode (`DigestCalculator`, version 2). Pure.

import type { ZnodeStat } from '../formats/snapshot-tree.js';

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte;
  for (let bit = 0; bit < 8; bit += 1) crc = crc & 1 ? (crc >>> 1) ^ 0xed_b8_83_20 : crc >>> 1;
  return crc;
});

/** Node has `zlib.crc32` only from 20.15. */
function withBytes(start: number, bytes: Uint8Array): number {
  let crc = start;
  for (let index = 0; index < bytes.length; index += 1)
    crc = (crc >>> 8) ^ (table[(crc ^ (bytes[index] ?? 0)) & 0xff] ?? 0);
  return crc;
}

/**
 * The part of the CRC that the path and the value give, so that nobody needs to keep the value. A server takes the path
 * in the character set of its Java. Where that is not UTF-8, a path with other characters than ASCII gets another digest.
 */
export function valueCrc(path: string, data: Buffer): number {
  return withBytes(withBytes(-1, Buffer.from(path)), data);
}

const statBytes = new Uint8Array(60);
const statView = new DataView(statBytes.buffer);

/** `crc`: see {@link valueCrc}. */
export function znodeDigest(path: string, crc: number, stat: ZnodeStat): bigint {
  if (path.startsWith('/zookeeper/')) return 0n;
  for (const [index, value] of [stat.czxid, stat.mzxid, stat.pzxid, stat.ctime, stat.mtime].entries())
    statView.setBigInt64(8 * index, value);
  statView.setInt32(40, stat.version);
  statView.setInt32(44, stat.cversion);
  statView.setInt32(48, stat.aversion);
  statView.setBigInt64(52, stat.ephemeralOwner);
  return BigInt(~withBytes(crc, statBytes) >>> 0);
}
