// Runs the command line of the build that is judged.

import { type ChildProcess, spawn } from 'node:child_process';

export interface Program {
  /** The path of `bin/succession`. */
  readonly path: string;
  /** The state folder, which is also the current folder. */
  readonly home: string;
  /** Kills the command. */
  readonly signal?: AbortSignal;
}

export interface Ended {
  /** Null: the command was killed. */
  readonly status: number | null;
  readonly out: string;
  readonly err: string;
}

const limitMs = 6 * 60_000;

export function begin(
  { path, home, signal }: Program,
  args: readonly string[],
): { readonly child: ChildProcess; readonly end: Promise<Ended> } {
  const child = spawn(path, args, {
    cwd: home,
    // Logs grow by 1 MB and not by 64 MB, so that backups are quick.
    env: { ...process.env, SUCCESSION_HOME: home, JAVA_TOOL_OPTIONS: '-Dzookeeper.preAllocSize=1024' },
    stdio: ['ignore', 'pipe', 'pipe'],
    timeout: limitMs,
    killSignal: 'SIGKILL',
    signal,
  });
  let [out, err] = ['', ''];
  child.stdout.setEncoding('utf8').on('data', (piece: string) => (out += piece));
  child.stderr.setEncoding('utf8').on('data', (piece: string) => (err += piece));
  const end = new Promise<Ended>((resolve) => {
    child.on('error', (error) => resolve({ status: null, out, err: `${err}${error.message}` }));
    child.on('close', (status) => resolve({ status, out, err }));
  });
  return { child, end };
}

export function run(program: Program, ...args: readonly string[]): Promise<Ended> {
  return begin(program, args).end;
}
