// Watches whether an SSH connection still carries data. `ssh` itself needs 20 s to notice that the network is gone. In that
// time, a server behind a tunnel looks as if it hangs.

import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { withoutSecrets } from './run-program.js';
import { commandArguments, sshEnvironment, type SshSettings } from './ssh-arguments.js';
import type { TunnelBreak } from './tunnels.js';
import { commandLimitMs } from '../time/pace.js';

const everyMs = 150;
/**
 * An echo that takes this much longer than the fastest one shows a break. With {@link everyMs} this is 500 ms, the
 * shortest gap between two writes that a report lists.
 */
const lateMs = 350;
/** For the first echo, which also waits for the login shell of the host. */
const firstLateMs = 5000;

/** Sends numbered lines to `cat` on one host, and measures how long they take to return. */
export class Echo {
  #last: TunnelBreak | null = null;
  #fastestMs = Infinity;
  #heardAtMs = performance.now();
  #sent = 0;
  /** The lines that have not returned, oldest first. */
  #open: { readonly line: string; readonly sentAtMs: number; readonly returned: () => void }[] = [];
  #session: { readonly write: (line: string) => void; readonly end: () => void } | null = null;

  /** Whether `cat` runs. It ends with its connection. */
  get isRunning(): boolean {
    return this.#session !== null;
  }

  /** Starts `cat` over the open connection `socket`, unless it runs. If this process is killed, `cat` ends with its input. */
  start(settings: SshSettings, host: string, socket: string): void {
    if (this.#session !== null) return;
    const child = spawn('ssh', commandArguments(settings, host, socket, 'exec cat'), {
      detached: true,
      stdio: ['pipe', 'pipe', 'ignore'],
      env: withoutSecrets(sshEnvironment()),
    });
    const timer = setInterval(() => this.#open.length === 0 && this.#send(() => undefined), everyMs);
    const session = {
      write: (line: string): void => void child.stdin.write(`${line}\n`),
      end: (): void => {
        if (this.#session !== session) return;
        this.#session = null;
        clearInterval(timer);
        child.kill('SIGKILL');
        child.stdin.destroy();
        child.stdout.destroy();
        this.#beginBreak();
        for (const { returned } of this.#open.splice(0)) returned();
      },
    };
    this.#session = session;
    child.once('error', session.end).once('exit', session.end);
    child.stdin.on('error', () => undefined);
    createInterface(child.stdout).on('line', (line) => this.#receive(line));
    this.#send(() => undefined);
  }

  stop(): void {
    this.#session?.end();
  }

  /** The latest break; null: there was none. */
  lastBreak(): TunnelBreak | null {
    const [oldest] = this.#open;
    if (oldest !== undefined && performance.now() - oldest.sentAtMs > this.#limitMs()) this.#beginBreak();
    return this.#last;
  }

  /** Whether the connection carries a line now. */
  async works(): Promise<boolean> {
    if (this.#session === null || this.lastBreak()?.toMs === Infinity) return false;
    await new Promise<void>((resolve) => {
      const timer = setTimeout(resolve, this.#limitMs() + 10);
      this.#send(() => {
        clearTimeout(timer);
        resolve();
      });
    });
    return this.lastBreak()?.toMs !== Infinity;
  }

  #limitMs(): number {
    return this.#fastestMs === Infinity ? commandLimitMs(firstLateMs) : this.#fastestMs + lateMs;
  }

  #beginBreak(): void {
    if (this.#last?.toMs !== Infinity) this.#last = { fromMs: this.#heardAtMs, toMs: Infinity };
  }

  #send(returned: () => void): void {
    this.#sent += 1;
    const line = `succession-echo-${this.#sent}`;
    this.#open.push({ line, sentAtMs: performance.now(), returned });
    this.#session?.write(line);
  }

  #receive(line: string): void {
    const [oldest] = this.#open;
    // The login shell can print text of its own.
    if (oldest === undefined || !line.endsWith(oldest.line)) return;
    const last = this.lastBreak();
    this.#open.shift();
    this.#heardAtMs = performance.now();
    this.#fastestMs = Math.min(this.#fastestMs, this.#heardAtMs - oldest.sentAtMs);
    if (last?.toMs === Infinity) this.#last = { fromMs: last.fromMs, toMs: this.#heardAtMs };
    oldest.returned();
  }
}
