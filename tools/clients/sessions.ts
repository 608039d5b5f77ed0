// Runs sessions of a real client library, for tests and benchmarks. Each session creates a node every 50 ms, and looks up all
// acknowledged nodes at its end.
//
// A client program gets the arguments `HOSTS ROOT TIMEOUT_MS...`, with one timeout for each session. It reads the commands
// `hosts HOSTS` and `stop`, and prints the events of session-figures.ts. It ends when its input closes, so it never outlives a test.

import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { figuresOf, type SessionEvent, sessionEventSchema, type SessionFigures } from './session-figures.js';

/** The command of a client program, without its arguments. */
export type ClientProgram = readonly [string, ...string[]];

/** Debian's package python3-kazoo is for Debian's Python, which need not be the first on the PATH. */
export const kazoo: ClientProgram = [
  '/usr/bin/python3',
  fileURLToPath(new URL('kazoo_sessions.py', import.meta.url)),
];

export interface Sessions {
  /** Gives all sessions another connection string. They keep their connections, and use it when they next connect. */
  readonly setHosts: (hosts: string) => Promise<void>;
  /** Waits until each session has written once more. Throws after 150 s. */
  readonly untilWriting: () => Promise<void>;
  /** Verifies the writes and ends the program. The figures are in the order of the timeouts, and begin when all sessions had written. */
  readonly stop: () => Promise<readonly SessionFigures[]>;
  /** Ends the program at once. Does nothing after `stop`. */
  readonly kill: () => Promise<void>;
}

/** After a long outage, kazoo waits up to 84 s before its next attempt. */
const limitMs = 150_000;

/** Starts one session for each timeout, and returns when all of them have written. `hosts`: such as `127.0.0.1:2181,127.0.0.2:2181`. */
export async function startSessions(
  [program, ...options]: ClientProgram,
  hosts: string,
  timeoutsMs: readonly number[],
): Promise<Sessions> {
  const child = spawn(program, [...options, hosts, `/clients-${randomUUID()}`, ...timeoutsMs.map(String)]);
  const events = timeoutsMs.map((): SessionEvent[] => []);
  let errors = '';
  let hasEnded = false;
  const noteError = (error: unknown): void => {
    errors = `${errors}${String(error)}`.slice(-4000);
  };
  child.on('error', noteError);
  child.stdin.on('error', noteError);
  child.stderr.on('data', noteError);
  child.once('close', () => (hasEnded = true));
  createInterface(child.stdout).on('line', (line) => {
    const event = sessionEventSchema.safeParse(line.split(' ')).data;
    if (event === undefined) noteError(`${line}\n`);
    else events[event.session]?.push(event);
  });

  const until = async (what: string, holds: () => boolean): Promise<void> => {
    const endMs = performance.now() + limitMs;
    while (!holds()) {
      if (hasEnded || performance.now() > endMs) {
        child.kill('SIGKILL');
        throw new Error(`The clients of ${hosts} did not ${what}. ${program} said: ${errors || 'nothing'}`);
      }
      await sleep(20);
    }
  };
  const untilNext = (what: string, wanted: SessionEvent['kind']): Promise<void> => {
    const seen = events.map(({ length }) => length);
    return until(what, () =>
      events.every((own, index) => own.slice(seen[index]).some(({ kind }) => kind === wanted)),
    );
  };
  const untilWriting = (): Promise<void> => untilNext('write', 'acknowledged');

  await untilWriting();
  const fromMs = Date.now();
  return {
    untilWriting,
    setHosts: (next) => {
      child.stdin.write(`hosts ${next}\n`);
      return untilNext(`take ${next}`, 'hosts-set');
    },
    stop: async () => {
      const toMs = Date.now();
      child.stdin.end('stop\n');
      await until('stop without an error', () => hasEnded && child.exitCode === 0);
      return timeoutsMs.map((timeoutMs, index) =>
        figuresOf(events[index] ?? [], timeoutMs, { fromMs, toMs }),
      );
    },
    kill: () => {
      child.kill('SIGKILL');
      return until('end', () => hasEnded);
    },
  };
}
