/** Reads the numbers and strings of LevelDB and of Protocol Buffers. Throws `RangeError` beyond the end. */
export class ByteCursor {
  #rest: Buffer;

  constructor(bytes: Buffer) {
    this.#rest = bytes;
  }

  isAtEnd(): boolean {
    return this.#rest.length === 0;
  }

  take(size: number): Buffer {
    if (size > this.#rest.length) throw new RangeError('a record is cut off');
    const taken = this.#rest.subarray(0, size);
    this.#rest = this.#rest.subarray(size);
    return taken;
  }

  varint(): number {
    let value = 0;
    for (let shift = 0; shift < 49; shift += 7) {
      const byte = this.take(1).readUInt8();
      value += (byte % 128) * 2 ** shift;
      if (byte < 128) return value;
    }
    throw new RangeError('a record has too large a number');
  }

  /** Bytes that follow their length. */
  sized(): Buffer {
    return this.take(this.varint());
  }
}
