// How this machine connects to a TCP port of a host. Direct connections are here; `servers/host/connections/` adds
// tunnels.

import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { noteOwnConnection } from './own-connections.js';

/**
 * Why there is no connection.
 *
 * - `refused`: no program listens on the port.
 * - `unconfirmed-refusal`: the port refused a connection, but SSH could not confirm that from the host
 *   itself. A firewall can have sent the refusal. `whyUnconfirmed` says what SSH could not try.
 * - `silent`: the host or its port does not answer.
 * - `no-path`: the tunnel to the host is broken or forbidden. This says nothing about the host or its server.
 */
export type NoLink =
  | { readonly kind: 'silent'; readonly reason: string }
  | { readonly kind: 'no-path'; readonly reason: string }
  | { readonly kind: 'unconfirmed-refusal'; readonly reason: string; readonly whyUnconfirmed: string }
  | { readonly kind: 'refused'; readonly reason: string };

export interface Link {
  readonly kind: 'open';
  readonly stream: Duplex;
  /**
   * Call it if the stream ends early or stays silent. Null: the path works, so the server is the cause. Never
   * rejects.
   */
  readonly failure: () => Promise<NoLink | null>;
}

/** `timeoutMs` does not include the first SSH login of a connector that has no direct connections. */
export interface ConnectLimits {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** No method rejects. */
export interface Connector {
  connect(host: string, port: number, limits: ConnectLimits): Promise<Link | NoLink>;
  /** Whether the port accepts a connection. */
  accepts(host: string, port: number, limits: ConnectLimits): Promise<boolean>;
  /**
   * The latest time in which the tunnel to this port carried nothing, by `performance.now()`. `toMs` is
   * infinite while it lasts. Null: there was none, or the port is reached directly.
   */
  lastBreak(host: string, port: number): { readonly fromMs: number; readonly toMs: number } | null;
}

/** Connections from this machine itself. */
export const directConnector: Connector & { readonly connect: typeof connectDirectly } = {
  connect: connectDirectly,
  accepts: async (host, port, limits) => isAccepted(await connectDirectly(host, port, limits)),
  lastBreak: () => null,
};

/** Whether there is a connection. Closes it. */
export function isAccepted(link: Link | NoLink): boolean {
  if (link.kind === 'open') link.stream.destroy();
  return link.kind === 'open';
}

/** Connects to `address`. It differs from `host` while a name moves to another machine, and DNS can still have the old one. */
function connectDirectly(
  host: string,
  port: number,
  { timeoutMs, signal }: ConnectLimits,
  address = host,
): Promise<Link | NoLink> {
  if (signal?.aborted === true) return Promise.resolve({ kind: 'silent', reason: 'stopped' });
  return new Promise((resolve) => {
    const socket = connect({ host: address, port, noDelay: true });
    const settle = (end: Link | NoLink): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', stop);
      socket.off('error', fail).on('error', () => undefined);
      if (end.kind !== 'open') socket.destroy();
      resolve(end);
    };
    const open = (stream: Duplex): void => settle({ kind: 'open', stream, failure: async () => null });
    const stop = (): void => settle({ kind: 'silent', reason: 'stopped' });
    const fail = ({ code, message }: NodeJS.ErrnoException): void => {
      // A reset: the server has accepted the connection, and has closed it before Node reported it.
      if (code === 'ECONNRESET' || code === 'EPIPE') open(endedStream());
      // For a name with several addresses, Node's error has no message.
      else settle({ kind: code === 'ECONNREFUSED' ? 'refused' : 'silent', reason: message || `${code}` });
    };
    const timer = setTimeout(
      () => settle({ kind: 'silent', reason: `no connection within ${timeoutMs} ms` }),
      timeoutMs,
    );
    signal?.addEventListener('abort', stop, { once: true });
    socket.once('error', fail).once('connect', () => {
      noteOwnConnection(host, socket);
      open(socket);
    });
  });
}

function endedStream(): Duplex {
  const stream = new Duplex({
    read: () => void stream.push(null),
    write: (_chunk, _encoding, done) => done(),
    allowHalfOpen: false,
  });
  return stream;
}
