// One shell on each host that stays open for commands that only read.
//
// A run reads its hosts about a hundred times. A command of its own costs three round trips, a process of `ssh`, and a call of
// `sudo` with its lines in the host's log. In the open shell, the same command costs one round trip.

import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { Socket } from 'node:net';
import { inTime, abortWord } from '../time/limit.js';
import { base64 } from './quote.js';
import { usualMaxBytes, withoutSecrets } from './run-program.js';
import { commandArguments, sshEnvironment, type SshSettings } from './ssh-arguments.js';
import { readerCommand, unwrapOutputs } from './ssh-command.js';
import { type CommandOptions, type CommandResult, withinLimit, limitLeft } from './transport.js';
import { timeAnswer } from '../time/pace.js';

/** A shell with root rights does not stay open while a run waits for a person. */
const idleLimitMs = 30_000;

/** An open connection, and the line that `sudo` reads first. */
interface Login {
  readonly host: string;
  readonly socket: string;
  readonly sudoLine: string;
}

/** The shells of one transport. */
export interface SshReaders {
  /** Null: the shell is busy or has ended, so the caller must run the command in the usual way, which also explains a failure. */
  read(login: Login, command: string, options: CommandOptions): Promise<CommandResult | null>;
  /** Ends the shell of a host, and opens no other. For an sshd that has no session to spare. */
  giveUp(host: string): void;
  close(): void;
}

export function sshReaders(settings: SshSettings): SshReaders {
  const shells = new Map<string, ReadingShell>();
  const givenUp = new Set<string>();
  return {
    read: (login, command, options) => {
      if (givenUp.has(login.host)) return Promise.resolve(null);
      const known = shells.get(login.host);
      const shell = known?.isOpen === true ? known : new ReadingShell(settings, login);
      shells.set(login.host, shell);
      return shell.read(command, options);
    },
    giveUp: (host) => {
      givenUp.add(host);
      shells.get(host)?.end();
    },
    close: () => {
      for (const shell of shells.values()) shell.end();
    },
  };
}

const randomWord = (): string => `succession-${randomBytes(8).toString('hex')}`;

/** The `ssh` that runs shell/receive-reads.sh. */
class ReadingShell {
  isOpen = true;
  readonly #mark = randomWord();
  readonly #child;
  #hasStarted = false;
  #printed = { stdout: '', stderr: '' };
  /** Looks whether the present command has ended. Null while the shell is idle. */
  #check: (() => void) | null = null;
  #idleTimer: NodeJS.Timeout | undefined;

  constructor(settings: SshSettings, { host, socket, sudoLine }: Login) {
    const args = commandArguments(settings, host, socket, readerCommand(settings.sudo, this.#mark));
    // In its own process group, so that Ctrl-C in the terminal does not reach it.
    const child = spawn('ssh', args, { detached: true, env: withoutSecrets(sshEnvironment()) });
    this.#child = child;
    for (const name of ['stdout', 'stderr'] as const)
      child[name].setEncoding('utf8').on('data', (text: string) => {
        this.#printed[name] += text;
        if (this.#printed[name].length > usualMaxBytes) this.end();
        this.#check?.();
      });
    child.on('error', () => this.end()).on('exit', () => this.end());
    child.stdin.on('error', () => this.end()).write(sudoLine);
    // An idle shell must not keep this process alive. During a command, the timer of its limit does.
    child.unref();
    for (const pipe of child.stdio) if (pipe instanceof Socket) pipe.unref();
  }

  async read(command: string, options: CommandOptions): Promise<CommandResult | null> {
    const { signal } = options;
    if (this.#check !== null) return null;
    clearTimeout(this.#idleTimer);
    const [word, encoded] = [randomWord(), base64(command)];
    this.#printed = { stdout: '', stderr: '' };
    let isSent = false;
    const answered = timeAnswer();
    const answer = new Promise<CommandResult | null>((resolve) => {
      this.#check = () => {
        const { stdout, stderr } = this.#printed;
        // Before the shell has started, `sudo` could take the command for further passwords.
        this.#hasStarted ||= stdout.includes(`${this.#mark}\n`);
        if (this.#hasStarted && !isSent) {
          isSent = true;
          answered();
          this.#child.stdin.write(`${this.#mark} ${word} ${encoded.length}\n${encoded}\n`);
        }
        const end = stdout.lastIndexOf(`${word} end\n`);
        const outputs = end === -1 ? null : unwrapOutputs(word, stdout.slice(0, end), stderr);
        if (outputs?.kind === 'exited') resolve(outputs);
        else if (!this.isOpen) resolve(null);
      };
      this.#check();
    });
    const result = await inTime(
      answer,
      { limitMs: limitLeft(options), stop: signal },
      (cause): CommandResult => {
        this.end();
        const reason =
          cause === 'stopped' ? `${abortWord(signal)} while it ran` : `no answer ${withinLimit(options)}`;
        return { kind: 'unknown', reason, cause };
      },
    );
    this.#check = null;
    this.#idleTimer = setTimeout(() => this.end(), idleLimitMs).unref();
    return result;
  }

  /** The shell on the host ends when its input closes. */
  end(): void {
    this.isOpen = false;
    this.#child.kill('SIGKILL');
    for (const pipe of this.#child.stdio) pipe?.destroy();
    this.#check?.();
  }
}
