// TLS on a connection to the client port of ZooKeeper.

import type { Duplex } from 'node:stream';
import { connect, type SecureContext } from 'node:tls';

/** How a client proves who it is, and what it accepts. Secret. */
export interface SecureClient {
  /** With the trusted authorities, and the client's own certificate if the server requires one. */
  readonly context: SecureContext;
  /** Whether the server's certificate must name its address. */
  readonly checksNames: boolean;
  /**
   * The last TLS session with each server. A gate opens many connections. On 3.8.0 a full handshake took 23 ms of the server's processor
   * time, and one that continues a session 9 ms.
   */
  readonly sessions: Map<string, Buffer>;
}

/**
 * Starts TLS on a connection, unless `tls` is null. The certificate must name `host`, wherever a tunnel ends. `onReady` is
 * called, in a later turn, when the server can read what is written.
 */
export function withTls(
  stream: Duplex,
  { host, port }: { readonly host: string; readonly port: number },
  tls: SecureClient | null,
  onReady: () => void,
): Duplex {
  if (tls === null) {
    queueMicrotask(onReady);
    return stream;
  }
  const { context, checksNames, sessions } = tls;
  const anyName = checksNames ? {} : { checkServerIdentity: () => undefined };
  const server = `${host} ${port}`;
  const session = sessions.get(server);
  const resumed = session === undefined ? {} : { session };
  const socket = connect({ socket: stream, host, secureContext: context, ...anyName, ...resumed }, onReady);
  return socket.on('session', (next) => sessions.set(server, next));
}

/**
 * What is wrong with the TLS of a connection, with the key of the cluster file that can correct it. Null: the connection failed for
 * another reason. `isReady`: the handshake was complete. In TLS 1.3 a server can refuse the client's certificate after it.
 */
export function explainTls(error: NodeJS.ErrnoException, isReady: boolean): string | null {
  const { code = '', message } = error;
  if (isReady && !code.startsWith('ERR_SSL')) return null;
  if (/SELF_SIGNED|UNABLE_TO_(?:GET_ISSUER|VERIFY)|CERT_(?:UNTRUSTED|SIGNATURE)/.test(code))
    return `no authority of security.authorityFile has signed its certificate (${code})`;
  if (code === 'ERR_TLS_CERT_ALTNAME_INVALID')
    return `its certificate does not name it, and security.checkHostNames is on: ${message}`;
  if (/ALERT|HANDSHAKE_FAILURE/.test(code))
    return `it refuses our certificate, or requires one in security.certificateFile (${code})`;
  return code.startsWith('ERR_SSL') || code === 'ECONNRESET'
    ? `no TLS handshake with the client port (${code}): does zookeeper.clientPort speak TLS?`
    : message;
}
