import { hasCode, ZooKeeperError } from './error.js';
import { encodeBytes, encodeInt, encodeText, type JuteReader } from './jute.js';

/** `ZooDefs.OpCode`. */
const operations = { auth: 100, sasl: 102 } as const;

/** The client's side of one login by SASL. */
export interface SaslLogin {
  /** The first message to the server. */
  readonly first: Uint8Array;
  /** Gives the next message; null: the login is complete. Rejects when the server's message is wrong. */
  readonly reply: (message: Buffer) => Promise<Uint8Array | null>;
}

/** Prepares a login with the server at this address. Rejects with the reason, which contains no secret. */
export type StartLogin = (address: string) => Promise<SaslLogin>;

/** A connection after its handshake. */
interface Requests {
  readonly address: string;
  request<T>(
    operation: number,
    body: readonly Uint8Array[],
    subject: string,
    decode: (body: JuteReader) => T,
  ): Promise<{ readonly value: T }>;
}

/**
 * Prepares the login before the connection: a server that requires a login closes a session that sends a ping first. Rejects with
 * `AUTHFAILED`.
 */
export async function startLogin(address: string, start: StartLogin | null): Promise<SaslLogin | null> {
  try {
    return start === null ? null : await start(address);
  } catch (error) {
    throw refusal(address, error);
  }
}

/** Proves who the client is, for access lists. A failure, `AUTHFAILED`, also ends the connection. */
export async function logIn(
  connection: Requests,
  login: SaslLogin | null,
  digest: string | null,
): Promise<void> {
  if (login !== null) await logInWithSasl(connection, login);
  if (digest === null) return;
  const body = [encodeInt(0), encodeText('digest'), encodeBytes(Buffer.from(digest))];
  await connection.request(operations.auth, body, 'authenticate', () => null);
}

async function logInWithSasl(connection: Requests, { first, reply }: SaslLogin): Promise<void> {
  const { address } = connection;
  for (let next: Uint8Array | null = first; next !== null;) {
    const answer = await sendToken(connection, next);
    if (next === first && answer.length === 0)
      throw refusal(address, 'the server has no `Server` section in its JAAS file');
    next = await reply(answer).catch((error: unknown) => {
      throw refusal(address, error);
    });
  }
}

async function sendToken(connection: Requests, message: Uint8Array): Promise<Buffer> {
  try {
    const body = [encodeBytes(message)];
    return (await connection.request(operations.sasl, body, subject, (answer) => answer.readBytes())).value;
  } catch (error) {
    // A server that requires a login ends the session after a wrong password.
    if (hasCode(error, 'SESSIONCLOSEDREQUIRESASLAUTH'))
      throw refusal(connection.address, 'the server refuses the user or the password');
    throw error;
  }
}

const subject = 'log in with SASL';

function refusal(address: string, reason: unknown): ZooKeeperError {
  const text = reason instanceof Error ? reason.message : String(reason);
  return new ZooKeeperError('AUTHFAILED', `${address}: ${subject}: ${text}`);
}
