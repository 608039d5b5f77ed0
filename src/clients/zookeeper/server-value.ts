// Reads the value of a `server.ID` line as ZooKeeper does: `HOST:PORT:PORT`, a role, and from 3.5 on `;` and a client address.

import { withoutNul } from '../../model/visible.js';

/** The versions that read server lines in the same way. `3.6`: 3.6 and later. */
export type ServerSyntax = '3.4' | '3.5' | '3.6';

/** An address at which a server talks to the others. */
export interface ServerAddress {
  /** As written; an IPv6 address without brackets. */
  readonly host: string;
  readonly quorumPort: number;
  readonly electionPort: number;
}

export interface ServerValue {
  /** At least one. From 3.6 on, a server can have several. */
  readonly addresses: readonly [ServerAddress, ...ServerAddress[]];
  readonly role: 'participant' | 'observer';
  /** Where the server accepts clients; null: `clientPort` of `zoo.cfg`. */
  readonly client: { readonly host: string; readonly port: number } | null;
}

/** The syntax of a version such as `3.4.14`. */
export function syntaxOf(version: string): ServerSyntax {
  const minor = Number(/^3\.(\d+)/.exec(version)?.[1] ?? 6);
  return minor <= 4 ? '3.4' : minor === 5 ? '3.5' : '3.6';
}

/**
 * Parses a value. Null: this version refuses it. The rules are those of `QuorumPeerConfig.parseProperties` in 3.4.14, and of
 * `QuorumPeer.QuorumServer` and `ConfigUtils.getHostAndPort` in 3.5.9, 3.6.4, 3.8.4 and 3.9.3.
 */
export function parseServerValue(value: string, syntax: ServerSyntax): ServerValue | null {
  if (syntax === '3.4') return serverOf([partsOf(value, syntax)], null, syntax);
  const [servers = '', client, ...rest] = javaSplit(value, ';');
  if (rest.length > 0) return null;
  const address = client === undefined ? null : clientOf(partsOf(client, syntax));
  if (client !== undefined && address === null) return null;
  const texts = syntax === '3.5' ? [servers] : javaSplit(servers, '|');
  return serverOf(
    texts.map((text) => partsOf(text, syntax)),
    address,
    syntax,
  );
}

/** Writes an address so that ports can follow: an IPv6 address gets brackets. */
export function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}

type Parts = readonly string[] | null;

function serverOf(
  servers: readonly Parts[],
  client: ServerValue['client'],
  syntax: ServerSyntax,
): ServerValue | null {
  const addresses: ServerAddress[] = [];
  const roles = new Set<string>();
  for (const parts of servers) {
    const [host, quorum, election, role, ...rest] = parts ?? [];
    const [quorumPort, electionPort] = [portOf(quorum), portOf(election)];
    if (host === undefined || quorumPort === null || electionPort === null) return null;
    // 3.4 ignores further parts, and one port for both.
    if (syntax !== '3.4' && (rest.length > 0 || quorumPort === electionPort)) return null;
    if (role !== undefined) roles.add((syntax === '3.6' ? role.trim() : role).toLowerCase());
    addresses.push({ host: withoutNul(host), quorumPort, electionPort });
  }
  const [first, ...others] = addresses;
  const [role = 'participant', ...conflicting] = roles;
  if (first === undefined || conflicting.length > 0) return null;
  return role === 'participant' || role === 'observer'
    ? { addresses: [first, ...others], role, client }
    : null;
}

function clientOf(parts: Parts): ServerValue['client'] {
  const [first, second, ...rest] = parts ?? [];
  const port = portOf(second ?? first);
  if (port === null || rest.length > 0) return null;
  return { host: second === undefined ? '0.0.0.0' : (first ?? ''), port };
}

/** The parts between colons. The colons of an address in brackets do not count. Null: a bracket is missing. */
function partsOf(text: string, syntax: ServerSyntax): Parts {
  if (!text.startsWith('[')) return javaSplit(text, ':');
  const end = text.indexOf(syntax === '3.6' ? ']' : ']:');
  if (end === -1 || (syntax === '3.6' && end + 2 === text.length)) return null;
  // From 3.6 on, any character can follow the bracket.
  if (end + 2 > text.length) return [text.replaceAll(/[[\]]/g, '')];
  return [text.slice(1, end), ...javaSplit(text.slice(end + 2), ':')];
}

/** `Integer.parseInt`, and the ports that `InetSocketAddress` accepts. */
function portOf(text: string | undefined): number | null {
  if (text === undefined || !/^[+-]?\d+$/.test(text)) return null;
  const port = Number(text) + 0;
  return port >= 0 && port <= 65_535 ? port : null;
}

/** `String.split`: leaves out empty parts at the end, unless the text has no separator. */
function javaSplit(text: string, separator: string): readonly string[] {
  const parts = text.split(separator);
  if (parts.length === 1) return parts;
  return parts.slice(0, parts.findLastIndex((part) => part !== '') + 1);
}
