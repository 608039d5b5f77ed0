// Reads a tar archive or a single snapshot, with or without gzip, to its end.

import { basename, normalize } from 'node:path/posix';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { extract, type Header } from 'tar-stream';
import { invariant } from '../../../model/invariant.js';
import { parseFileName } from '../../storage/disk/disk-files.js';
import { zlibCode } from '../../storage/formats/snapshot-format.js';
import { chunkBytes, type LocalFile, LocalBackupError, maxLocalFiles, type OnDamage } from './local-file.js';
import { withFormat } from './detect-format.js';
import { ScratchFile } from './scratch-file.js';

const unpackByHand =
  'unpack it into an empty folder, and name that with `succession recover --from-folder PATH`';
const otherCopy = 'copy the file again, or use another backup';

/** `about`: the file itself. Throws {@link LocalBackupError}, and the errors of `bytes`. */
export async function unpackFile(
  about: Pick<LocalFile, 'path' | 'changedAt'>,
  bytes: AsyncIterable<Buffer>,
  scratch: ScratchFile,
  onDamage?: OnDamage,
): Promise<readonly LocalFile[]> {
  const outer = await withFormat(bytes);
  const { form, chunks } =
    outer.form === 'gzip' ? await withFormat(gunzipped(outer.chunks, onDamage)) : outer;
  switch (form) {
    case 'tar':
      return unpackTar(chunks, scratch, onDamage);
    case 'snapshot':
    case 'snappy':
    case 'log':
      return [await scratch.add({ ...about, path: basename(about.path, '.gz') }, chunks)];
    case 'empty':
      throw new LocalBackupError('is empty', otherCopy);
    case 'age':
      throw new LocalBackupError('is encrypted with age', 'decrypt it first', 'not-judged');
    case 'gzip':
    case 'zip':
    case 'bzip2':
    case 'xz':
    case 'zstd':
      throw new LocalBackupError(
        `is packed with ${form}${outer.form === 'gzip' ? ', and then with gzip' : ''}`,
        unpackByHand,
        'not-judged',
      );
    case 'unknown':
      throw new LocalBackupError(
        'is neither a tar archive nor a snapshot',
        'check its name. If it is encrypted, decrypt it first',
      );
  }
}

/** Without `onDamage`, throws {@link LocalBackupError}. */
function reportDamage(clause: string, onDamage: OnDamage | undefined): void {
  if (onDamage === undefined) throw new LocalBackupError(clause, otherCopy);
  onDamage(clause);
}

async function* gunzipped(
  chunks: AsyncIterable<Buffer>,
  onDamage: OnDamage | undefined,
): AsyncGenerator<Buffer> {
  try {
    const gunzip = createGunzip({ chunkSize: chunkBytes / 4 });
    // An error of either stream reaches the reader of the last one.
    yield* pipeline(Readable.from(chunks, { objectMode: false }), gunzip, () => undefined);
  } catch (error) {
    const code = zlibCode(error);
    if (code === null) throw error;
    reportDamage(code === 'Z_BUF_ERROR' ? 'is cut off' : 'is damaged: gzip can’t unpack it', onDamage);
  }
}

const blockBytes = 512;

async function unpackTar(
  chunks: AsyncIterable<Buffer>,
  scratch: ScratchFile,
  onDamage: OnDamage | undefined,
): Promise<readonly LocalFile[]> {
  const entries = extract();
  const source = Readable.from(chunks, { objectMode: false });
  let [readBytes, contentEnd] = [0, 0];
  source
    .on('data', (chunk: Buffer) => {
      readBytes += chunk.length;
      if (!entries.write(chunk)) source.pause();
    })
    .on('error', (error) => entries.destroy(error))
    .on('end', () => entries.end(undefined));
  entries.on('drain', () => source.resume());
  const files = new Map<string, LocalFile>();
  try {
    for await (const entry of entries) {
      contentEnd = entry.offset + blockBytes * (1 + Math.ceil(entry.header.size / blockBytes));
      const file = await fileOf(entry.header, buffersOf(entry, onDamage), files, scratch);
      if (file !== null) files.set(file.path, file);
      if (files.size > maxLocalFiles)
        throw new LocalBackupError(`has more than ${maxLocalFiles} files`, unpackByHand, 'not-judged');
      entry.resume();
    }
  } catch (error) {
    if (error instanceof LocalBackupError || error === source.errored || !(error instanceof Error))
      throw error;
    reportDamage(`is cut off or damaged: ${error.message}`, onDamage);
  } finally {
    source.destroy();
  }
  // Without the empty blocks at its end, an archive can lack whole files.
  if (readBytes <= contentEnd) reportDamage('is cut off', onDamage);
  return [...files.values()];
}

async function* buffersOf(
  chunks: AsyncIterable<unknown>,
  onDamage: OnDamage | undefined,
): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of chunks) {
      invariant(Buffer.isBuffer(chunk), 'an entry of an archive has bytes');
      yield chunk;
    }
  } catch (error) {
    if (onDamage === undefined) throw error;
    onDamage('is cut off');
  }
}

/** Null for an entry without content. */
async function fileOf(
  { name, type, size, mtime, linkname, pax }: Header,
  content: AsyncIterable<Buffer>,
  earlier: ReadonlyMap<string, LocalFile>,
  scratch: ScratchFile,
): Promise<LocalFile | null> {
  const path = normalize(name);
  if (name.startsWith('/') || name.split('/').includes('..'))
    throw new LocalBackupError(
      `has a path that leaves its folder: ${name}`,
      `if you trust it, ${unpackByHand}`,
    );
  // tar-stream knows no type for the sparse files of GNU tar, and takes those of a pax archive for plain ones.
  if (!type || Object.keys(pax ?? {}).some((key) => key.startsWith('GNU.sparse.')))
    throw new LocalBackupError(`has ${name} as a sparse or special file`, unpackByHand, 'not-judged');
  if (type === 'file' || type === 'contiguous-file') {
    if (earlier.has(path))
      throw new LocalBackupError(`has ${path} twice`, 'use an archive with the files of one server');
    return scratch.add({ path, changedAt: Math.max(0, mtime.getTime() || 0) }, content, size);
  }
  const linked = type === 'link' && linkname ? earlier.get(normalize(linkname)) : undefined;
  if (linked !== undefined) return { ...linked, path };
  if (type !== 'directory' && (parseFileName(basename(path)) !== null || basename(path) === 'version-2'))
    throw new LocalBackupError(
      `has only a link for ${path}, and not its content`,
      'use an archive that `tar --dereference` has made',
    );
  return null;
}
