// Where an archive goes: a new file of this machine, or a stream of the caller.

import { randomBytes } from 'node:crypto';
import { link, lstat, open, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { Writable } from 'node:stream';
import type { ArchiveOutput } from '../../servers/backup/create/take-backup.js';
import { inTime } from '../../time/limit.js';
import { badInput, ProblemError, refuseIfAborted } from '../problem.js';

/** Throws unless it has written a complete archive. */
type Fill<Result> = (output: ArchiveOutput) => Promise<Result>;

/** The file gets its name when it is complete and on the disk. It replaces no other file. */
export async function intoNewFile<Result>(file: string, fill: Fill<Result>): Promise<Result> {
  const refuse = (error: unknown): never => {
    throw badInput(`${file} can't be created: ${causeOf(error)}.`, '  Name a new file in a writable folder.');
  };
  const fail = (error: unknown): never => {
    throw codeOf(error) === 'EEXIST' ? nameTaken(file) : unwritable(file, error);
  };
  const found = await lstat(file).catch((error: unknown) =>
    codeOf(error) === 'ENOENT' ? null : refuse(error),
  );
  if (file.endsWith('/') || found?.isDirectory() === true) refuse('that is the name of a folder');
  if (found !== null) throw nameTaken(file);
  const draft = join(dirname(file), `.succession-${randomBytes(6).toString('hex')}.partial`);
  const handle = await open(draft, 'ax', 0o600).catch(refuse);
  try {
    const result = await fill({
      write: (chunk) => handle.appendFile(chunk).catch(fail),
      rewind: () => handle.truncate().then(() => true, fail),
    });
    await handle.sync().catch(fail);
    await handle.close().catch(fail);
    await giveName(draft, file).catch(fail);
    return result;
  } finally {
    await handle.close().catch(() => undefined);
    await rm(draft, { force: true });
  }
}

async function giveName(draft: string, file: string): Promise<void> {
  try {
    await link(draft, file);
  } catch {
    // FAT and some network file systems have no links. An empty file reserves the name, because `rename` would replace any.
    await writeFile(file, '', { flag: 'wx', mode: 0o600 });
    await rename(draft, file).catch(async (error: unknown) => {
      await rm(file);
      throw error;
    });
  }
  // Not each file system can sync a folder, and an account that may write there need not be allowed to read it.
  const folder = await open(dirname(file)).catch(() => null);
  await folder?.sync().catch(() => undefined);
  await folder?.close();
}

/** Resolves when the stream has taken the last byte. It does not end the stream. */
export function intoStream<Result>(stream: Writable, stop: AbortSignal, fill: Fill<Result>): Promise<Result> {
  let isEmpty = true;
  let settle: ((error: unknown) => void) | undefined;
  // A stream that is destroyed does not answer a write that waits. Its error can come after the operation has ended.
  stream.once('error', (error) => settle?.(error)).once('close', () => settle?.('the stream was closed'));
  return fill({
    write: async (chunk) => {
      isEmpty = false;
      const writing = new Promise<unknown>((resolve) => {
        settle = resolve;
        stream.write(chunk, resolve);
      });
      const error = await inTime(writing, { stop }, () => null);
      refuseIfAborted(stop);
      if (error != null) throw unwritable('The archive', error);
    },
    rewind: async () => isEmpty,
  });
}

function nameTaken(file: string): ProblemError {
  return badInput(`${file} exists already, and a backup replaces no file.`, '  Name another file.');
}

function unwritable(what: string, error: unknown): ProblemError {
  const cause = codeOf(error) === 'EPIPE' ? 'the reader of the pipe has closed it' : causeOf(error);
  const lines = [
    `${what} can't be written: ${cause}.`,
    '  There is no backup. Correct that, then try again.',
  ];
  return new ProblemError({ kind: 'interrupted', lines });
}

function codeOf(error: unknown): unknown {
  return error instanceof Error && 'code' in error ? error.code : null;
}

/** Of `ENOENT: no such file or directory, open 'PATH'`, only the words. */
function causeOf(error: unknown): string {
  return error instanceof Error ? error.message.replace(/^E[A-Z]+: ([^,]+),.*/, '$1') : String(error);
}
