// Writes a tar.gz as a stream.

import { pipeline } from 'node:stream/promises';
import { createGzip } from 'node:zlib';
import { pack } from 'tar-stream';

/** Resolves when the receiver can take more. */
export type WriteBytes = (chunk: Buffer) => Promise<void>;

/** Begins the next file, which ends after so many `bytes`. `changedAt`: in ms since 1970. */
export type BeginEntry = (path: string, bytes: number, changedAt: number) => WriteBytes;

/** The fastest level: the longer a copy takes, the more likely a purge removes one of its files. */
const gzipOptions = { level: 1, chunkSize: 256 * 1024 };

/** Throws as `output` and `fill` do. The end of the gzip stream is then not written, so no program takes it for complete. */
export async function writeTar<Result>(
  output: WriteBytes,
  fill: (beginEntry: BeginEntry) => Promise<Result>,
): Promise<Result> {
  const tar = pack();
  const gzip = createGzip(gzipOptions);
  const feeding = pipeline(tar, gzip);
  const sending = (async () => {
    const chunks: AsyncIterable<Buffer> = gzip;
    for await (const chunk of chunks) await output(chunk);
  })();
  const ended = Promise.allSettled([sending, feeding]);
  const beginEntry: BeginEntry = (name, size, changedAt) => {
    const entry = tar.entry({ name, size, mode: 0o600, mtime: new Date(changedAt) });
    let [left, wake] = [size, (): void => undefined];
    for (const event of ['drain', 'close', 'error'] as const) entry.on(event, () => wake());
    return async (chunk) => {
      const hasRoom = entry.write(chunk);
      left -= chunk.length;
      if (left === 0) entry.end(null);
      if (!hasRoom && !tar.destroying) await new Promise<void>((resolve) => void (wake = resolve));
      if (tar.destroying) await sending;
    };
  };
  try {
    const result = await fill(beginEntry);
    tar.finalize();
    await sending;
    return result;
  } catch (error) {
    // A failure of the output makes `fill` fail too.
    if (gzip.destroyed) await sending;
    throw error;
  } finally {
    tar.destroy();
    await ended;
  }
}
