// The port through which TCP connections travel inside the connections to hosts. Implementation: `ssh-tunnels.ts`.

import type { Duplex } from 'node:stream';

/** A TCP port, as the host at the far end of a tunnel names it. */
export interface Destination {
  readonly host: string;
  readonly port: number;
}

/**
 * Why a tunnel did not reach its destination.
 *
 * - `refused`: the host connected to the destination, and no program listens there.
 * - `unreached`: the host can't resolve the destination, has no route to it, or got no answer.
 * - `forbidden`: sshd on the host does not allow forwarding.
 * - `broken`: the connection to the host itself failed. Nothing is known about the destination.
 */
export interface TunnelFailure {
  readonly kind: 'refused' | 'unreached' | 'forbidden' | 'broken';
  readonly reason: string;
}

export interface TunnelStream {
  readonly kind: 'open';
  readonly stream: Duplex;
  /** Call it if the stream ends early or stays silent. Null: the tunnel works, so the destination is the cause. */
  readonly failure: () => Promise<TunnelFailure | null>;
}

/** A time in which the connection to a host carried nothing, by `performance.now()`. `toMs` is infinite while it lasts. */
export interface TunnelBreak {
  readonly fromMs: number;
  readonly toMs: number;
}

/** Tunnels through the hosts of one transport. No method rejects. */
export interface Tunnels {
  /** Connects to the host, unless a connection is open. */
  logIn(via: string): Promise<{ readonly kind: 'open' } | TunnelFailure>;
  /** Resolves when the destination has accepted the connection. Each call starts a process. */
  open(via: string, to: Destination, signal: AbortSignal): Promise<TunnelStream | TunnelFailure>;
  /**
   * For a destination that is asked many times a second. It starts no process, but it resolves before the destination
   * has accepted the connection: a refusal ends the stream, and `failure` then names it.
   */
  openQuickly(via: string, to: Destination): Promise<TunnelStream | TunnelFailure>;
  /** The latest break of the connection to this host; null: there was none. A stall is noticed from the first `openQuickly` on. */
  lastBreak(via: string): TunnelBreak | null;
  /** Where a direct connection to this host must go, so that it ends at the same machine as a tunnel. Absent: to its name. */
  readonly directAddress?: (host: string) => string;
}
