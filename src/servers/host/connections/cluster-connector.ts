// Chooses between a direct connection and a tunnel, for each port of each host.
//
// A port is tried directly first. If that fails or is slow, the host is asked over SSH to connect to its own port. The path
// that reaches the port first is kept until the process ends. So a port that has answered directly is never tunnelled, and
// behind a tunnel, the refusal of a firewall is never taken for a stopped server.

import {
  type ConnectLimits,
  directConnector,
  isAccepted,
  type Link,
  type NoLink,
  type Connector,
} from '../../../clients/connector.js';
import type { Transport } from '../../../remote/transport.js';
import type { Destination, TunnelFailure, Tunnels, TunnelStream } from '../../../remote/tunnels.js';
import { inTime, withLimit } from '../../../time/limit.js';
import { announceTunnel } from './connections.js';
import { portKey, ownPortMs, type OwnTunnel, type SearchFailure, TunnelAttempts } from './tunnel-attempts.js';
import { commandLimitMs } from '../../../time/pace.js';

export interface ClusterConnector extends Connector {
  /** A connector that logs in only to `gateways`, and reaches other hosts from there. For hosts of which there can be thousands. */
  through(gateways: readonly string[]): Connector;
  /** Whether a tunnel has reached this port before a direct connection did. */
  isTunnelled(host: string, port: number): boolean;
}

const connectors = new WeakMap<Tunnels, ClusterConnector>();
const onlyDirect: ClusterConnector = {
  ...directConnector,
  through: () => directConnector,
  isTunnelled: () => false,
};

/** The connector beside a transport. All users of the transport's connections share the paths that it has found. */
export function connectorOver({ tunnels }: Pick<Transport, 'tunnels'>): ClusterConnector {
  if (tunnels === undefined) return onlyDirect;
  const connector = connectors.get(tunnels) ?? new ConnectorWithTunnels(tunnels);
  connectors.set(tunnels, connector);
  return connector;
}

/** A direct connection has this long before a tunnel is tried beside it. */
const headStartMs = 300;
/** How long a direct refusal waits for the answer of the host, where other ports are reached directly. */
const secondOpinionMs = 1000;
/** Above the time limit of `ssh` for a login. */
const firstLoginMs = 60_000;

type TunnelPath = OwnTunnel | { readonly kind: 'gateway' };
type Path = TunnelPath | { readonly kind: 'direct' };

/** One connection that a caller wants. */
interface Request {
  readonly to: Destination;
  readonly limits: ConnectLimits;
  /** The hosts that forward it. Empty: the destination's own host. */
  readonly gateways: readonly string[];
  /** `accept`: the caller sends nothing, and only wants to know whether the port accepts the connection. */
  readonly purpose: 'talk' | 'accept';
}

class ConnectorWithTunnels implements ClusterConnector {
  readonly lastBreak: Connector['lastBreak'];
  readonly #attempts: TunnelAttempts;
  readonly #directAddress: (host: string) => string;
  readonly #paths = new Map<string, Path>();
  /** The kinds of the paths that have reached a port. */
  readonly #inUse = new Set<Path['kind']>();

  constructor(tunnels: Tunnels) {
    this.#attempts = new TunnelAttempts(tunnels);
    this.#directAddress = tunnels.directAddress ?? ((host) => host);
    this.lastBreak = (host, port) =>
      this.#inUse.has('own-tunnel') && this.#paths.get(portKey({ host, port }))?.kind !== 'direct'
        ? tunnels.lastBreak(host)
        : null;
  }

  connect(host: string, port: number, limits: ConnectLimits): Promise<Link | NoLink> {
    return this.through([host]).connect(host, port, limits);
  }

  accepts(host: string, port: number, limits: ConnectLimits): Promise<boolean> {
    return this.through([host]).accepts(host, port, limits);
  }

