// Attempts to reach a port through SSH, each with a time limit. Servers are polled several times a second, so failures are
// remembered for a moment: sshd writes each of them to its log, and keeps an unanswered attempt for up to two minutes.

import type { ConnectLimits } from '../../../clients/connector.js';
import { isLoopback } from '../../../model/address.js';
import type { Destination, TunnelFailure, Tunnels, TunnelStream } from '../../../remote/tunnels.js';
import { inTime, type LimitOptions, withLimit } from '../../../time/limit.js';
import { commandLimitMs } from '../../../time/pace.js';

/** A host reaches its own port under this name. */
export interface OwnTunnel {
  readonly kind: 'own-tunnel';
  readonly name: string;
}

/**
 * `whyUnconfirmed`: a name of the host could not be tried. The server can listen on that name, although the port
 * has refused a connection at `localhost`.
 */
export type SearchFailure = TunnelFailure & { readonly whyUnconfirmed?: string };

/** For a connection from a host to itself. */
export const ownPortMs = (): number => commandLimitMs(2000);
/** How long the result of a search stands. */
const searchAgainMs = {
  'own-tunnel': 0,
  broken: 0,
  refused: 1000,
  unreached: 5000,
  forbidden: 30_000,
} as const;
/** How long a destination that gave no answer is left alone. */
const silentAgainMs = 5000;

/** The attempts over the connections of one transport. No method rejects. */
export class TunnelAttempts {
  readonly #tunnels: Tunnels;
  readonly #firstLogins = new Map<string, Promise<unknown>>();
  readonly #searches = new Map<string, Promise<OwnTunnel | SearchFailure>>();
  readonly #silentUntilMs = new Map<string, number>();
  /** The hosts that have forwarded a connection. */
  readonly #forwarders = new Set<string>();

  constructor(tunnels: Tunnels) {
    this.#tunnels = tunnels;
  }

  /** Resolves when the first login to this host has succeeded or failed. */
  firstLogin(host: string): Promise<unknown> {
    const login = this.#firstLogins.get(host) ?? this.#tunnels.logIn(host);
    this.#firstLogins.set(host, login);
    return login;
  }

  /** Asks a host whether it reaches its own port. Callers at the same time share one search. */
  async search(to: Destination, limits: ConnectLimits): Promise<OwnTunnel | SearchFailure> {
    const key = portKey(to);
    let search = this.#searches.get(key);
    if (search === undefined) {
      search = this.#searchNow(to);
      this.#searches.set(key, search);
      void search.then(({ kind }) =>
        setTimeout(() => this.#searches.delete(key), searchAgainMs[kind]).unref(),
      );
    }
    return inTime(search, limitOf(limits), () => late(to.host));
  }

  /** The hosts that forward connections now. At the start of a command, waits for the searches that are under way. */
  async forwarders(limits: ConnectLimits): Promise<readonly string[]> {
    if (this.#forwarders.size === 0)
      await inTime(Promise.all(this.#searches.values()), limitOf(limits), () => null);
    return [...this.#forwarders].filter((host) => this.#isForwarding(host));
  }

  /** Connects through the first of these hosts that SSH reaches. Resolves when the destination has accepted the connection. */
  async open(
    gateways: readonly string[],
    to: Destination,
    limits: ConnectLimits,
  ): Promise<TunnelStream | TunnelFailure> {
    let end: TunnelStream | TunnelFailure = { kind: 'broken', reason: 'there is no host to connect through' };
    for (const via of new Set([...gateways.filter((host) => this.#isForwarding(host)), ...gateways])) {
      end = await this.#openVia(via, to, limits);
      if (end.kind !== 'broken' || limits.signal?.aborted === true) break;
    }
    return end;
  }

  /** See {@link Tunnels.openQuickly}. */
  async openQuickly(
    via: string,
    to: Destination,
    limits: ConnectLimits,
  ): Promise<TunnelStream | TunnelFailure> {
    const opening = this.#tunnels.openQuickly(via, to);
    const end = await inTime(
      opening,
      { limitMs: commandLimitMs(limits.timeoutMs), stop: limits.signal },
      () => null,
    );
    if (end === null) void opening.then((tooLate) => tooLate.kind === 'open' && tooLate.stream.destroy());
    return end ?? late(via);
  }

  #isForwarding(host: string): boolean {
    return this.#forwarders.has(host) && this.#tunnels.lastBreak(host)?.toMs !== Infinity;
  }

  /** Tries the name of the host, then `localhost`: the name can be an alias of `ssh_config`, or the server listens on loopback only. */
  async #searchNow({ host, port }: Destination): Promise<OwnTunnel | SearchFailure> {
    const login = await this.#tunnels.logIn(host);
    if (login.kind !== 'open') return login;
    const failures: TunnelFailure[] = [];
    // Servers on 127.0.0.1 and 127.0.0.2 are different servers.
    for (const name of isLoopback(host) ? [host] : [host, 'localhost']) {
      const end = await this.#openVia(host, { host: name, port }, { timeoutMs: ownPortMs() });
      if (end.kind === 'broken') return end;
      if (end.kind === 'open') {
        end.stream.destroy();
        return { kind: 'own-tunnel', name };
      }
      failures.push(end);
    }
    const [byName, byLoopback] = failures;
    // The server can listen on its name only.
    if (byName?.kind === 'forbidden' && byLoopback?.kind === 'refused')
      return {
        ...byLoopback,
        whyUnconfirmed: `${byName.reason} to ${host}:${port}, so only localhost:${port} was tried`,
      };
    // Otherwise `forbidden` counts last, because sshd of OpenSSH 7.4 gives the same answer for a name that it can't resolve.
    const first = (kind: TunnelFailure['kind']): TunnelFailure | undefined =>
      failures.find((failure) => failure.kind === kind);
    return first('refused') ?? first('unreached') ?? first('forbidden') ?? late(host);
  }

  async #openVia(via: string, to: Destination, limits: ConnectLimits): Promise<TunnelStream | TunnelFailure> {
    const key = `${via} ${portKey(to)}`;
    if (performance.now() < (this.#silentUntilMs.get(key) ?? 0))
      return { kind: 'unreached', reason: 'no answer in time' };
    const login = await inTime(this.#tunnels.logIn(via), limitOf(limits), () => late(via));
    if (login.kind !== 'open') return login;
    return withLimit(limitOf(limits), async ({ signal, timedOut }) => {
      const end = await this.#tunnels.open(via, to, signal);
      if (end.kind === 'open') this.#forwarders.add(via);
      if (end.kind === 'open' || !timedOut()) return end;
      if (this.#tunnels.lastBreak(via)?.toMs === Infinity) return late(via);
      this.#silentUntilMs.set(key, performance.now() + silentAgainMs);
      return end;
    });
  }
}

export function portKey({ host, port }: Destination): string {
  return `${host} ${port}`;
}

function limitOf({ timeoutMs, signal }: ConnectLimits): LimitOptions {
  return { limitMs: timeoutMs, stop: signal };
}

function late(host: string): TunnelFailure {
  return { kind: 'broken', reason: `the SSH connection to ${host} does not answer` };
}
