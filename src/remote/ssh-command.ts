// Wraps a command for its way to a host, so that its exit status differs from that of `ssh`.

import { leaveLogin } from './leave-login.js';
import { base64, quote } from './quote.js';
import { shellFile, type ShellPart, shellScript } from './shell-file.js';
import type { SshSettings } from './ssh-arguments.js';
import type { CommandOptions } from './transport.js';

const receiveCommand = shellFile(new URL('./shell/receive-command.sh', import.meta.url), ['succession_mark']);
const receiveStream = shellFile(new URL('./shell/receive-stream.sh', import.meta.url), ['succession_mark']);
const receiveCounted = shellFile(new URL('./shell/receive-counted.sh', import.meta.url), ['succession_mark']);
const receiveReads = shellFile(new URL('./shell/receive-reads.sh', import.meta.url), ['succession_mark']);

/** `command`: the text for the login shell. It holds no secret, and its length does not depend on the command. */
export interface WrappedCommand {
  readonly command: string;
  /** Send it to the standard input when the output shows `mark`. */
  readonly payload: string;
  readonly mark: string;
}

/**
 * Wraps a command for shell/receive-command.sh. That script prints `mark` on both outputs when it starts, and
 * `mark end STATUS` on the standard error at the end.
 */
export function wrapCommand(
  sudo: SshSettings['sudo'],
  mark: string,
  command: string,
  stdin: string,
): WrappedCommand {
  const [encoded, input] = [base64(command), base64(stdin)];
  return {
    command: loginCommand(sudo, receiveCommand({ succession_mark: mark })),
    payload: `${mark} ${encoded.length} ${input.length}\n${encoded}\n${input}`,
    mark,
  };
}

/** Like {@link wrapCommand}, for shell/receive-stream.sh. The input of the command follows the payload, as it is. */
function wrapStreamCommand(sudo: SshSettings['sudo'], mark: string, command: string): WrappedCommand {
  const encoded = base64(command);
  return {
    command: loginCommand(sudo, receiveStream({ succession_mark: mark })),
    payload: `${mark} ${encoded.length}\n${encoded}\n`,
    mark,
  };
}

/** Like {@link wrapStreamCommand}, for shell/receive-counted.sh. `last`: the line with which its standard output ends. */
export function wrapCountedCommand(
  mark: string,
  command: string,
  { stdin = '', inputBytes = 0 }: Pick<CommandOptions, 'stdin' | 'inputBytes'>,
): WrappedCommand & { readonly until: string; readonly last: string } {
  const encoded = base64(command);
  return {
    command: loginCommand('none', receiveCounted({ succession_mark: mark })),
    payload: `${mark} ${encoded.length} ${Buffer.byteLength(stdin) + inputBytes}\n${encoded}\n${stdin}`,
    mark,
    until: `${mark}\n`,
    last: `${mark} end\n`,
  };
}

/** The wrapping that fits the streams of a command. `until`: the output after which the payload is sent. */
export function wrapForOptions(
  sudo: SshSettings['sudo'],
  mark: string,
  command: string,
  { stdin = '', input, output }: Pick<CommandOptions, 'stdin' | 'input' | 'output'>,
): WrappedCommand & { readonly until: string } {
  return {
    ...(input === undefined
      ? wrapCommand(sudo, mark, command, stdin)
      : wrapStreamCommand(sudo, mark, command)),
    // Everything after this line goes to `output`.
    until: output === undefined ? mark : `${mark}\n`,
  };
}

/** The text for the login shell that starts shell/receive-reads.sh. */
export function readerCommand(sudo: SshSettings['sudo'], mark: string): string {
  return loginCommand(sudo, receiveReads({ succession_mark: mark }));
}

function loginCommand(sudo: SshSettings['sudo'], receiver: ShellPart): string {
  const statements = shellScript(leaveLogin, receiver).split('\n');
  // In one line, because csh refuses a newline between quotes.
  const script = statements.filter((line) => line !== '').join('; ');
  return `exec ${becomeRoot(sudo)}/bin/sh -c ${quote(script)}`;
}

/** `-k`: `sudo` always reads one line, also when it remembers an earlier password. */
export const sudoWithPassword = "sudo -k -S -p ''";

function becomeRoot(sudo: SshSettings['sudo']): string {
  if (sudo === 'none') return '';
  return sudo === 'passwordless' ? 'sudo -n -- ' : `${sudoWithPassword} -- `;
}

/** `waiting`: the script never started, so nothing was run. `broken`: it started, and its end did not arrive. */
export type WrappedEnd =
  | { readonly kind: 'waiting' }
  | { readonly kind: 'broken' }
  | { readonly kind: 'exited'; readonly status: number; readonly stdout: string; readonly stderr: string };

export function unwrapOutputs(mark: string, stdout: string, stderr: string): WrappedEnd {
  const begun = stdout.indexOf(`${mark}\n`);
  if (begun === -1) return { kind: 'waiting' };
  const end = stderr.lastIndexOf(`${mark} end `);
  const status = /^ end (\d+)\n/.exec(stderr.slice(end + mark.length))?.[1];
  if (end === -1 || status === undefined) return { kind: 'broken' };
  const own = stderr.slice(0, end);
  const from = own.indexOf(`${mark}\n`);
  return {
    kind: 'exited',
    status: Number(status),
    stdout: stdout.slice(begun + mark.length + 1),
    stderr: from === -1 ? own : own.slice(from + mark.length + 1),
  };
}
