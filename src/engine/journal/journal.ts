// Writes the journal of a run: JSON lines that are only appended.
//
// The run records its intent, waits until the disk has that line, and only then changes a host. So after a
// crash at any moment, the journal names every change that can have happened.

import { type FileHandle, mkdir, open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { visible } from '../../model/visible.js';
import type { JournalRecord, RunEvent } from './events.js';
import { firstDigest, lineDigest, readJournalLines } from './read-journal.js';

/** The journal can't be written, so the run must not change anything. */
export class JournalUnwritableError extends Error {
  override readonly name = 'JournalUnwritableError';
  /** What the operator must do before the run can continue. */
  readonly remedy: string;

  constructor(message: string, { remedy = 'Make room on that disk', ...options }: UnwritableOptions = {}) {
    super(message, options);
    this.remedy = remedy;
  }
}

interface UnwritableOptions extends ErrorOptions {
  readonly remedy?: string;
}

/**
 * An open journal. The caller must hold the process lock of the run's folder. Each line is written and synced
 * alone: that takes 0.27 ms with fdatasync, so batches would gain nothing.
 */
export class Journal {
  readonly #file: string;
  readonly #handle: FileHandle;
  readonly #now: () => number;
  readonly #elapsedMs: () => number;
  /** `now - elapsedMs` at the last record. The difference changes only when the wall clock is set. */
  #aheadMs: number;
  readonly #onRecord: (record: JournalRecord) => void;
  #seq: number;
  #previous: string;
  /** The size of the file, in bytes, up to the end of the last complete record. */
  #length: number;
  /** After an append has failed: the most bytes that it can have left behind the last complete record. */
  #remains = 0;
  #queue: Promise<unknown> = Promise.resolve();

  private constructor(
    file: string,
    handle: FileHandle,
    { seq, previous, length }: { readonly seq: number; readonly previous: string; readonly length: number },
    options: JournalOptions,
  ) {
    this.#file = file;
    this.#handle = handle;
    this.#seq = seq;
    this.#previous = previous;
    this.#length = length;
    this.#now = options.now;
    this.#elapsedMs = options.elapsedMs ?? options.now;
    this.#aheadMs = this.#now() - this.#elapsedMs();
    this.#onRecord = options.onRecord;
  }

  /** Creates a journal. Throws `JournalUnwritableError`, also when the file exists. */
  static async create(file: string, options: JournalOptions): Promise<Journal> {
    return writing(async () => {
      await mkdir(dirname(file), { recursive: true, mode: 0o700 });
      const handle = await open(file, 'ax', 0o600);
      await syncFolder(dirname(file));
      return new Journal(file, handle, { seq: 0, previous: firstDigest, length: 0 }, options);
    });
  }

  /**
   * Opens an existing journal. If a crash has left half a line at its end, that part is removed.
   * Throws `JournalUnwritableError`, also when the journal is damaged.
   */
  static async continue(file: string, options: JournalOptions): Promise<Journal> {
    return writing(async () => {
      const handle = await open(file, 'r+');
      try {
        const { reading, previous, bytes: length } = await readJournalLines(handle);
        if (reading.kind !== 'read') throw new Error('it is damaged');
        if ((await handle.stat()).size > length) await handle.truncate(length);
        return new Journal(
          file,
          await open(file, 'a'),
          { seq: reading.records.length, previous, length },
          options,
        );
      } finally {
        await handle.close();
      }
    });
  }

  /** Writes one record and waits until the disk has it. Throws `JournalUnwritableError`. */
  append(event: RunEvent): Promise<JournalRecord> {
    const turn = this.#queue.then(() => this.#write(event));
    this.#queue = turn.catch(() => undefined);
    return turn;
  }

  /** By how much the wall clock was set since the last record. Rounding and scheduling explain up to 1 s. */
  #clockChange(): Pick<JournalRecord, 'clockSetMs'> {
    const aheadMs = this.#now() - this.#elapsedMs();
    const clockSetMs = Math.round(aheadMs - this.#aheadMs);
    if (Math.abs(clockSetMs) < 1000) return {};
    this.#aheadMs = aheadMs;
    return { clockSetMs };
  }

  async #write(event: RunEvent): Promise<JournalRecord> {
    const record: JournalRecord = {
      seq: this.#seq,
      at: new Date(this.#now()).toISOString(),
      previous: this.#previous,
      ...this.#clockChange(),
      ...event,
    };
    // Text from hosts can contain control characters, and a person can print this file on a terminal.
    const line = visible(JSON.stringify(record));
    const bytes = Buffer.byteLength(line) + 1;
    await writing(async () => {
      await this.#cutRemains();
      this.#remains = bytes;
      await this.#handle.appendFile(`${line}\n`);
      await this.#handle.datasync();
    }, this.#file);
    this.#remains = 0;
    this.#length += bytes;
    this.#seq += 1;
    this.#previous = lineDigest(line);
    this.#onRecord(record);
    return record;
  }

  /**
   * Removes the part of a line that a failed append has left, for example on a full disk. Any other change of
   * the size comes from another process, and a further record would break the chain of digests.
   */
  async #cutRemains(): Promise<void> {
    const { size } = await this.#handle.stat();
    if (size === this.#length) return;
    if (size < this.#length || size > this.#length + this.#remains)
      throw new JournalUnwritableError('another process writes to it', {
        remedy: 'Stop one of the processes',
      });
    await this.#handle.truncate(this.#length);
  }

  async close(): Promise<void> {
    await this.#queue;
    await this.#handle.close();
  }
}

export interface JournalOptions {
  /** The time in ms since 1970. */
  readonly now: () => number;
  /** A time in ms from a clock that is never set. Without it, the journal can't notice that `now` was set. */
  readonly elapsedMs?: () => number;
  /** Called after each record is on disk. */
  readonly onRecord: (record: JournalRecord) => void;
}

/** A new file survives a power failure only if its folder is synced too. */
async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, 'r');
  await handle.sync();
  await handle.close();
}

/** Does `work`, which writes into the folder of a run. Turns its errors into `JournalUnwritableError`. `file`: for the remedy. */
export async function writing<Result>(work: () => Promise<Result>, file?: string): Promise<Result> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof JournalUnwritableError) throw error;
    throw new JournalUnwritableError(error instanceof Error ? error.message : String(error), {
      cause: error,
      ...(file !== undefined && { remedy: `Make room on the disk of ${file}, on this machine` }),
    });
  }
}
