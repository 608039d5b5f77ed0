// Copies the chosen parts of a disk into an archive, and checks the very bytes that it writes.

import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { partBytes } from '../../storage/disk/disk-content.js';
import {
  type DiskFile,
  type DiskFiles,
  DiskUnknownError,
  UnreadableFileError,
} from '../../storage/disk/disk-files.js';
import { logHeader, scanLog } from '../../storage/formats/log-format.js';
import { scanSnapshot } from '../../storage/formats/snapshot-format.js';
import { readingProgress } from '../../storage/disk/read-disk.js';
import type { ChosenPart, ChosenParts } from './choose-file-parts.js';
import { type BackupManifest, manifestName } from './manifest.js';
import { ZnodeCounter, type ZnodeCount } from './count-znodes.js';
import { type BeginEntry, type WriteBytes, writeTar } from './tar-writer.js';

type ArchivedFile = BackupManifest['files'][number];

export interface WrittenArchive {
  readonly manifest: BackupManifest;
  readonly count: ZnodeCount;
  /** Why older files are left out, a clause each. */
  readonly leftOut: readonly string[];
}

/** Throws as `output` does, or {@link DiskUnknownError}. The needed files come first, before a purge can reach them. */
export function writeArchive(
  { disk, last, needed, older, leftOut }: ChosenParts,
  about: Omit<BackupManifest, 'last' | 'znodes' | 'files'>,
  output: WriteBytes,
  say: (text: string) => void,
): Promise<WrittenArchive> {
  const onBytes = readingProgress(`${disk.name}: copied`, partBytes([...needed, ...older]), say);
  return writeTar(output, async (beginEntry) => {
    const files: ArchivedFile[] = [];
    const absent: string[] = [];
    const [counting, copied] = [new ZnodeCounter({ needed, older }), new Set<DiskFile>()];
    for (const part of [...needed, ...older]) {
      const copy = await copyPart(disk, part, beginEntry, counting, onBytes);
      if (copy.kind === 'copied') {
        files.push(copy.file);
        copied.add(part.file);
      } else if (needed.includes(part)) throw new DiskUnknownError(copy.reason);
      else absent.push(copy.reason);
      if (copy.kind === 'absent' && part.file.kind === 'log') break;
    }
    const addText = async (path: string, text: string): Promise<ArchivedFile> => {
      const content = Buffer.from(text);
      await beginEntry(path, content.length, disk.listing.listedAt)(content);
      return { path, bytes: content.length, sha256: createHash('sha256').update(content).digest('hex') };
    };
    // A standalone server has no such files.
    for (const name of ['currentEpoch', 'acceptedEpoch'] as const)
      if (disk.listing[name] > 0) files.push(await addText(`version-2/${name}`, `${disk.listing[name]}`));
    const count = await counting.result(copied);
    const manifest = { ...about, last, ...(count.kind === 'counted' && { znodes: count.znodes }), files };
    await addText(manifestName, `${JSON.stringify(manifest, null, 2)}\n`);
    return { manifest, count, leftOut: [...leftOut, ...absent] };
  });
}

/** `absent`: the archive has nothing of this file, so it can go on without it. */
type PartCopy =
  | { readonly kind: 'copied'; readonly file: ArchivedFile }
  | { readonly kind: 'absent'; readonly reason: string };

async function copyPart(
  { open }: DiskFiles,
  part: ChosenPart,
  beginEntry: BeginEntry,
  counting: ZnodeCounter,
  onBytes: (bytes: number) => void,
): Promise<PartCopy> {
  const { file, from, to } = part;
  const header = file.kind === 'log' ? logHeader : Buffer.alloc(0);
  const [path, bytes] = [`version-2/${file.name}`, header.length + to - from];
  const hash = createHash('sha256').update(header);
  let received = 0;
  async function* copying(): AsyncGenerator<Buffer> {
    let write: WriteBytes | undefined;
    for await (const chunk of open(file, { from, to })) {
      // From the first chunk on, the host has the file open, and a purge does no harm.
      write ??= beginEntry(path, bytes, file.changedAt);
      await write(received === 0 ? Buffer.concat([header, chunk]) : chunk);
      received += chunk.length;
      hash.update(chunk);
      onBytes(chunk.length);
      yield chunk;
    }
  }
  try {
    if (!(await isAsChosen(part, copying(), counting)) || received !== to - from)
      throw new DiskUnknownError(`the copy of ${file.name} differs from the file that was checked`);
    return { kind: 'copied', file: { path, bytes, sha256: hash.digest('hex') } };
  } catch (error) {
    if (!(error instanceof UnreadableFileError)) throw error;
    const reason = `${file.name} can't be read: ${error.message}`;
    if (received > 0) throw new DiskUnknownError(reason);
    return { kind: 'absent', reason };
  }
}

async function isAsChosen(
  part: ChosenPart,
  chunks: AsyncIterable<Buffer>,
  counting: ZnodeCounter,
): Promise<boolean> {
  const { file, from, scan } = part;
  return scan.kind === 'log'
    ? isDeepStrictEqual((await scanLog(chunks, from, counting.recordsOf(part))).runs, scan.runs)
    : isDeepStrictEqual(await scanSnapshot(file.name, counting.through(part, chunks)), scan);
}
