// The snapshots and logs in a folder of this machine (`--from-folder`).

import { createReadStream } from 'node:fs';
import { readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import {
  type ByteRange,
  type DiskFile,
  type DiskFiles,
  DiskUnknownError,
  epochIn,
  parseFileName,
  UnreadableFileError,
  rangeWithin,
  type StrayFile,
  strayFileAt,
} from './disk-files.js';
import type { DiskUnknown } from './read-disk.js';

/** `path` has the files, or a folder `version-2` with them. Never throws. */
export async function folderDisk(
  path: string,
  signal: AbortSignal,
): Promise<(DiskFiles & { readonly kind: 'listed' }) | DiskUnknown> {
  try {
    const folder = (await readdir(path)).includes('version-2') ? join(path, 'version-2') : path;
    const names = await readdir(folder);
    const files: DiskFile[] = [];
    for (const named of names.flatMap((name) => parseFileName(name) ?? [])) {
      const { size, blocks, mtimeMs, dev, ino } = await stat(join(folder, named.name));
      const bytes = named.kind === 'log' ? Math.min(size, blocks * 512) : size;
      files.push({ ...named, size, bytes, changedAt: Math.round(mtimeMs), identity: `${dev}:${ino}` });
    }
    const strayFiles: StrayFile[] = [];
    for (const stray of names.flatMap((name) => strayFileAt(join(folder, name), 0, files)))
      if (stray.zxid > 0n) strayFiles.push({ ...stray, size: (await stat(stray.path)).size });
    const epoch = async (name: string): Promise<number> =>
      names.includes(name) ? epochIn(await readFile(join(folder, name), 'utf8')) : 0;
    const listing = {
      origin: 'folder',
      files,
      strayFiles,
      absentLogs: [],
      // A folder is never compared with another disk.
      logStarts: [],
      currentEpoch: await epoch('currentEpoch'),
      acceptedEpoch: await epoch('acceptedEpoch'),
      listedAt: Date.now(),
    } as const;
    const open: DiskFiles['open'] = (file, range) => bytesOf(folder, file, range, signal);
    return { kind: 'listed', name: path, listing, open, scanInPlace: null };
  } catch (error) {
    return { kind: 'unknown', reason: messageOf(error) };
  }
}

async function* bytesOf(
  folder: string,
  { name, size }: DiskFile,
  range: ByteRange,
  signal: AbortSignal,
): AsyncGenerator<Buffer> {
  const { from, to } = rangeWithin(range, size);
  if (to === 0) return;
  try {
    const options = { start: from, end: to - 1, highWaterMark: 1024 ** 2, signal };
    yield* createReadStream(join(folder, name), options);
  } catch (error) {
    throw signal.aborted
      ? new DiskUnknownError('the reading was stopped')
      : new UnreadableFileError(messageOf(error));
  }
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
