// A lock against a second process on this machine. It ends with its process, also after `kill -9`.

import { createHash } from 'node:crypto';
import { readdir, rm, stat, writeFile } from 'node:fs/promises';
import { createServer, type ListenOptions } from 'node:net';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isEarlierProcessAtWork } from '../../compat/stored/locks.js';
import { writing } from '../journal/journal.js';
import { processExists } from './living-holder.js';

export type ReleaseProcessLock = () => Promise<void>;

/** Takes the lock of a run's folder; null: another process has it. */
export async function takeProcessLock(
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<ReleaseProcessLock | null> {
  if (await isEarlierProcessAtWork(folder)) return null;
  const name = await lockName(folder);
  if (platform !== 'linux') return takeByClaim(folder, name);
  // An abstract Unix socket leaves no file. A process of an earlier release uses the same name.
  return (await listen({ path: `\0succession-run-${name}` }))?.close ?? null;
}

/** Whether a process works on the run in this folder. Writes nothing. */
export async function isWorkedOn(
  folder: string,
  platform: NodeJS.Platform = process.platform,
): Promise<boolean> {
  if (platform !== 'linux')
    return (await claimsIn(folder, await lockName(folder))).some(({ lives }) => lives);
  const release = await takeProcessLock(folder, platform);
  await release?.();
  return release === null;
}

/** The same under every mount of a file system, and another one for a copy of the folder. */
async function lockName(folder: string): Promise<string> {
  const { dev, ino } = await stat(folder);
  return createHash('sha256')
    .update(`${dev} ${ino} ${basename(folder)}`)
    .digest('hex')
    .slice(0, 24);
}

const loopback = '127.0.0.1';

/** Two processes that claim a folder at the same moment see each other, and both give way. Each tries again after a random pause. */
const claimTries = 4;
const longestPauseMs = 50;

/**
 * The lock of macOS, which has no abstract sockets. A socket file would stay after `kill -9`, and its path can have only 103 bytes. A
 * port that follows from the name could belong to any other program.
 *
 * So a process listens on a free port, and creates the empty file `lock-NAME-PID-PORT` in the folder: its claim. Then it reads the
 * other claims. It has the lock if none of them lives. Of two processes, the later one always sees the claim of the earlier one.
 */
async function takeByClaim(folder: string, name: string): Promise<ReleaseProcessLock | null> {
  for (let tries = 1; ; tries += 1) {
    const release = await claim(folder, name);
    if (release !== null || tries === claimTries) return release;
    await sleep(Math.random() * longestPauseMs);
  }
}

async function claim(folder: string, name: string): Promise<ReleaseProcessLock | null> {
  const listener = await listen({ host: loopback, port: 0 });
  if (listener === null) throw new Error(`no port of ${loopback} is free`);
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
  return isAlone ? release : null;
}

/** A claim that stays on the disk does no harm once its port is closed. */
function discard(file: string): Promise<void> {
  return rm(file, { force: true }).catch(() => undefined);
}

/**
 * A claim lives while its process exists and its port is in use. One of them is not enough: after a reboot, another program can have
 * the process id or the port. A process that Ctrl-Z has suspended keeps both.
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
  await listener?.close();
  return listener === null;
}

/** Listens without keeping the process alive. Null: the address is in use. */
function listen(
  address: ListenOptions,
): Promise<{ readonly port: number; readonly close: () => Promise<void> } | null> {
  // An open connection would delay `close`.
  const server = createServer((socket) => socket.destroy());
  return new Promise((resolve, reject) => {
    server.once('error', (error) => {
      if ('code' in error && error.code === 'EADDRINUSE') resolve(null);
      else reject(error);
    });
    server.listen(address, () => {
      const bound = server.unref().address();
      resolve({
        port: typeof bound === 'object' && bound !== null ? bound.port : 0,
        close: () => new Promise((closed) => void server.close(() => closed())),
      });
    });
  });
}
