// Streams that close early, and questions without an answer.

import { closeSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { CommandError, exitStatus } from '../exit-status.js';

/** The reader of a pipe ended, or the terminal was closed. */
const goneCodes: readonly unknown[] = ['EPIPE', 'EIO', 'ECONNRESET'];

export interface Streams {
  readonly stdin: NodeJS.ReadableStream;
  readonly stdout: NodeJS.WritableStream;
  readonly stderr: NodeJS.WritableStream;
}

/**
 * A run must finish its step when a reader or the terminal closes. Only other write errors, such as a full
 * disk, make the command fail.
 */
export function ignoreClosedStreams({ stdin, stdout, stderr }: Streams): void {
  for (const stream of [stdin, stderr])
    if (stream.listenerCount('error') === 0) stream.on('error', readerGone);
  if (stdout.listenerCount('error') === 0)
    stdout.on('error', (error: Error) => {
      if (!readerGone(error)) resultLost(error, stderr);
    });
}

function readerGone(error: Error): boolean {
  const code = 'code' in error ? error.code : null;
  if (code === 'EIO') process.once('exit', closeTerminal);
  return goneCodes.includes(code);
}

/**
 * At its end Node restores the terminal, and aborts when that fails. It skips closed streams (`ResetStdio`).
 */
function closeTerminal(): void {
  for (const fd of [0, 1, 2]) {
    try {
      closeSync(fd);
    } catch {
      // Already closed.
    }
  }
}

function resultLost(error: Error, stderr: NodeJS.WritableStream): void {
  stderr.write(`The result could not be written: ${error.message}\n`);
  // The command can still set another status.
  process.once('exit', () => {
    process.exitCode = exitStatus.internal;
  });
}

/** Asks once. Throws with exit status 4 after Ctrl-C, Ctrl-D or a closed terminal. */
export function promptOnce({ stdin, stderr }: Omit<Streams, 'stdout'>, question: string): Promise<string> {
  return new Promise((resolve, reject) => {
    const prompt = createInterface({ input: stdin, output: stderr });
    prompt.once('close', () =>
      reject(new CommandError(exitStatus.stopped, ['', 'No answer. Nothing was changed.'])),
    );
    prompt.question(question, (answer) => {
      resolve(answer);
      prompt.close();
    });
  });
}
