// The password line for `sudo` on each host. A wrong password is tried once, never again.

import { runRemote } from './run-program.js';
import { commandArguments, sshEnvironment, type SshSettings } from './ssh-arguments.js';
import { sudoWithPassword } from './ssh-command.js';
import { lastLines, type SshFailure, sudoRefusal } from './ssh-outcome.js';
import { timeAnswer } from '../time/pace.js';

/** The first line of a command's input; empty if `sudo` needs no password. */
export type SudoLine =
  | { readonly kind: 'line'; readonly text: string }
  | { readonly kind: 'no-connection'; readonly stderr: string }
  | SshFailure;

/**
 * Returns the function that gives the line for a host, over its open connection `socket` or a new one. The function checks the password once
 * on each host, with `true` as the command. If a real command followed a wrong password, `sudo` would read that command as the
 * next try, and could lock the account. It never rejects.
 */
export function sudoLines(settings: SshSettings): (host: string, socket: string | null) => Promise<SudoLine> {
  const checks = new Map<string, Promise<SudoLine>>();
  return async (host, socket) => {
    if (settings.sudo !== 'password') return { kind: 'line', text: '' };
    const before = checks.get(host);
    if (before !== undefined) return before;
    const fresh = checkPassword(settings, host, socket);
    checks.set(host, fresh);
    const line = await fresh;
    const isVerdict = line.kind === 'line' || (line.kind === 'unknown' && line.cause === 'sudo');
    if (!isVerdict) checks.delete(host);
    return line;
  };
}

async function checkPassword(settings: SshSettings, host: string, socket: string | null): Promise<SudoLine> {
  const text = await passwordOf(settings);
  if (typeof text !== 'string') return text;
  const answered = timeAnswer();
  const end = await runRemote({
    program: 'ssh',
    args: commandArguments(settings, host, socket, `exec ${sudoWithPassword} -- true`),
    environment: sshEnvironment(),
    stdin: text,
    timeoutMs: 20_000,
    signal: new AbortController().signal,
  });
  if (end.kind === 'unknown') return { kind: 'unknown', reason: `sudo on ${host}: ${end.reason}` };
  if (end.status === 0) {
    answered();
    return { kind: 'line', text };
  }
  if (end.status === 255) return { kind: 'no-connection', stderr: end.stderr };
  const reason =
    `sudo on ${host} refused the password: correct the file of ssh.sudoPasswordFile or --sudo-password-file ` +
    `(it was tried once; sudo printed: ${lastLines(end.stderr)})`;
  return sudoRefusal(host, end.stderr, reason);
}

async function passwordOf({ sudoPassword }: SshSettings): Promise<string | SshFailure> {
  if (sudoPassword === undefined) return sudoFailure('sudo needs a password, and none was given');
  try {
    const password = await sudoPassword();
    if (password === '' || /[\n\0]/.test(password))
      return sudoFailure('the password for sudo is not one line');
    return `${password}\n`;
  } catch (error) {
    return sudoFailure(`no password for sudo: ${error instanceof Error ? error.message : String(error)}`);
  }
}

function sudoFailure(reason: string): SshFailure {
  return { kind: 'unknown', cause: 'sudo', reason };
}
