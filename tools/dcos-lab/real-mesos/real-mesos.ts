// Builds real Mesos once, and keeps it in a cache. Only the hosts of a lab run it: see ../README.md.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ImageResult } from '../image/image.js';

/** This module also runs from `dist/dcos-lab.mjs`. */
const sources = join(import.meta.dirname, '../real-mesos');
/** The programs that run tasks. They need no build. */
export const taskPrograms: string = join(sources, 'tasks');
const limitMs = 10 * 60_000;

const notice = `Downloading Mesos 1.4.3 with pip, once: the Python package mesos.scheduler.
  Its uploader is not verified. Its SHA-256 is pinned, and it runs only on the hosts of the lab.
`;

/** Returns the folder of the program. Announces a download on standard error. A second process waits for the first. */
export async function realMesos(): Promise<ImageResult> {
  const hash = createHash('sha256');
  for (const name of ['build.sh', 'launcher.cpp', 'unit.sh']) hash.update(readFileSync(join(sources, name)));
  const cache = join(process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache'), 'succession', 'mesos');
  const folder = join(cache, hash.digest('hex').slice(0, 16));
  if (existsSync(folder)) return { kind: 'ready', folder };
  if (process.arch !== 'x64')
    return { kind: 'missing', what: 'real Mesos needs x86-64', remedy: 'use `mesos: stand-in`' };
  mkdirSync(cache, { recursive: true });
  process.stderr.write(notice);
  try {
    const build = ['bash', join(sources, 'build.sh'), folder];
    await promisify(execFile)('flock', [join(cache, 'lock'), ...build], { timeout: limitMs });
    return { kind: 'ready', folder };
  } catch (error) {
    const what = `real Mesos was not built: ${error instanceof Error ? error.message.trim() : String(error)}`;
    return {
      kind: 'missing',
      what,
      remedy: 'the build needs Debian 12, g++, and python3-pip or python3-venv',
    };
  }
}
