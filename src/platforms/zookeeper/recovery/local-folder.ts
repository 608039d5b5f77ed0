// Reads snapshots and logs that the operator has brought to this machine (`--from-folder`).

import { createReadStream } from 'node:fs';
import { open, readdir, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { Writable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import {
  type DiskContent,
  diskContent,
  type DiskFile,
  diskFile,
  findLastLogged,
  newestFirst,
} from '../../health/disk/disk-content.js';
import { PosixChecksum } from './posix-checksum.js';

/** `folder` has the files: it is the given path, or `version-2` in it. */
export type FolderReading =
  | (DiskContent & { readonly kind: 'read'; readonly folder: string })
  | { readonly kind: 'unknown'; readonly reason: string };

/** Never throws. */
export async function readFolder(path: string): Promise<FolderReading> {
  try {
    const folder = (await readdir(path)).includes('version-2') ? join(path, 'version-2') : path;
    const names = await readdir(folder);
    const files: DiskFile[] = [];
    for (const name of names.filter((one) => diskFile(one, 0, 0) !== null)) {
      const file = diskFile(
        name,
        await usedBytes(folder, name),
        Math.round((await stat(join(folder, name))).mtimeMs),
      );
      if (file !== null) files.push(file);
    }
    const epochText = (name: string): Promise<string> | undefined =>
      names.includes(name) ? readFile(join(folder, name), 'utf8') : undefined;
    const listing = {
      files,
      completeSnapshots: await completeSnapshots(folder, files),
      currentEpoch: await epochText('currentEpoch'),
      acceptedEpoch: await epochText('acceptedEpoch'),
    };
    const logged = await findLastLogged(files, async ({ name, bytes }, _, size) => ({
      bytes: await readRange(join(folder, name), Math.max(0, bytes - size), bytes),
      isWhole: bytes <= size,
    }));
    return { kind: 'read', folder, ...diskContent(path, listing, logged) };
  } catch (error) {
    return { kind: 'unknown', reason: error instanceof Error ? error.message : String(error) };
  }
}

/** Writes a file of {@link readFolder} to `output`, and returns its checksum as `cksum` prints it. Can throw. */
export async function sendLocalFile(
  folder: string,
  { name, bytes }: DiskFile,
  output: Writable,
  signal: AbortSignal,
): Promise<string> {
  const checksum = new PosixChecksum();
  await pipeline(
    createReadStream(join(folder, name), { end: bytes - 1, highWaterMark: 1024 ** 2 }),
    async function* (chunks: AsyncIterable<Buffer>) {
      for await (const chunk of chunks) {
        checksum.add(chunk);
        yield chunk;
      }
    },
    output,
    { signal, end: false },
  );
  return checksum.text();
}

/** The last five bytes of a complete snapshot: the string "/" (`FileSnap.isValidSnapshot`). */
const snapshotEnd = Buffer.from([0, 0, 0, 1, 0x2f]);

async function completeSnapshots(folder: string, files: readonly DiskFile[]): Promise<readonly string[]> {
  const names: string[] = [];
  for (const { name, bytes } of newestFirst(files, 'snapshot')) {
    const isCompressed = /\.(?:gz|snappy)$/.test(name);
    const end = await readRange(join(folder, name), Math.max(0, bytes - snapshotEnd.length), bytes);
    if (isCompressed ? bytes > 0 : end.equals(snapshotEnd)) names.push(name);
    if (names.length === 2) break;
  }
  return names;
}

const blockBytes = 1024 ** 2;

/** The size of a log without the zeros at its end, or the size of a snapshot. */
async function usedBytes(folder: string, name: string): Promise<number> {
  const path = join(folder, name);
  const { size } = await stat(path);
  if (!name.startsWith('log.')) return size;
  const zeros = Buffer.alloc(blockBytes);
  for (let end = size; end > 0; end -= blockBytes) {
    const start = Math.max(0, end - blockBytes);
    const block = await readRange(path, start, end);
    if (!block.equals(zeros.subarray(0, block.length)))
      return start + block.findLastIndex((byte) => byte !== 0) + 1;
  }
  return 0;
}

async function readRange(path: string, start: number, end: number): Promise<Buffer> {
  const handle = await open(path, 'r');
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(end - start), 0, end - start, start);
    return buffer.subarray(0, bytesRead);
  } finally {
    await handle.close();
  }
}
