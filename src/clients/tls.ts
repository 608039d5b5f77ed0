import { once } from 'node:events';
import { connect } from 'node:tls';
import { withLimit } from '../time/limit.js';
import { directConnector, type Connector } from './connector.js';

/**
 * Whether a port speaks TLS instead of plain text. False as soon as `answer` settles. After `waitMs` without an answer, a
 * handshake must succeed within another `waitMs`. A TLS server needs more than the four letters of a command, so it stays
 * silent.
 */
export function speaksTlsInstead(
  answer: Promise<unknown>,
  connector: Connector,
  address: string,
  port: number,
  waitMs: number,
): Promise<boolean> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve(speaksTls(connector, address, port, waitMs)), waitMs);
    const settle = (): void => {
      clearTimeout(timer);
      resolve(false);
    };
    answer.then(settle, settle);
  });
}

/** Only does the handshake. A server that requires a client certificate speaks TLS too: it answers with an alert. */
function speaksTls(connector: Connector, address: string, port: number, limitMs: number): Promise<boolean> {
  return withLimit({ limitMs }, async ({ signal }) => {
    const link = await connector.connect(address, port, { timeoutMs: limitMs, signal });
    if (link.kind !== 'open') return false;
    const socket = connect({ socket: link.stream, host: address, rejectUnauthorized: false });
    socket.on('error', () => undefined);
    try {
      await once(socket, 'secureConnect', { signal });
      return true;
    } catch (error) {
      return error instanceof Error && 'code' in error && /^ERR_SSL_.*ALERT/.test(String(error.code));
    } finally {
      socket.destroy();
    }
  });
}

/** The certificate that a server showed in a TLS handshake. */
export type TlsReading =
  | {
      readonly kind: 'known';
      /** OpenSSL's reason why the chain does not verify against the authority; null: it does. */
      readonly fault: string | null;
      /** The addresses and names in the certificate. */
      readonly names: readonly string[];
      /** ms since the epoch. */
      readonly expiresAt: number;
    }
  | { readonly kind: 'unknown'; readonly reason: string };

/**
 * Does a TLS handshake with `address`, and verifies the chain against `authority` only (PEM, one or more certificates). The
 * caller must check that `names` holds the address. Never rejects.
 */
export async function observeTls(
  address: string,
  port: number,
  options: {
    readonly authority: string;
    readonly timeoutMs: number;
    readonly signal: AbortSignal;
    readonly connector?: Connector;
  },
): Promise<TlsReading> {
  const { authority, timeoutMs, signal: stop, connector = directConnector } = options;
  const link = await connector.connect(address, port, options);
  if (link.kind !== 'open') return { kind: 'unknown', reason: link.reason };
  return withLimit({ limitMs: timeoutMs, stop }, async ({ signal, timedOut }) => {
    // An invalid certificate must not end the handshake: it is reported. Nothing is sent over this connection.
    const socket = connect({ socket: link.stream, host: address, ca: authority, rejectUnauthorized: false });
    socket.on('error', () => undefined);
    try {
      await once(socket, 'secureConnect', { signal });
      const { subjectaltname, valid_to: validTo } = socket.getPeerCertificate();
      const error: unknown = socket.authorizationError;
      return {
        kind: 'known',
        fault: socket.authorized ? null : error instanceof Error ? error.message : String(error),
        names: certifiedNames(subjectaltname ?? ''),
        expiresAt: Date.parse(validTo),
      };
    } catch (error) {
      const reason = error instanceof Error ? error.message : String(error);
      const failure = await link.failure();
      if (failure !== null) return { kind: 'unknown', reason: failure.reason };
      return { kind: 'unknown', reason: timedOut() ? `no handshake within ${timeoutMs} ms` : reason };
    } finally {
      socket.destroy();
    }
  });
}

/** `DNS:leader.mesos, IP Address:172.31.16.60` */
export function certifiedNames(subjectAltName: string): readonly string[] {
  return [...subjectAltName.matchAll(/(?:DNS|IP Address):([^,\s"]+)/g)].map((found) => found[1] ?? '');
}
