// The command line as a real process.

import { spawn, type ChildProcess } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { listRuns } from '../../../src/engine/journal/run-folder.js';

/** Result of a command. `status` is null when a signal ended it. */
export interface CommandEnd {
  readonly status: number | null;
  readonly signal: NodeJS.Signals | null;
  readonly out: string;
  readonly err: string;
}

/** A running command. */
export interface RunningCommand {
  readonly child: ChildProcess;
  readonly end: Promise<CommandEnd>;
  /** Resolves when standard error contains `text`. Rejects when the command ends first. */
  readonly says: (text: string) => Promise<void>;
  /** The same for a pattern. Resolves to the text of its first group. */
  readonly tells: (pattern: RegExp) => Promise<string>;
}

const bin = fileURLToPath(new URL('../../../bin/succession', import.meta.url));
/** Its first argument is a {@link KillPoint} as JSON. */
export const killedCommand = fileURLToPath(new URL('./killed-command.mjs', import.meta.url));

/** Starts `succession` with these arguments and `home` as the state folder. */
export function begin(home: string, args: readonly string[]): RunningCommand {
  return start([bin, ...args], home);
}

/** A journal record: the first that begins with this text, such as `step-acted install`, and is not among those that were survived. */
interface KillPoint {
  readonly begins: string;
  readonly survived?: readonly string[];
}

/** Starts it so that `kill -9` ends it right after a journal record. */
export function beginKilled(home: string, point: KillPoint, args: readonly string[]): RunningCommand {
  return start([killedCommand, JSON.stringify(point), ...args], home);
}

/**
 * Runs a change to its end although `kill -9` ends each process right after its first new record, so a process dies at
 * every record. Returns these records, such as `step-done stop zk2`, and the result of the last process. `begins`: only at records that
 * begin with this text.
 */
export async function runKilledAtEachRecord(
  home: string,
  args: readonly string[],
  begins = '',
  launch = beginKilled,
): Promise<{ readonly end: CommandEnd; readonly records: readonly string[] }> {
  const records: string[] = [];
  let name: string | undefined;
  let end = await launch(home, { begins, survived: records }, args).end;
  // In a lab, the command that enters its network reports the signal as a status.
  while (end.signal === 'SIGKILL' || end.status === 137) {
    records.push(end.out.split('\n').at(-1) ?? '');
    // Without a name, `resume` continues an earlier unfinished run as soon as this one is finished.
    name ??= (await listRuns(home)).at(-1) ?? '';
    end = await launch(home, { begins, survived: records }, ['resume', name, '-o', 'json']).end;
  }
  return { end, records };
}

export function run(home: string, ...args: readonly string[]): Promise<CommandEnd> {
  return begin(home, args).end;
}

/** Starts a Node program with `home` as the state folder. */
export function start(argv: readonly string[], home: string): RunningCommand {
  const env = { ...process.env, SUCCESSION_HOME: home, NO_COLOR: '1' };
  return follow(spawn(process.execPath, argv, { stdio: ['ignore', 'pipe', 'pipe'], env }));
}

/** Collects both outputs of a process. */
export function follow(child: ChildProcess): RunningCommand {
  let out = '';
  let err = '';
  const listeners = new Set<() => void>();
  child.stdout?.on('data', (chunk: Buffer) => {
    out += chunk.toString('utf8');
  });
  child.stderr?.on('data', (chunk: Buffer) => {
    err += chunk.toString('utf8');
    for (const listener of listeners) listener();
  });
  const end = new Promise<CommandEnd>((resolve, reject) => {
    child.once('error', reject);
    child.once('close', (status, signal) => {
      resolve({ status, signal, out, err });
    });
  });
  const hear = <Found>(what: string, find: () => Found | null): Promise<Found> =>
    new Promise((resolve, reject) => {
      const look = (): void => {
        const found = find();
        if (found === null) return;
        listeners.delete(look);
        resolve(found);
      };
      listeners.add(look);
      look();
      end.then(() => reject(new Error(`ended without saying '${what}':\n${err}`)), reject);
    });
  return {
    child,
    end,
    says: async (text) => void (await hear(text, () => (err.includes(text) ? true : null))),
    tells: (pattern) => hear(String(pattern), () => pattern.exec(err)?.[1] ?? null),
  };
}
