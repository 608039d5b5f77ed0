// Starts background-program.ts.

import { fork } from 'node:child_process';
import { setPriority } from 'node:os';
import * as z from 'zod';

const countsSchema = z.object({ connected: z.int(), expired: z.int() });

export interface BackgroundSessions {
  /** `expired`: since the start. An expired session is replaced by a new one. */
  readonly counts: () => z.infer<typeof countsSchema>;
  readonly stop: () => void;
}

/** `hosts`: IP addresses of servers with the client port 2181. `prefix`: a command that becomes the program, such as `nsenter`. */
export function startBackgroundSessions(
  hosts: readonly string[],
  count: number,
  prefix: readonly string[] = [],
): BackgroundSessions {
  const [execPath = process.execPath, ...execArgv] = [...prefix, process.execPath, ...process.execArgv];
  const child = fork(new URL('background-program.ts', import.meta.url), [`${count}`, ...hosts], {
    execPath,
    execArgv,
  });
  // Real clients have their own processors, and take none from the servers.
  if (child.pid !== undefined) setPriority(child.pid, 15);
  let counts = { connected: 0, expired: 0 };
  child.on('message', (message) => (counts = countsSchema.parse(message)));
  return { counts: () => counts, stop: () => void child.kill() };
}
