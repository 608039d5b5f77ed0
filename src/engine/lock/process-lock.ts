// A lock against a second process on this machine. The kernel releases it when the process ends.

import { createHash } from 'node:crypto';
import { stat } from 'node:fs/promises';
import { createServer, type ListenOptions } from 'node:net';
import { basename } from 'node:path';
import { isEarlierProcessAtWork } from '../../compat/stored/locks.js';

export type ReleaseProcessLock = () => Promise<void>;

/**
 * Takes the lock of a run's folder; null: another process has it. It is an abstract Unix socket on Linux. Elsewhere, where
 * only simulations run, it is a port. Neither leaves a file.
 */
export async function takeProcessLock(folder: string): Promise<ReleaseProcessLock | null> {
  if (await isEarlierProcessAtWork(folder)) return null;
  // The inode is the same under every mount of a file system; the path is not.
  const { dev, ino } = await stat(folder);
  const name = createHash('sha256')
    .update(`${dev} ${ino} ${basename(folder)}`)
    .digest('hex')
    .slice(0, 24);
  const server = createServer();
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      if ('code' in error && error.code === 'EADDRINUSE') resolve(null);
      else reject(error);
    });
    server.listen(lockAddress(name, process.platform), () => {
      server.unref();
      resolve(
        () =>
          new Promise((closed) => {
            server.close(() => {
              closed();
            });
          }),
      );
    });
  });
}

/** Whether a process works on the run in this folder. */
export async function isWorkedOn(folder: string): Promise<boolean> {
  const release = await takeProcessLock(folder);
  await release?.();
  return release === null;
}

/** The socket or port of the lock with this hexadecimal name. */
export function lockAddress(name: string, platform: NodeJS.Platform): ListenOptions {
  if (platform === 'linux') return { path: `\0succession-run-${name}` };
  return { host: '127.0.0.1', port: 20_000 + (Number.parseInt(name.slice(0, 8), 16) % 12_000) };
}
