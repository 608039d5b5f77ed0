// TCP connections inside the SSH connections of a transport. They need no further login, and open no TCP port on this
// machine, which other users of a bastion could use.
//
// `ssh -W` tells whether a port is open, but costs a process, and a gate opens dozens of connections a second. So most connections
// use `-O forward` to a Unix socket. These ways do not work:
//
// - A local TCP port or a SOCKS proxy: every user of a bastion could use it with the operator's rights.
// - A second login for tunnels: it needs another touch of a hardware key, and gets the forwardings of `ssh_config`.
// - `ssh -O proxy`: OpenSSH keeps a channel for each refused connection, and ends at its limit of channels.
// - A relay program on the host: it would bypass an administrator's ban on forwarding.
//
// The cost: sshd logs each connection that a stopped server refuses. The gaps of the write probe include the round trip of the
// tunnel, and each stall of less than half a second.

import { spawn } from 'node:child_process';
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { connect } from 'node:net';
import { Duplex, type Readable, type Writable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { runRemote, withoutSecrets } from './run-program.js';
import { forwardArguments, sshEnvironment, type SshSettings, stdioArguments } from './ssh-arguments.js';
import { Echo } from './ssh-echo.js';
import { logOf, type SshMasters } from './ssh-masters.js';
import { lastLines } from './ssh-outcome.js';
import type { Destination, TunnelFailure, Tunnels, TunnelStream } from './tunnels.js';

/** How long a failed login is remembered. Servers are polled, and many refused logins can lock an account. */
const failedLoginMs = { unreachable: 1000, refused: 30_000 } as const;

/** How long a caller waits for the next login after a failed one. */
const nextLoginMs = 100;

/** The last login to a host has failed. `sinceMs`: when the first of the failed logins began. */
interface FailedLogin {
  readonly failure: TunnelFailure;
  readonly sinceMs: number;
  readonly againAtMs: number;
}

/** The tunnels of a transport. `close` ends their processes; the connections end with `masters`. */
export function sshTunnels(settings: SshSettings, masters: SshMasters): Tunnels & { close(): void } {
  const echoes = new Map<string, Echo>();
  const failedLogins = new Map<string, FailedLogin>();
  /** For each host, the local socket of each destination. They end with the connection to the host. */
  const forwards = new Map<string, Map<string, Promise<string | TunnelFailure>>>();
  const processes = new Set<Duplex>();
  let forwardCount = 0;
  let isClosed = false;

  const logIn = async (via: string, isSuspect: boolean): Promise<string | TunnelFailure> => {
    const sinceMs = failedLogins.get(via)?.sinceMs ?? performance.now();
    const master = (isSuspect ? await masters.reopen(via) : null) ?? (await masters.open(via));
    if (master.kind === 'open') {
      failedLogins.delete(via);
      return master.socket;
    }
    const isRefused = master.cause === 'authentication' || master.cause === 'host-key';
    const failure: TunnelFailure = { kind: 'broken', reason: master.reason };
    const againAtMs = performance.now() + failedLoginMs[isRefused ? 'refused' : 'unreachable'];
    failedLogins.set(via, { failure, sinceMs, againAtMs });
    return failure;
  };

  /** The control socket of the connection to a host. `isSuspect`: the connection has just failed to carry something. */
  const controlSocket = async (via: string, isSuspect = false): Promise<string | TunnelFailure> => {
    const failed = failedLogins.get(via);
    if (failed === undefined) return logIn(via, isSuspect);
    if (performance.now() < failed.againAtMs) return failed.failure;
    // A login to a host that is down takes its whole time limit. The failure stands until a login has succeeded.
    return Promise.race([logIn(via, isSuspect), wait(nextLoginMs, failed.failure)]);
  };

  const forward = async (via: string, socket: string, to: Destination): Promise<string | TunnelFailure> => {
    forwardCount += 1;
    const path = `${socket}.f${forwardCount}`;
    const end = await runRemote({
      program: 'ssh',
      args: forwardArguments(via, socket, path, to),
      environment: sshEnvironment(),
      timeoutMs: 5000,
      signal: new AbortController().signal,
    });
    if (end.kind === 'exited' && end.status === 0) return path;
    return brokenTo(via, end.kind === 'unknown' ? end.reason : lastLines(end.stderr));
  };

  return {
    logIn: async (via) => {
      const socket = await controlSocket(via);
      return typeof socket === 'string' ? { kind: 'open' } : socket;
    },

    open: async (via, to, signal) => {
      for (let isRetry = false; ; isRetry = true) {
        const socket = await controlSocket(via, isRetry);
        if (typeof socket !== 'string') return socket;
        const opened = await openByProcess(via, socket, to, signal);
        if (opened instanceof Duplex) {
          processes.add(opened.once('close', () => processes.delete(opened)));
          const failure = async (): Promise<TunnelFailure | null> =>
            (await echoes.get(via)?.works()) === false ? brokenTo(via) : null;
          return { kind: 'open', stream: opened, failure };
        }
        // A connection can die unnoticed, and leave its control socket behind.
        if (opened.kind !== 'broken' || isRetry || signal.aborted) return opened;
      }
    },

    openQuickly: async (via, to): Promise<TunnelStream | TunnelFailure> => {
      const before = echoes.get(via);
      const socket = await controlSocket(via, before?.isRunning === false);
      if (typeof socket !== 'string') return socket;
      if (isClosed) return brokenTo(via, 'it is closed');
      const echo = echoes.get(via) ?? new Echo();
      echoes.set(via, echo);
      if (!echo.isRunning) forwards.set(via, new Map());
      echo.start(settings, via, socket);
      const known = forwards.get(via);
      const key = `${to.host} ${to.port}`;
      const forwarding = known?.get(key) ?? forward(via, socket, to);
      known?.set(key, forwarding);
      const path = await forwarding;
      if (typeof path !== 'string') {
        known?.delete(key);
        return path;
      }
      const logged = watchLog(via, socket);
      const openedAtMs = performance.now();
      const local = connect({ path });
      let state: 'connecting' | 'connected' | 'answered' = 'connecting';
      local.once('connect', () => (state = 'connected')).once('data', () => (state = 'answered'));
      const { stream, isClosedByPeer } = streamOver(local, local, () => local.destroy());
      const failure = async (): Promise<TunnelFailure | null> => {
        if (state === 'connecting' && isClosedByPeer()) {
          // The connection has ended, and its local socket with it.
          known?.delete(key);
          return brokenTo(via);
        }
        const refusal = state === 'connected' && isClosedByPeer() ? logged() : null;
        if (refusal !== null) return refusal;
        const isWhole = (await echo.works()) && (echo.lastBreak()?.toMs ?? 0) < openedAtMs;
        return isWhole ? null : brokenTo(via);
      };
      return { kind: 'open', stream, failure };
    },

    lastBreak: (via) => {
      const failed = failedLogins.get(via);
      return echoes.get(via)?.lastBreak() ?? (failed ? { fromMs: failed.sinceMs, toMs: Infinity } : null);
    },

    close: () => {
      isClosed = true;
      for (const echo of echoes.values()) echo.stop();
      for (const stream of processes) stream.destroy();
    },
  };
}

function brokenTo(via: string, detail = ''): TunnelFailure {
  return {
    kind: 'broken',
    reason: `the SSH connection to ${via} is interrupted${detail === '' ? '' : ` (${detail})`}`,
  };
}

/** Runs `ssh -W`, whose input and output become the connection. Destroying the stream ends the process. */
function openByProcess(
  via: string,
  socket: string,
  to: Destination,
  signal: AbortSignal,
): Promise<Duplex | TunnelFailure> {
  const unanswered: TunnelFailure = { kind: 'unreached', reason: 'no answer in time' };
  if (signal.aborted) return Promise.resolve(unanswered);
  const logged = watchLog(via, socket);
  const child = spawn('ssh', stdioArguments(via, socket, to), {
    detached: true,
    env: withoutSecrets(sshEnvironment()),
  });
  const { stream } = streamOver(child.stdout, child.stdin, () => {
    child.kill('SIGKILL');
    for (const pipe of [child.stdin, child.stdout, child.stderr]) pipe.destroy();
  });
  return new Promise((resolve) => {
    let printed = '';
    let isSettled = false;
    const settle = (end: Duplex | TunnelFailure): void => {
      if (isSettled) return;
      isSettled = true;
      signal.removeEventListener('abort', giveUp);
      if (end !== stream) stream.destroy();
      resolve(end);
    };
    const giveUp = (): void => settle(unanswered);
    signal.addEventListener('abort', giveUp, { once: true });
    child.once('error', ({ message }) => settle(brokenTo(via, message)));
    child.stderr.on('data', (chunk: Buffer) => {
      printed = (printed + chunk.toString('utf8')).slice(-4096);
      // `ssh -v` prints this when sshd has connected to the destination (`mux_client_request_stdio_fwd`).
      if (printed.includes('master session id')) settle(stream);
    });
    child.stderr.once('close', () => {
      const isRefusedBySshd = printed.includes('Session open refused');
      settle(isRefusedBySshd ? (logged() ?? { ...unanswered, reason: 'sshd refused' }) : brokenTo(via));
    });
  });
}

/**
 * A connection from the two directions of a local channel to `ssh`. An error of the channel ends the stream like a normal
 * close, because it says nothing about the destination. `release` is called when the stream is destroyed.
 */
function streamOver(
  input: Readable,
  output: Writable,
  release: () => void,
): { readonly stream: Duplex; readonly isClosedByPeer: () => boolean } {
  let isClosedByPeer = false;
  const stream = new Duplex({
    read: () => void input.resume(),
    write: (chunk: Buffer, _encoding, done) => void output.write(chunk, () => done()),
    final: (done) => void output.end(() => done()),
    destroy: (error, done) => {
      release();
      done(error);
    },
    allowHalfOpen: false,
  }).on('error', () => undefined);
  const end = (): void => {
    if (isClosedByPeer || stream.destroyed) return;
    isClosedByPeer = true;
    stream.push(null);
  };
  output.on('error', () => undefined);
  input
    .on('data', (chunk) => stream.push(chunk) || input.pause())
    .on('end', end)
    .on('error', end);
  return { stream, isClosedByPeer: () => isClosedByPeer };
}

/** Only a few lines are expected. */
const longestLogBytes = 64 * 1024;

/**
 * Returns a function that tells why sshd has refused connections since now; null: it has refused none. `ssh` gives the
 * reason only to its log, before it closes the connection.
 */
function watchLog(via: string, socket: string): () => TunnelFailure | null {
  const start = statSync(logOf(socket), { throwIfNoEntry: false })?.size ?? 0;
  return () => {
    try {
      const file = openSync(logOf(socket), 'r');
      const bytes = Buffer.alloc(longestLogBytes);
      try {
        return failureIn(via, bytes.toString('utf8', 0, readSync(file, bytes, 0, bytes.length, start)));
      } finally {
        closeSync(file);
      }
    } catch {
      // The transport has closed, and has deleted the log.
      return null;
    }
  };
}

/**
 * Reads lines such as `channel 3: open failed: connect failed: Connection refused`. They don't name the destination. If
 * connections failed at the same time for different reasons, none of these reasons is certain.
 */
function failureIn(via: string, log: string): TunnelFailure | null {
  const found = [...log.matchAll(/channel \d+: open failed: (?:connect failed: )?([^\r\n]{1,200})/g)];
  const reasons = [...new Set(found.map(([, reason = '']) => reason))];
  if (reasons.length === 0) return null;
  if (reasons.every((reason) => reason.startsWith('administratively prohibited')))
    return { kind: 'forbidden', reason: `sshd on ${via} forbids forwarding` };
  const isRefused = reasons.every((reason) => reason === 'Connection refused');
  return { kind: isRefused ? 'refused' : 'unreached', reason: reasons.join(', or ') };
}
