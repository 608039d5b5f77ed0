// The ledger: a file with every write of the write probe. A resumed run continues it. Verified writes become counts.

import { type FileHandle, open, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import * as z from 'zod';
import { appendAlone } from './sole-writer.js';
import { currentLedgerEntry } from '../../migrations/run-files.js';

const at = z.number();

/** The outcome of one write. Each client counts its writes by `number`, and never repeats one. */
const writeSchema = z.object({
  /** `unknown`: the connection broke. `missing`: it was acknowledged, and a later read did not find it. */
  kind: z.enum(['acknowledged', 'unknown', 'missing']),
  at,
  client: z.number(),
  number: z.number(),
  /** The address that the write went through. */
  via: z.string(),
  /** The transaction that created the node; null unless acknowledged. */
  czxid: z
    .string()
    .regex(/^0x[0-9a-f]+$/)
    .nullable(),
});

/** `count` writes that were acknowledged from `fromMs` to `at` without a noticeable gap, then verified and deleted. */
const countedSchema = z.object({
  kind: z.literal('counted'),
  at,
  fromMs: at,
  count: z.int().min(1),
  longestGapMs: z.number(),
});

/** One line of the ledger. `at` is in ms since the epoch. */
const entrySchema = z.discriminatedUnion('kind', [
  /** A write probe starts. Its nodes are below `<root>/<incarnation>`, a name that no other write probe uses. */
  z.object({ kind: z.literal('start'), at, root: z.string(), incarnation: z.string() }),
  z.object({ kind: z.literal('stop'), at }),
  /**
   * The write probe runs. Written when no other entry shows it. `cutOffMs`: for this long, the tunnels of all its clients
   * have been broken. That time is not measured, so it is no gap.
   */
  z.object({ kind: z.literal('alive'), at, cutOffMs: z.number().min(0).optional() }),
  /** From now on a write is due `everyMs` after the last one; 0: at once. */
  z.object({ kind: z.literal('pace'), at, everyMs: z.number() }),
  /** The wall clock was set by `byMs`; `at` is the new time. Without this entry the jump would look like a gap. */
  z.object({ kind: z.literal('clock'), at, byMs: z.number() }),
  /** These members have all `count` acknowledged writes below `parent`. The nodes are deleted next. */
  z.object({
    kind: z.literal('verified'),
    at,
    parent: z.string(),
    count: z.number(),
    members: z.array(z.string()).readonly(),
  }),
  /** `parent` and all nodes below it are deleted. */
  z.object({ kind: z.literal('deleted'), at, parent: z.string() }),
  countedSchema.refine((entry) => entry.fromMs <= entry.at),
  writeSchema.refine(({ kind, czxid }) => (kind === 'acknowledged') === (czxid !== null)),
]);

export type WriteEntry = Readonly<z.infer<typeof writeSchema>>;
export type CountedEntry = Readonly<z.infer<typeof countedSchema>>;
export type LedgerEntry = Readonly<z.infer<typeof entrySchema>>;

export function isWrite(entry: LedgerEntry): entry is WriteEntry {
  return 'czxid' in entry;
}

/** How many of the counted writes came before `ms`, if they came at an even pace. */
export function countedBefore({ fromMs, at: toMs, count }: CountedEntry, ms: number): number {
  if (ms <= fromMs) return 0;
  return ms > toMs ? count : Math.ceil(((ms - fromMs) * (count - 1)) / (toMs - fromMs));
}

const flushMs = 100;
/** A parent with more children is slow to list. */
const writesPerBucket = 1000;

/** The parent node of a write. Each holds a thousand writes of one client. */
export function bucketPath(root: string, incarnation: string, client: number, number: number): string {
  return `${root}/${incarnation}/${client}-${Math.floor(number / writesPerBucket)}`;
}

/** The node of a client's write. */
export function writePath(root: string, incarnation: string, client: number, number: number): string {
  return `${bucketPath(root, incarnation, client, number)}/${number}`;
}

/** Opens a ledger to append to it, or creates it. Rejects when the file can't be written. */
export async function openLedger(file: string): Promise<LedgerWriter> {
  const handle = await open(file, 'a+', 0o600);
  const { size } = await handle.stat();
  const { buffer } = await handle.read(Buffer.alloc(1), 0, 1, Math.max(0, size - 1));
  return new LedgerWriter(handle, size === 0 || buffer[0] === 0x0a ? '' : '\n');
}

/**
 * Appends entries, and writes them to the file every 100 ms. Writes that a `kill -9` loses are not verified later. After the
 * first failed write to the file, nothing more is appended, and `flush` rejects.
 */
export class LedgerWriter {
  readonly #timer: NodeJS.Timeout;
  #file: FileHandle;
  #lines: string;
  #writing: Promise<void> = Promise.resolve();

  /** Use {@link openLedger}. */
  constructor(file: FileHandle, firstText: string) {
    this.#file = file;
    this.#lines = firstText;
    this.#timer = setInterval(() => void this.flush().catch(() => undefined), flushMs);
  }

  append(entry: LedgerEntry): void {
    this.#lines += `${JSON.stringify(entry)}\n`;
  }

  /** Resolves when the operating system has all entries. */
  flush(): Promise<void> {
    const lines = this.#lines;
    this.#lines = '';
    this.#writing = this.#writeAfter(this.#writing, lines);
    // A later flush reports the failure too, so this promise can be ignored.
    this.#writing.catch(() => undefined);
    return this.#writing;
  }

  /** Resolves when all entries are on the disk, so that they survive a power failure. */
  async save(): Promise<void> {
    await this.flush();
    await this.#file.datasync();
  }

  /**
   * Replaces all entries of `file` in one step, which a crash can't divide. Later entries wait, and follow them. If it rejects,
   * the former entries remain, and appending continues.
   */
  replace(file: string, entries: () => AsyncIterable<LedgerEntry>): Promise<void> {
    const earlier = this.flush();
    const replaced = earlier.then(() => this.#replace(file, entries()));
    this.#writing = replaced.catch(() => earlier);
    this.#writing.catch(() => undefined);
    return replaced;
  }

  async close(): Promise<void> {
    clearInterval(this.#timer);
    try {
      await this.flush();
    } finally {
      await this.#file.close();
    }
  }

  async #replace(file: string, entries: AsyncIterable<LedgerEntry>): Promise<void> {
    const draft = `${file}.new`;
    await rm(draft, { force: true });
    let unused = await open(draft, 'ax+', 0o600);
    try {
      let lines = '';
      for await (const entry of entries) {
        lines += `${JSON.stringify(entry)}\n`;
        if (lines.length < 1 << 16) continue;
        await unused.appendFile(lines);
        lines = '';
      }
      await appendAlone(unused, lines);
      await unused.datasync();
      // After a pause of this process, the file can have the entries of its successor.
      await appendAlone(this.#file, '');
      await rename(draft, file);
      [this.#file, unused] = [unused, this.#file];
      // Otherwise a power failure can bring the former file back, without the entries that `save` has saved since.
      const folder = await open(dirname(file), 'r');
      try {
        await folder.sync();
      } finally {
        await folder.close();
      }
    } finally {
      await unused.close();
      await rm(draft, { force: true });
    }
  }

  async #writeAfter(earlier: Promise<void>, lines: string): Promise<void> {
    await earlier;
    if (lines !== '') await appendAlone(this.#file, lines);
  }
}

/**
 * Reads the entries that a ledger has now. Ignores an incomplete line where a killed process left it: at the
 * end, or before the `start` of the next write probe. Throws for any other malformed line.
 */
export async function* readLedger(file: string): AsyncGenerator<LedgerEntry> {
  const handle = await open(file, 'r');
  try {
    const { size } = await handle.stat();
    if (size === 0) return;
    let number = 0;
    let damagedLine: number | undefined;
    for await (const line of handle.readLines({ autoClose: false, end: size - 1 })) {
      number += 1;
      if (line === '') continue;
      const entry = decodeEntry(line);
      if (entry === undefined) {
        damagedLine ??= number;
        continue;
      }
      if (damagedLine !== undefined && entry.kind !== 'start') {
        throw new Error(`${file}: line ${damagedLine} can't be read`);
      }
      damagedLine = undefined;
      yield entry;
    }
  } finally {
    await handle.close();
  }
}

/** Parses a line; undefined when it is malformed. */
export function decodeEntry(line: string): LedgerEntry | undefined {
  try {
    return entrySchema.safeParse(currentLedgerEntry(JSON.parse(line))).data;
  } catch {
    return undefined;
  }
}
