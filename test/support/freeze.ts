// Makes a process hang. Linux only.

import type { ChildProcess } from 'node:child_process';
import { readdir, readFile } from 'node:fs/promises';
import { vi } from 'vitest';

/** Sends SIGSTOP, and waits until it has reached each thread. On a busy machine, a thread can answer a request before that. */
export async function freeze(child: ChildProcess): Promise<void> {
  child.kill('SIGSTOP');
  const threads = `/proc/${child.pid}/task`;
  await vi.waitUntil(
    async () => {
      const states = await Promise.all(
        (await readdir(threads)).map((id) => readFile(`${threads}/${id}/status`, 'utf8').catch(() => '')),
      );
      return states.every((status) => /^State:\tT/m.test(status));
    },
    { timeout: 30_000, interval: 5 },
  );
}