  isTunnelled(host: string, port: number): boolean {
    return (this.#paths.get(portKey({ host, port }))?.kind ?? 'direct') !== 'direct';
  }

  through(gateways: readonly string[]): Connector {
    const connect = (to: Destination, limits: ConnectLimits, purpose: Request['purpose']) =>
      this.#connect({ to, limits, purpose, gateways: gateways.includes(to.host) ? [] : gateways });
    return {
      connect: (host, port, limits) => connect({ host, port }, limits, 'talk'),
      accepts: async (host, port, limits) => isAccepted(await connect({ host, port }, limits, 'accept')),
      lastBreak: this.lastBreak,
    };
  }

  async #connect(request: Request): Promise<Link | NoLink> {
    const { to, limits, gateways } = request;
    const path = this.#paths.get(portKey(to)) ?? (await this.#choose(request));
    const link = 'reason' in path || path.kind === 'open' ? path : await this.#follow(path, request);
    if (link.kind !== 'no-path' || gateways.length > 0) return link;
    // Another host can still reach the port. So a server is found that runs on a host which is said to be gone. A failure
    // proves nothing, because a firewall can be between the hosts.
    const others = (await this.#attempts.forwarders(limits)).filter((host) => host !== to.host);
    const witnessed = await this.#attempts.open(others.slice(0, 1), to, limits);
    return witnessed.kind === 'open' ? linkOf(witnessed) : link;
  }

  async #follow(path: Path, { to, limits, gateways, purpose }: Request): Promise<Link | NoLink> {
    switch (path.kind) {
      case 'direct':
        return directConnector.connect(to.host, to.port, limits, this.#directAddress(to.host));
      case 'gateway':
        return linkOf(await this.#attempts.open(gateways.length > 0 ? gateways : [to.host], to, limits));
      case 'own-tunnel': {
        const own = { host: path.name, port: to.port };
        return linkOf(
          purpose === 'talk'
            ? await this.#attempts.openQuickly(to.host, own, limits)
            : await this.#attempts.open([to.host], own, { ...limits, timeoutMs: ownPortMs() }),
        );
      }
    }
  }

  /** For a port that no path has reached yet: a direct connection, or the tunnel to use, or why there is neither. */
  #choose(request: Request): Promise<Link | TunnelPath | NoLink> {
    const { to } = request;
    return withLimit({ stop: request.limits.signal }, async ({ signal, abort }) => {
      const limits = { ...request.limits, signal };
      const attempt = this.#connectDirectly(to, limits);
      const early = await inTime(attempt, { limitMs: headStartMs, stop: signal }, () => null);
      if (early?.kind === 'open' || signal.aborted) return attempt;
      const search = this.#search({ ...request, limits }, early);
      const slowDirect = attempt.then(async (end) => (end.kind === 'open' ? end : search));
      const found = await Promise.race([search, slowDirect]);
      const isFailure = 'reason' in found;
      // Behind a firewall, the direct attempt lasts until its time limit. If no port has answered directly, it is given up
      // as soon as the host reports a stopped server, or other ports are known to need tunnels.
      const isDirectHopeless =
        !this.#inUse.has('direct') && (found.kind === 'refused' || this.#inUse.size > 0);
      if (!isFailure || isDirectHopeless) abort();
      const direct = await attempt;
      if (direct.kind === 'open') return direct;
      if (isFailure) return this.#whyNeither(direct, found);
      // The server can have opened its port just after the direct attempt.
      const again = direct.kind === 'refused' ? await this.#connectDirectly(to, request.limits) : direct;
      if (again.kind === 'open') return again;
      if (found.kind !== 'open') this.#keep(to, found);
      return found;
    });
  }

  /** Looks for a tunnel to the port. `direct`: the failure of the direct attempt; null while that attempt lasts. */
  async #search(
    { to, limits, gateways }: Request,
    direct: NoLink | null,
  ): Promise<TunnelPath | SearchFailure> {
    // The first login through a jump host can take seconds, so it does not count against the time limit. That applies only
    // while no port has answered directly: otherwise every command would wait for the login to a host that is down.
    if (!this.#inUse.has('direct'))
      await inTime(
        this.#attempts.firstLogin(gateways[0] ?? to.host),
        { limitMs: commandLimitMs(firstLoginMs), stop: limits.signal },
        () => null,
      );
    const directMs = direct?.kind === 'refused' ? secondOpinionMs : limits.timeoutMs - headStartMs;
    const timeoutMs = this.#inUse.has('direct') ? directMs : 2 * ownPortMs() + headStartMs;
    if (gateways.length === 0) return this.#attempts.search(to, { ...limits, timeoutMs });
    const end = await this.#attempts.open(gateways, to, { ...limits, timeoutMs });
    if (end.kind !== 'open') return end;
    end.stream.destroy();
    return { kind: 'gateway' };
  }

  #whyNeither(direct: NoLink, tunnel: SearchFailure): NoLink {
    switch (tunnel.kind) {
      case 'refused': {
        const { reason } = direct.kind === 'refused' ? direct : tunnel;
        const { whyUnconfirmed } = tunnel;
        return whyUnconfirmed === undefined
          ? { kind: 'refused', reason }
          : { kind: 'unconfirmed-refusal', reason, whyUnconfirmed };
      }
      case 'unreached':
        return direct.kind === 'refused' || this.#inUse.has('direct') ? direct : noLinkOf(tunnel);
      case 'forbidden':
        // A refusal stays one: many hosts forbid forwarding, and their stopped servers refuse connections.
        return direct.kind === 'refused'
          ? { kind: 'unconfirmed-refusal', reason: direct.reason, whyUnconfirmed: noLinkOf(tunnel).reason }
          : {
              kind: 'no-path',
              reason: `this machine gets no direct connection, and ${noLinkOf(tunnel).reason}`,
            };
      case 'broken': {
        // Where only direct connections are in use, their failure is the evidence. A host that is down fails both ways.
        const needsTunnels =
          this.#inUse.has('own-tunnel') || (this.#inUse.size === 0 && direct.kind === 'silent');
        return needsTunnels ? noLinkOf(tunnel) : direct;
      }
    }
  }

  async #connectDirectly(to: Destination, limits: ConnectLimits): Promise<Link | NoLink> {
    const link = await directConnector.connect(to.host, to.port, limits, this.#directAddress(to.host));
    if (link.kind === 'open') this.#keep(to, { kind: 'direct' });
    return link;
  }

  #keep(to: Destination, path: Path): void {
    this.#paths.set(portKey(to), path);
    this.#inUse.add(path.kind);
    if (path.kind !== 'direct') announceTunnel(to);
  }
}

function linkOf(end: TunnelStream | TunnelFailure): Link | NoLink {
  if (end.kind !== 'open') return noLinkOf(end);
  return { ...end, failure: () => end.failure().then((failure) => failure && noLinkOf(failure)) };
}

function noLinkOf({ kind, reason }: TunnelFailure): NoLink {
  switch (kind) {
    case 'refused':
      return { kind, reason };
    case 'unreached':
      return { kind: 'silent', reason: `through SSH: ${reason}` };
    case 'forbidden':
      return {
        kind: 'no-path',
        reason: `${reason} by AllowTcpForwarding, PermitOpen or an option of your key`,
      };
    case 'broken':
      return { kind: 'no-path', reason };
  }
}
