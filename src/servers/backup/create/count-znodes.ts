// Counts the znodes of an archive from the bytes that pass on their way into it. A failure of the count stops no backup.

import { PassThrough } from 'node:stream';
import type { DiskFile } from '../../storage/disk/disk-files.js';
import { FormatError } from '../../storage/formats/byte-window.js';
import { TreeReader } from '../../storage/tree/read-tree.js';
import type { ChosenPart, ChosenParts } from './choose-file-parts.js';
import { type ZnodeFall, ZnodeHistory } from './znode-count-drop.js';

export type ZnodeCount =
  | { readonly kind: 'counted'; readonly znodes: number; readonly fall: ZnodeFall | null }
  | { readonly kind: 'unknown'; readonly reason: string };

/** The needed logs must pass first, the oldest first, and then the needed snapshot. */
export class ZnodeCounter {
  readonly #needed: readonly ChosenPart[];
  readonly #history: ZnodeHistory;
  /** Null when it has finished or failed. It holds each znode that the needed logs change. */
  #reader: TreeReader | null;
  #znodes: number | null = null;
  #failure = 'its snapshot was not read';

  constructor({ needed, older }: Pick<ChosenParts, 'needed' | 'older'>) {
    this.#needed = needed;
    this.#reader = new TreeReader(needed.find(({ file }) => file.kind === 'snapshot')?.file.zxid ?? 0n);
    this.#history = new ZnodeHistory(
      [...needed, ...older].flatMap(({ file, scan }) =>
        scan.kind === 'snapshot' ? [{ file, tail: scan.tail }] : [],
      ),
    );
  }

  /** The function takes the content of each record of this log. */
  recordsOf(log: ChosenPart): (content: Buffer) => void {
    const addToHistory = this.#history.nextLog();
    if (!this.#needed.includes(log)) return addToHistory;
    return (content) => {
      addToHistory(content);
      try {
        this.#reader?.addRecord(content);
      } catch (error) {
        if (!(error instanceof FormatError)) throw error;
        [this.#reader, this.#failure] = [null, error.message];
      }
    };
  }

  /** Gives the same chunks, at the pace of the count. */
  through(snapshot: ChosenPart, chunks: AsyncIterable<Buffer>): AsyncIterable<Buffer> {
    return this.#needed.includes(snapshot) ? this.#counted(snapshot, chunks) : chunks;
  }

  async *#counted(snapshot: ChosenPart, chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    const copy = new PassThrough({ highWaterMark: 1024 ** 2 });
    const counting = this.#finish({ name: snapshot.file.name, chunks: copy }).finally(() => copy.destroy());
    let wake: (() => void) | undefined;
    for (const event of ['drain', 'close', 'error'] as const) copy.on(event, () => wake?.());
    try {
      for await (const chunk of chunks) {
        if (!copy.destroyed && !copy.write(chunk))
          await new Promise<void>((resolve) => void (wake = resolve));
        yield chunk;
      }
    } finally {
      copy.end();
      await counting;
    }
  }

  /** `copied`: the files that the archive has. */
  async result(copied: ReadonlySet<DiskFile>): Promise<ZnodeCount> {
    await this.#finish(null);
    const znodes = this.#znodes;
    if (znodes === null)
      return { kind: 'unknown', reason: `its znodes are not understood: ${this.#failure}` };
    return { kind: 'counted', znodes, fall: this.#history.fallTo(znodes, (file) => copied.has(file)) };
  }

  /** Never rejects: the bytes are not checked yet, so each kind of error is possible. The copy then fails by itself. */
  async #finish(snapshot: Parameters<TreeReader['finish']>[0]): Promise<void> {
    const reader = this.#reader;
    this.#reader = null;
    try {
      if (reader !== null) this.#znodes = (await reader.finish(snapshot)).znodes;
    } catch (error) {
      this.#failure = error instanceof Error ? error.message : String(error);
    }
  }
}
