// Finds hosts that are down or cut off, sooner than the time limits of SSH and of the services do.

import { setMaxListeners } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as wait } from 'node:timers/promises';
import { withLimit } from '../time/limit.js';

/** Gives up unreachable hosts. Only for commands that change nothing, and that decide nothing for a run. */
export interface ReachabilityMonitor {
  /** Aborts when the host is unreachable, and at the end of the work. `port`: its client port. */
  readonly signalFor: (host: string, port: number) => AbortSignal;
  /** The host has answered on another path, such as through a jump host. It is not given up. */
  readonly answered: (host: string) => void;
  /** Why the host was given up; null: it was not. */
  readonly reasonOf: (host: string) => string | null;
}

/** Most hosts have answered by then, and get no further connection. */
const firstTryMs = 200;
/** Linux repeats a lost SYN after one second. */
const silentMs = 1300;
const sshPort = 22;

/**
 * Runs `work` with a monitor. A host is unreachable when neither its client port nor its SSH port accepts or
 * refuses a connection, while the client port of another host does. Without such a host, this machine can
 * have another path to all of them.
 */
export function withReachabilityMonitor<T>(
  stop: AbortSignal,
  work: (monitor: ReachabilityMonitor) => Promise<T>,
): Promise<T> {
  return withLimit({ stop }, async ({ signal, abort }) => {
    const watched = new Map<string, AbortController>();
    const reasons = new Map<string, string>();
    const answering = new Set<string>();
    let isAnyReached = false;
    const watch = async (host: string, port: number, own: AbortController): Promise<void> => {
      await wait(firstTryMs, undefined, { signal });
      const client = tryPort(host, port, silentMs, signal);
      const early = await Promise.race([client, wait(firstTryMs, 'silent', { signal })]);
      const ssh = early === 'silent' ? tryPort(host, sshPort, silentMs - firstTryMs, signal) : early;
      if ((await client) === 'answers') isAnyReached = true;
      const isSilent = (await client) === 'silent' && (await ssh) === 'silent' && !answering.has(host);
      if (isSilent && isAnyReached && !signal.aborted) {
        reasons.set(host, `no connection to port ${port} or ${sshPort} within ${silentMs} ms`);
        own.abort();
      }
    };
    const signalFor = (host: string, port: number): AbortSignal => {
      if (signal.aborted || reasons.has(host)) return AbortSignal.abort(signal.reason);
      const known = watched.get(`${host} ${port}`);
      if (known !== undefined) return known.signal;
      const own = new AbortController();
      setMaxListeners(0, own.signal);
      watched.set(`${host} ${port}`, own);
      signal.addEventListener('abort', () => own.abort(signal.reason), { once: true });
      // It rejects only at the end of the work.
      watch(host, port, own).catch(() => undefined);
      return own.signal;
    };
    try {
      return await work({
        signalFor,
        answered: (host) => void answering.add(host),
        reasonOf: (host) => reasons.get(host) ?? null,
      });
    } finally {
      abort();
    }
  });
}

/**
 * `answers`: the port accepts or refuses a connection. `silent`: no answer, or no route. `unknown`: another
 * error. For example, a name without an address can be an alias of `ssh_config`.
 */
type PortAnswer = 'answers' | 'silent' | 'unknown';

function tryPort(host: string, port: number, limitMs: number, stop: AbortSignal): Promise<PortAnswer> {
  return withLimit({ limitMs, stop }, async ({ ended }) => {
    const socket = connect({ host, port });
    const answer = new Promise<PortAnswer>((resolve) => {
      // ZooKeeper logs a warning for a connection without a request.
      socket.once('connect', () => socket.end(port === sshPort ? '' : 'srvr', () => resolve('answers')));
      socket.on('error', ({ code }: NodeJS.ErrnoException) => {
        if (code === 'ECONNREFUSED' || code === 'ECONNRESET' || code === 'EPIPE') resolve('answers');
        else if (code !== 'EHOSTUNREACH' && code !== 'ENETUNREACH') resolve('unknown');
      });
    });
    try {
      return await Promise.race([answer, ended.then((): PortAnswer => 'silent')]);
    } finally {
      socket.destroy();
    }
  });
}
