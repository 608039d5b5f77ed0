// The checksum of snapshots and transaction logs (RFC 1950, section 8.2). Node has no function for it.

/** After so many bytes, both sums are still below 2^31. */
const blockBytes = 3800;

/** `before`: the checksum of the bytes before these. */
export function adler32(bytes: Uint8Array, before = 1): number {
  let [low, high] = [before & 0xffff, before >>> 16];
  for (let at = 0; at < bytes.length;) {
    for (const end = Math.min(at + blockBytes, bytes.length); at < end; at += 1) {
      low = (low + (bytes[at] ?? 0)) | 0;
      high = (high + low) | 0;
    }
    low %= 65_521;
    high %= 65_521;
  }
  return high * 65_536 + low;
}
