// Reads a file of any size in order, and holds only the bytes that its caller looks at.

/** The bytes of a file are not what its format demands. */
export class FormatError extends Error {}

const oneLong = new DataView(new ArrayBuffer(8));

/** As `bytes.readBigInt64BE(at)`, which takes several times as long. Throws a `RangeError` at their end. */
export function longIn(bytes: Buffer, at: number): bigint {
  oneLong.setInt32(0, bytes.readInt32BE(at));
  oneLong.setInt32(4, bytes.readInt32BE(at + 4));
  return oneLong.getBigInt64(0);
}

/** The unread bytes begin at `bytes[at]`. */
export class ByteWindow {
  bytes: Buffer = Buffer.alloc(0);
  at = 0;
  /** The place of `bytes[0]` in the file. */
  #start: number;
  readonly #chunks: AsyncIterator<Buffer>;

  /** `start`: the place of the first chunk in the file. */
  constructor(chunks: AsyncIterable<Buffer>, start = 0) {
    this.#chunks = chunks[Symbol.asyncIterator]();
    this.#start = start;
  }

  /** The place of the next unread byte in the file. */
  get place(): number {
    return this.#start + this.at;
  }

  /** How many unread bytes the window holds. */
  get held(): number {
    return this.bytes.length - this.at;
  }

  /** Reads until the window holds `count` unread bytes. False: the file ends before that. */
  async hold(count: number): Promise<boolean> {
    const added: Buffer[] = [];
    for (let { held } = this; held < count;) {
      const next = await this.#chunks.next();
      if (next.done === true) break;
      added.push(next.value);
      held += next.value.length;
    }
    if (added.length > 0) {
      const [only] = this.held === 0 && added.length === 1 ? added : [];
      this.bytes = only ?? Buffer.concat([this.bytes.subarray(this.at), ...added]);
      this.#start += this.at;
      this.at = 0;
    }
    return this.held >= count;
  }

  /** The next `count` bytes. Throws {@link FormatError} if the file ends before them. */
  async take(count: number): Promise<Buffer> {
    if (count < 0 || !(await this.hold(count))) throw new FormatError('it ends too early');
    this.at += count;
    return this.bytes.subarray(this.at - count, this.at);
  }

  /** Like {@link take}, but never holds these bytes all at once. */
  async skip(count: number): Promise<void> {
    for (let left = count; left > 0;) left -= (await this.take(Math.min(left, this.held || 1))).length;
  }

  /** Ends the transfer of a file that was not read to its end. */
  async close(): Promise<void> {
    await this.#chunks.return?.();
  }
}
