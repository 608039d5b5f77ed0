// Holds the content of an archive in one temporary file without a name.
//
// So no path in an archive can reach this machine's folders, and no secret of a znode stays behind after `kill -9`.

import { randomUUID } from 'node:crypto';
import { type FileHandle, open, statfs, unlink } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { invariant } from '../../../model/invariant.js';
import { dataSizeWords } from '../../../planner/recovery/recovery-wording.js';
import { type LocalFile, LocalBackupError, chunkBytes } from './local-file.js';

/** Other programs need the file system too. */
const usableShare = 0.9;
const zeros = Buffer.alloc(chunkBytes);
const otherFolder = 'set TMPDIR to a folder with more space, and repeat the command';

export class ScratchFile {
  readonly #name = `succession-${randomUUID()}`;
  #handle: FileHandle | null = null;
  #freeBytes = 0;
  #usedBytes = 0;
  #end = 0;

  /** Stores one file. `claimedBytes`: its size, if the archive tells it. Throws {@link LocalBackupError}. */
  async add(
    about: Pick<LocalFile, 'path' | 'changedAt'>,
    chunks: AsyncIterable<Buffer>,
    claimedBytes = 0,
  ): Promise<LocalFile> {
    const handle = (this.#handle ??= await this.#create().catch(unwritable));
    const [start, usedBefore] = [this.#end, this.#usedBytes];
    this.#requireRoom(usedBefore + claimedBytes);
    for await (const chunk of chunks) {
      this.#requireRoom(usedBefore + this.#end - start + chunk.length);
      // ZooKeeper fills each log with up to 64 MB of zeros. They take no space here.
      if (!chunk.equals(zeros.subarray(0, chunk.length))) {
        for (let at = 0; at < chunk.length;)
          at += (await handle.write(chunk, at, null, this.#end + at).catch(unwritable)).bytesWritten;
        this.#usedBytes += chunk.length;
      }
      this.#end += chunk.length;
    }
    await handle.truncate(this.#end).catch(unwritable);
    return {
      ...about,
      size: this.#end - start,
      bytes: this.#usedBytes - usedBefore,
      identity: `${this.#name}:${start}`,
      async *read(from, to) {
        for (let at = from; at < to;) {
          const wanted = Buffer.allocUnsafe(Math.min(chunkBytes, to - at));
          const { bytesRead } = await handle.read(wanted, 0, wanted.length, start + at);
          invariant(bytesRead > 0, `the temporary file has byte ${at} of ${about.path}`);
          at += bytesRead;
          yield wanted.subarray(0, bytesRead);
        }
      },
    };
  }

  async close(): Promise<void> {
    await this.#handle?.close();
  }

  async #create(): Promise<FileHandle> {
    const { bavail, bsize } = await statfs(tmpdir());
    this.#freeBytes = bavail * bsize;
    const path = join(tmpdir(), this.#name);
    const handle = await open(path, 'wx+', 0o600);
    await unlink(path);
    return handle;
  }

  #requireRoom(bytes: number): void {
    if (bytes <= usableShare * this.#freeBytes) return;
    const clause = `has at least ${dataSizeWords(bytes)} of content, which is too much for the free space of ${dataSizeWords(this.#freeBytes)} in ${tmpdir()}`;
    throw new LocalBackupError(clause, otherFolder, 'not-judged');
  }
}

function unwritable(error: Error): never {
  throw new LocalBackupError(`can't be unpacked in ${tmpdir()}: ${error.message}`, otherFolder, 'not-judged');
}
