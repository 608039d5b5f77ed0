// The snapshots and logs in a folder or an archive of this machine (`--from-folder`, `--from-file`, `verify`).

import { stat } from 'node:fs/promises';
import { basename } from 'node:path/posix';
import { text } from 'node:stream/consumers';
import { invariant } from '../../../model/invariant.js';
import type { BackupManifest } from '../create/manifest.js';
import { sharedByOperation } from '../../host/connections/connections.js';
import {
  UnreadableFileError,
  DiskUnknownError,
  type DiskFiles,
  strayFileAt,
  epochIn,
  rangeWithin,
  parseFileName,
} from '../../storage/disk/disk-files.js';
import {
  type ReadingOptions,
  unknownBecause,
  readingProgress,
  type DiskUnknown,
} from '../../storage/disk/read-disk.js';
import { localFile, type LocalFile, LocalBackupError, type OnDamage } from './local-file.js';
import { checkedManifest } from './check-manifest.js';
import { folderFiles } from './folder-files.js';
import { ScratchFile } from './scratch-file.js';
import { serverFiles } from './find-server-files.js';

export interface LocalBackup extends DiskFiles {
  readonly kind: 'listed';
  readonly form: 'folder' | 'file';
  /** Null: `succession backup` has not made it. Otherwise all files have its checksums. */
  readonly manifest: BackupManifest | null;
}

/** `reason` is a whole clause, with the name of the files. */
export type UnreadableBackup = DiskUnknown & Pick<LocalBackupError, 'remedy' | 'fault'>;

/** The bytes of an archive that is no file, such as the standard input. */
export interface BackupStream {
  readonly name: string;
  readonly chunks: AsyncIterable<Uint8Array>;
}

/** An archive stays unpacked until its operation ends, so a recovery copies the bytes that it has judged. */
class UnpackedFile extends ScratchFile {
  disk: Promise<LocalBackup> | null = null;
}

/** `from`: a path, or a stream. Without `onDamage`, a damaged archive is refused. Never throws because of a file. */
export async function openLocalBackup(
  from: string | BackupStream,
  signal: AbortSignal,
  say?: ReadingOptions['say'],
  onDamage?: OnDamage,
): Promise<LocalBackup | UnreadableBackup> {
  const name = typeof from === 'string' ? from : from.name;
  const unpacked = sharedByOperation(UnpackedFile, `archive ${name}`, () => new UnpackedFile());
  const unpack = async (
    chunks: AsyncIterable<Uint8Array>,
    size: number,
    changedAt: number,
  ): Promise<LocalBackup> => {
    // Other commands do not load the code for tar.
    const { unpackFile } = await import('./unpack-file.js');
    const bytes = untilStopped(chunks, signal, readingProgress(`${name}: unpacked`, size, say));
    try {
      const files = await unpackFile({ path: name, changedAt }, bytes, unpacked, onDamage);
      return await diskOf(name, 'file', files, signal, onDamage);
    } finally {
      void bytes.return(undefined);
    }
  };
  try {
    if (typeof from !== 'string') return await unpack(from.chunks, 0, Date.now());
    if (unpacked.disk !== null) return await unpacked.disk;
    const stats = await stat(from);
    if (stats.isDirectory()) return await diskOf(name, 'folder', await folderFiles(from), signal, onDamage);
    if (!stats.isFile())
      throw new LocalBackupError(
        'is no file and no folder',
        'save it as a file: a resumed recovery reads it again',
        'not-judged',
      );
    const { read, size, changedAt } = localFile(from, from, stats);
    unpacked.disk = unpack(read(0, size), size, changedAt);
    return await unpacked.disk;
  } catch (error) {
    const { message, remedy, fault } = localBackupErrorOf(error);
    return { kind: 'unknown', reason: `${name} ${message}`, remedy, fault };
  }
}

function localBackupErrorOf(error: unknown): LocalBackupError {
  if (error instanceof LocalBackupError) return error;
  const reason = error instanceof Error && 'syscall' in error ? error.message : unknownBecause(error).reason;
  return new LocalBackupError(
    `can't be read: ${reason}`,
    'check the path, and your permission to read it',
    'not-judged',
  );
}

async function diskOf(
  name: string,
  form: LocalBackup['form'],
  all: readonly LocalFile[],
  signal: AbortSignal,
  onDamage: OnDamage | undefined,
): Promise<LocalBackup> {
  const own = await serverFiles(all);
  const manifest = await checkedManifest(all, own).catch((error: unknown) => {
    if (onDamage === undefined || !(error instanceof LocalBackupError)) throw error;
    onDamage(error.message);
    return null;
  });
  const byName = new Map(own.map((file) => [basename(file.path), file]));
  const files = own.flatMap(({ path, size, bytes, changedAt, identity }) => {
    const named = parseFileName(basename(path));
    return named ? [{ ...named, size, bytes: named.kind === 'log' ? bytes : size, changedAt, identity }] : [];
  });
  const epoch = async (epochFile: string): Promise<number> => {
    const file = byName.get(epochFile);
    return epochIn(file && (await text(file.read(0, Math.min(file.size, 100)))));
  };
  const listing = {
    origin: 'folder',
    files,
    strayFiles: own
      .flatMap(({ path, size }) => strayFileAt(path, size, files))
      .filter(({ zxid }) => zxid > 0n),
    absentLogs: [],
    // These files are never compared with another disk.
    logStarts: [],
    currentEpoch: await epoch('currentEpoch'),
    acceptedEpoch: await epoch('acceptedEpoch'),
    // The files of an archive can't change any more.
    listedAt: form === 'file' ? Infinity : Date.now(),
  } as const;
  const open: DiskFiles['open'] = (file, range) => {
    const [local, { from, to }] = [byName.get(file.name), rangeWithin(range, file.size)];
    invariant(local !== undefined, `${name} has ${file.name}`);
    return untilStopped(local.read(from, to), signal);
  };
  return { kind: 'listed', form, manifest, name, listing, open, scanInPlace: null };
}

async function* untilStopped(
  chunks: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
  onBytes?: (bytes: number) => void,
): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of chunks) {
      signal.throwIfAborted();
      onBytes?.(chunk.length);
      yield Buffer.from(chunk.buffer, chunk.byteOffset, chunk.length);
    }
  } catch (error) {
    throw signal.aborted
      ? new DiskUnknownError('the reading was stopped')
      : new UnreadableFileError(error instanceof Error ? error.message : String(error));
  }
}
