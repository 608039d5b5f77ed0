// Server processes of the daemon. They end when the daemon ends.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { hostDirectory, type LabPlan } from './lab-files.js';
import { installedClassPath } from './lab-versions.js';
import { quickJava } from './quick-java.js';

/** After this time SIGKILL follows SIGTERM. */
const stopLimitMs = 10_000;

const javaOptions = ['-Xmx256m', ...quickJava, '-Djava.net.preferIPv4Stack=true'];

/** The servers of a lab, by host. Each action gives an answer for `readAnswer`. */
export class ServerProcesses {
  readonly #directory: string;
  readonly #plan: LabPlan;
  readonly #running = new Map<string, ChildProcess>();

  constructor(directory: string, plan: LabPlan) {
    this.#directory = directory;
    this.#plan = plan;
  }

  /** Answers with the process id. Does nothing when the server runs. */
  async start(host: string): Promise<string> {
    const present = this.#running.get(host);
    if (present !== undefined) return `ok ${present.pid}`;
    const child = launch(this.#directory, this.#plan, host);
    this.#running.set(host, child);
    child.once('exit', () => this.#running.delete(host));
    try {
      await once(child, 'spawn');
      return `ok ${child.pid}`;
    } catch (error) {
      this.#running.delete(host);
      return `no setpriv (of util-linux) did not start: ${error instanceof Error ? error.message : String(error)}`;
    }
  }

  /** Sends a signal, and SIGKILL after 10 s. Answers when the process has ended. */
  async end(host: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<string> {
    const child = this.#running.get(host);
    if (child === undefined) return 'ok';
    const gone = once(child, 'exit');
    child.kill(signal);
    // A paused process handles SIGTERM only after SIGCONT.
    child.kill('SIGCONT');
    const impatience = setTimeout(() => child.kill('SIGKILL'), stopLimitMs);
    await gone;
    clearTimeout(impatience);
    return 'ok';
  }

  /** Sends a signal (0: none). Answers with the process id, or `down` without a process. */
  signal(host: string, signal: NodeJS.Signals | 0): string {
    const child = this.#running.get(host);
    return child?.kill(signal) === true ? `ok ${child.pid}` : 'down not running';
  }

  async killAll(): Promise<void> {
    await Promise.all([...this.#running.keys()].map((host) => this.end(host, 'SIGKILL')));
  }
}

/**
 * The kernel kills the server when the thread that started it ends (PR_SET_PDEATHSIG, set by setpriv). This
 * needs no watcher and cannot confuse process ids. If the daemon ended before the setting took effect, the
 * changed parent shows it.
 */
function launch(directory: string, plan: LabPlan, host: string): ChildProcess {
  const home = hostDirectory(directory, host);
  const log = openSync(join(home, 'logs', 'zookeeper.log'), 'a');
  try {
    const server = [
      plan.java,
      ...javaOptions,
      '-cp',
      `${join(home, 'conf')}:${installedClassPath(home) ?? plan.classPath}`,
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      join(home, 'conf', 'zoo.cfg'),
    ];
    const guarded = [
      '/bin/sh',
      '-c',
      '[ "$PPID" = "$0" ] || exit 1; exec "$@"',
      String(process.pid),
      ...server,
    ];
    return spawn('setpriv', ['--pdeathsig', 'KILL', '--', ...guarded], {
      cwd: home,
      stdio: ['ignore', log, log],
    });
  } finally {
    closeSync(log);
  }
}
