// The checksum of the program `cksum`, which every host has (POSIX.1-2017, "cksum").

const polynomial = 0x04c1_1db7;

const table = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 24;
  for (let bit = 0; bit < 8; bit += 1) crc = crc < 0 ? (crc << 1) ^ polynomial : crc << 1;
  return crc;
});

function withBytes(start: number, bytes: Uint8Array): number {
  let crc = start;
  for (let index = 0; index < bytes.length; index += 1)
    crc = (crc << 8) ^ (table[(crc >>> 24) ^ (bytes[index] ?? 0)] ?? 0);
  return crc;
}

/** The checksum of a stream. */
export class PosixChecksum {
  #crc = 0;
  #length = 0;

  add(bytes: Uint8Array): void {
    this.#crc = withBytes(this.#crc, bytes);
    this.#length += bytes.length;
  }

  /** `CRC BYTES`, as `cksum` prints it for its standard input. The CRC includes the length, lowest byte first. */
  text(): string {
    const length: number[] = [];
    for (let rest = this.#length; rest > 0; rest = Math.floor(rest / 256)) length.push(rest % 256);
    return `${~withBytes(this.#crc, Uint8Array.from(length)) >>> 0} ${this.#length}`;
  }
}

/** `CRC BYTES` of bytes in the memory. */
export function checksumOf(bytes: Uint8Array): string {
  const checksum = new PosixChecksum();
  checksum.add(bytes);
  return checksum.text();
}
