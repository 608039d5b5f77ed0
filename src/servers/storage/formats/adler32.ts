// The checksum of snapshots and transaction logs (RFC 1950, section 8.2). Node has no function for it.

const modulus = 65_521;
/** After so many bytes, both sums are still below 2^31. */
const blockBytes = 3800;
/** To make a view takes as long as to sum so many bytes singly. */
const leastForWords = 256;

/** `before`: the checksum of the bytes before these. */
export function adler32(bytes: Uint8Array, before = 1): number {
  const { length } = bytes;
  let low = before & 0xffff;
  let high = before >>> 16;
  let at = 0;
  if (length >= leastForWords) {
    const view = new DataView(bytes.buffer, bytes.byteOffset, length);
    for (const wholeEnd = length - (length % 8); at < wholeEnd; low %= modulus, high %= modulus)
      for (const end = Math.min(at + blockBytes, wholeEnd); at < end; at += 8) {
        const first = view.getInt32(at, true);
        const second = view.getInt32(at + 4, true);
        // Each has two bytes in its two halves. A product then has their weighted sum in its upper half.
        const bytes02 = first & 0xff_00ff;
        const bytes13 = (first >>> 8) & 0xff_00ff;
        const bytes46 = second & 0xff_00ff;
        const bytes57 = (second >>> 8) & 0xff_00ff;
        const weighted =
          Math.imul(bytes02, 0x8_0006) +
          Math.imul(bytes13, 0x7_0005) +
          Math.imul(bytes46, 0x4_0002) +
          Math.imul(bytes57, 0x3_0001);
        high = (high + (low << 3) + (weighted >>> 16)) | 0;
        low = (low + (Math.imul(bytes02 + bytes13 + bytes46 + bytes57, 0x1_0001) >>> 16)) | 0;
      }
  }
  for (; at < length; at += 1) {
    low = (low + (bytes[at] ?? 0)) | 0;
    high = (high + low) | 0;
  }
  return (high % modulus) * 65_536 + (low % modulus);
}
