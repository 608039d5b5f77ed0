// The process lock keeps a second process on this machine out of a run's folder, so that the journal has one
// writer. Unlike the cluster's lock it needs no quorum, and it ends with its process, also after `kill -9`.

import { createHash } from 'node:crypto';
import { readdir, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, type ListenOptions } from 'node:net';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isEarlierProcessAtWork } from '../../migrations/locks.js';
import { writing } from '../journal/journal.js';
import { processExists } from './living-holder.js';

/** The result of {@link lockFolder}. `in-use` means that another process has the lock. */
export type FolderLock =
  { readonly kind: 'locked'; readonly release: () => Promise<void> } | { readonly kind: 'in-use' };

/** Takes the process lock of a folder. It does not wait for another process. */
export async function lockFolder(
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<FolderLock> {
  if (await isEarlierProcessAtWork(folder)) return { kind: 'in-use' };
  const name = await lockName(folder);
  if (platform !== 'linux') return lockByClaim(folder, name);
  // On Linux the lock is an abstract Unix socket: only one process can listen on its name, and it leaves no
  // file. Earlier releases use the same name, so it must not change.
  const listener = await listen({ path: `\0succession-run-${name}` });
  return listener.kind === 'in-use' ? listener : { kind: 'locked', release: listener.close };
}

/** Whether a process works on the run in this folder. Writes nothing. */
export async function isWorkedOn(
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<boolean> {
  if (platform !== 'linux')
    return (await claimsIn(folder, await lockName(folder))).some(({ lives }) => lives);
  const lock = await lockFolder(folder, platform);
  if (lock.kind === 'locked') await lock.release();
  return lock.kind === 'in-use';
}

/**
 * The name comes from the inode, not from the path. So every mount gives the same name, and a copy another.
 */
async function lockName(folder: string): Promise<string> {
  const { dev, ino } = await stat(folder);
  return createHash('sha256')
    .update(`${dev} ${ino} ${basename(folder)}`)
    .digest('hex')
    .slice(0, 24);
}

const loopback = '127.0.0.1';

/**
 * If two processes claim a folder at the same moment, each sees the other's claim, and both give up. So each
 * tries again after a random pause.
 */
const claimTries = 4;
const longestPauseMs = 50;

/**
 * The lock on macOS, which has no abstract sockets. Two simpler locks don't work there. A socket file would
 * stay after `kill -9`, and its path can have only 103 bytes. A TCP port that is computed from the name could
 * belong to any other program.
 *
 * So a process listens on a free port, and creates the empty file `lock-NAME-PID-PORT` in the folder: its
 * claim. Then it reads the other claims, and has the lock if none of them lives. Each process writes before
 * it reads, so the later of two processes always sees the claim of the earlier one.
 */
async function lockByClaim(folder: string, name: string): Promise<FolderLock> {
  for (let tries = 1; ; tries += 1) {
    const lock = await claim(folder, name);
    if (lock.kind === 'locked' || tries === claimTries) return lock;
    await sleep(Math.random() * longestPauseMs);
  }
}

async function claim(folder: string, name: string): Promise<FolderLock> {
  const listener = await listen({ host: loopback, port: 0 });
  if (listener.kind === 'in-use') throw new Error(`no port of ${loopback} is free`);
  const own = join(folder, `lock-${name}-${process.pid}-${listener.port}`);
  const release = async (): Promise<void> => {
    await discard(own);
    await listener.close();
  };
  let isAlone = false;
  try {
    await writing(() => writeFile(own, '', { mode: 0o600 }));
    const others = (await claimsIn(folder, name)).filter(({ file }) => file !== own);
    for (const { file, lives } of others) if (!lives) await discard(file);
    isAlone = others.every(({ lives }) => !lives);
  } finally {
    if (!isAlone) await release();
  }
  return isAlone ? { kind: 'locked', release } : { kind: 'in-use' };
}

/**
 * Removes a claim, and ignores errors: a claim that stays on the disk does no harm once its port is closed.
 */
function discard(file: string): Promise<void> {
  return rm(file, { force: true }).catch(() => undefined);
}

/**
 * The claims in a folder. A claim lives while its process exists and its port is in use. One of the two is
 * not enough: after a reboot, another program can have the process id or the port. A process that Ctrl-Z has
 * suspended keeps both, and so keeps the lock.
 */
async function claimsIn(
  folder: string,
  name: string,
): Promise<readonly { readonly file: string; readonly lives: boolean }[]> {
  const claims = [];
  for (const entry of await readdir(folder)) {
    // oxlint-disable-next-line no-restricted-properties -- a name that `claim` wrote
    const [, claimed, pid, port] = /^lock-([0-9a-f]+)-([1-9]\d{0,8})-(\d{1,5})$/.exec(entry) ?? [];
    if (claimed !== name) continue;
    claims.push({
      file: join(folder, entry),
      lives: processExists(Number(pid)) && (await isInUse(Number(port))),
    });
  }
  return claims;
}

async function isInUse(port: number): Promise<boolean> {
  const listener = await listen({ host: loopback, port });
  if (listener.kind === 'listening') await listener.close();
  return listener.kind === 'in-use';
}

type Listener =
  | { readonly kind: 'listening'; readonly port: number; readonly close: () => Promise<void> }
  | { readonly kind: 'in-use' };

/** Occupies an address. The socket does not keep the process alive. */
function listen(address: ListenOptions): Promise<Listener> {
  // Any connection is ended at once, because an open one would delay `close`.
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      if ('code' in error && error.code === 'EADDRINUSE') resolve({ kind: 'in-use' });
      else reject(error);
    });
    server.listen(address, () => {
      const bound = server.unref().address();
      resolve({
        kind: 'listening',
        port: typeof bound === 'object' && bound !== null ? bound.port : 0,
        close: () => new Promise((closed) => void server.close(() => closed())),
      });
    });
  });
}
