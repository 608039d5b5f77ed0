// Runs commands in the network of a lab. The hosts are reachable only from there.

import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { constants } from 'node:os';
import { text } from 'node:stream/consumers';
import type { Address } from '../../../src/model/ensemble.js';
import { liveDaemon, sshConfigPath } from './lab-folder.js';

/** The command that enters the network. Null if the lab is down. */
export async function labPrefix(directory: string): Promise<readonly string[] | null> {
  const card = await liveDaemon(directory);
  return card === null ? null : ['nsenter', `--net=/proc/${card.pid}/ns/net`, '--'];
}

/**
 * Runs a command with the standard streams of this process. Returns its exit status (128 plus the number of a signal),
 * or null if the lab is down.
 */
export async function runInLab(directory: string, command: readonly string[]): Promise<number | null> {
  const prefix = await labPrefix(directory);
  if (prefix === null) return null;
  const [program = '', ...args] = [...prefix, ...command];
  const child = spawn(program, args, { stdio: 'inherit' });
  const pass = (): void => void child.kill('SIGTERM');
  process.on('SIGTERM', pass).on('SIGINT', ignore);
  try {
    return await statusOf(child);
  } finally {
    process.off('SIGTERM', pass).off('SIGINT', ignore);
  }
}

/** On Ctrl-C, the terminal signals the command too. The command decides whether to end. */
function ignore(): void {
  return undefined;
}

export interface HostOutput {
  readonly status: number;
  readonly stdout: string;
  readonly stderr: string;
}

/** Runs a shell command as root on a host, over SSH. Throws if the lab is down. */
export async function onHost(
  directory: string,
  host: Address,
  command: string,
  stdin = '',
): Promise<HostOutput> {
  const prefix = await labPrefix(directory);
  if (prefix === null) throw new Error(`the lab in ${directory} is down`);
  const [program = '', ...args] = prefix;
  const ssh = ['ssh', '-F', sshConfigPath(directory), '-o', 'BatchMode=yes', '-l', 'root', host, command];
  const child = spawn(program, [...args, ...ssh], { stdio: ['pipe', 'pipe', 'pipe'] });
  child.stdin.on('error', () => undefined);
  child.stdin.end(stdin);
  const [stdout, stderr, status] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    statusOf(child),
  ]);
  return { status, stdout, stderr };
}

function statusOf(child: ChildProcess): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (status, signal) =>
      resolve(status ?? 128 + (signal === null ? 0 : constants.signals[signal])),
    );
  });
}
