// ZooKeeper's wire format, Jute.

/** A malformed answer. Close the connection after it. */
export class WireFormatError extends Error {
  override readonly name = 'WireFormatError';
}

/** A 32 bit signed integer. */
export function encodeInt(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeInt32BE(value);
  return bytes;
}

/** A 64 bit signed integer. */
export function encodeLong(value: bigint): Buffer {
  const bytes = Buffer.allocUnsafe(8);
  bytes.writeBigInt64BE(value);
  return bytes;
}

/** The flag `false`. */
export const noFlag = Buffer.from([0]);

/** Length, then the bytes. */
export function encodeBytes(value: Uint8Array): Buffer {
  return Buffer.concat([encodeInt(value.length), value]);
}

/** Length in bytes, then UTF-8. */
export function encodeText(value: string): Buffer {
  const length = Buffer.byteLength(value);
  const bytes = Buffer.allocUnsafe(4 + length);
  bytes.writeInt32BE(length);
  bytes.write(value, 4);
  return bytes;
}

/** A frame: the length of all parts, then the parts. */
export function encodeFrame(parts: readonly Uint8Array[]): Buffer {
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  return Buffer.concat([encodeInt(length), ...parts], length + 4);
}

/** Reads one frame's content from front to back. Every read throws {@link WireFormatError} past the end. */
export class JuteReader {
  readonly #bytes: Buffer;
  #offset = 0;

  constructor(bytes: Buffer) {
    this.#bytes = bytes;
  }

  readFlag(): boolean {
    return this.#bytes[this.#advance(1)] !== 0;
  }

  readInt(): number {
    return this.#bytes.readInt32BE(this.#advance(4));
  }

  readLong(): bigint {
    return this.#bytes.readBigInt64BE(this.#advance(8));
  }

  /** The bytes; none for a null buffer, which the wire writes as length -1. */
  readBytes(): Buffer {
    return this.readBytesOrNull() ?? Buffer.alloc(0);
  }

  readBytesOrNull(): Buffer | null {
    const length = this.readInt();
    if (length < 0) return null;
    const start = this.#advance(length);
    return this.#bytes.subarray(start, start + length);
  }

  readText(): string {
    return this.readBytes().toString('utf8');
  }

  readTexts(): readonly string[] {
    const count = Math.max(0, this.readInt());
    // Each text has at least the four bytes of its length. A larger count is malformed, and must not allocate memory.
    if (count > (this.#bytes.length - this.#offset) / 4) {
      throw new WireFormatError(`${count} texts announced in ${this.#bytes.length - this.#offset} bytes`);
    }
    return Array.from({ length: count }, () => this.readText());
  }

  #advance(length: number): number {
    const start = this.#offset;
    if (start + length > this.#bytes.length) {
      throw new WireFormatError(`${length} bytes expected at ${start} of ${this.#bytes.length}`);
    }
    this.#offset += length;
    return start;
  }
}

/** Splits a byte stream into frames. Throws {@link WireFormatError} on a length that no server sends. */
export class FrameSplitter {
  /** The longest frame to accept. */
  limitBytes: number;
  /** The bytes of the next frame. They are joined only when the frame is complete, so that many small chunks take linear time. */
  #pieces: Buffer[] = [];
  #length = 0;
  /** Bytes needed for the next step: a length, or the frame whose length is known. */
  #needed = 4;

  constructor(limitBytes: number) {
    this.limitBytes = limitBytes;
  }

  /** The frames that are complete with this chunk, in order. */
  push(chunk: Buffer): readonly Buffer[] {
    this.#pieces.push(chunk);
    this.#length += chunk.length;
    if (this.#length < this.#needed) return [];
    const bytes = this.#pieces.length === 1 ? chunk : Buffer.concat(this.#pieces, this.#length);
    this.#needed = 4;
    const frames: Buffer[] = [];
    let offset = 0;
    while (bytes.length - offset >= 4) {
      const length = bytes.readInt32BE(offset);
      if (length < 0 || length > this.limitBytes) throw new WireFormatError(`frame of ${length} bytes`);
      if (bytes.length - offset - 4 < length) {
        this.#needed = 4 + length;
        break;
      }
      frames.push(bytes.subarray(offset + 4, offset + 4 + length));
      offset += 4 + length;
    }
    this.#pieces = [bytes.subarray(offset)];
    this.#length = bytes.length - offset;
    return frames;
  }
}
