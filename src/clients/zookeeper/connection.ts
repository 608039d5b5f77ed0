// A session's connection to one named server: handshake, pipelined requests, pings.

import type { Duplex } from 'node:stream';
import { explainTls, type SecureClient, withTls } from '../socket.js';
import { loadAccess, type ServerReach } from './access.js';
import {
  encodeBytes,
  encodeFrame,
  encodeInt,
  encodeLong,
  FrameSplitter,
  JuteReader,
  noFlag,
  WireFormatError,
} from './jute.js';
import { errorOfReply, hasCode, ZooKeeperError } from './error.js';
import { logIn, startLogin } from './login.js';

/** Pass it to the next {@link openConnection} to continue the session there. */
export interface Session {
  /** 0: a new session. */
  id: bigint;
  password: Buffer;
  /** The newest transaction seen. A server that has not applied it refuses the connection, so a client never reads older data. */
  lastZxidSeen: bigint;
}

export interface ConnectionOptions extends ServerReach {
  readonly session: Session;
  /** The server adjusts it to 2 to 20 of its ticks. */
  readonly sessionTimeoutMs: number;
  /** Limit for connecting, and again for the handshake. A new session is a write, so it needs a quorum. */
  readonly handshakeMs: number;
  /** Breaks the connection at any time. */
  readonly signal?: AbortSignal;
}

/** A result, with the newest transaction that the server had applied when it answered. */
export interface Reply<T> {
  readonly zxid: bigint;
  readonly value: T;
}

interface Pending {
  readonly xid: number;
  readonly subject: string;
  /** Throws `WireFormatError` when the body can't be read. */
  readonly settle: (zxid: bigint, body: JuteReader) => void;
  readonly reject: (error: Error) => void;
}

const pingXid = -2;
const pingOperation = 11;
const closeOperation = -11;
/** `jute.maxbuffer` is 1 MiB on servers and 4 MiB in the Java client. */
const longestFrameBytes = 16 * 1024 * 1024;
/** The answer to the handshake has 37 bytes, or 36 before ZooKeeper 3.4. */
const longestHandshakeBytes = 1024;

/** A session that the next connection opens. */
export function newSession(): Session {
  return { id: 0n, password: Buffer.alloc(16), lastZxidSeen: 0n };
}

/**
 * Connects to one server and opens or continues `session` there. Updates the fields of `session`.
 *
 * Rejects with a {@link ZooKeeperError}: `SESSIONEXPIRED` when the session has ended, otherwise `CONNECTIONLOSS`. A server
 * that is starting, has no quorum, or has not applied `lastZxidSeen` closes the connection without an answer. `AUTHFAILED`: a
 * file with credentials can't be read, or the server refuses them.
 */
export async function openConnection(options: ConnectionOptions): Promise<Connection> {
  const access = await loadAccess(options.access);
  const login = await startLogin(options.address, access.sasl);
  const { address, port, handshakeMs, signal } = options;
  const lost = (reason: string): ZooKeeperError =>
    new ZooKeeperError('CONNECTIONLOSS', lossMessage(address, reason));
  const link = await access.connector.connect(address, port, { timeoutMs: handshakeMs, signal });
  if (link.kind !== 'open') throw lost(link.reason);
  const connection = await new Promise<Connection>((resolve, reject) => {
    const opened: Connection = new Connection(options, link.stream, access.tls, (error) => {
      if (error) reject(error);
      else resolve(opened);
    });
  }).catch(async (error: unknown) => {
    const failure =
      hasCode(error, 'CONNECTIONLOSS') && signal?.aborted !== true ? await link.failure() : null;
    throw failure === null ? error : lost(failure.reason);
  });
  try {
    await logIn(connection, login, access.digest);
    return connection;
  } catch (error) {
    connection.disconnect();
    throw error;
  }
}

/** Does the work in a new session with one server, then ends the session. Rejects as {@link openConnection} and the work do. */
export async function withConnection<T>(
  options: Pick<ConnectionOptions, 'address' | 'port' | 'access' | 'signal'>,
  work: (connection: Connection) => Promise<T>,
): Promise<T> {
  const timing = { sessionTimeoutMs: 10_000, handshakeMs: 3000 };
  const connection = await openConnection({ ...options, ...timing, session: newSession() });
  try {
    return await work(connection);
  } finally {
    await connection.closeSession(1000);
  }
}

/** One connection to one server. It does not reconnect. */
export class Connection {
  readonly address: string;
  readonly session: Session;
  readonly #socket: Duplex;
  readonly #frames = new FrameSplitter(longestHandshakeBytes);
  readonly #options: ConnectionOptions;
  readonly #handshakeLimit: NodeJS.Timeout;
  readonly #abort = (): void => this.#lose('stopped');
  #pending: Pending[] = [];
  #answered: ((error?: Error) => void) | undefined;
  #pulse: NodeJS.Timeout | undefined;
  #nextXid = 1;
  #heardAt = 0;
  #saidAt = 0;
  #lostBecause: string | undefined;

  /** Use {@link openConnection}. */
  constructor(
    options: ConnectionOptions,
    stream: Duplex,
    tls: SecureClient | null,
    answered: (error?: Error) => void,
  ) {
    this.address = options.address;
    this.session = options.session;
    this.#options = options;
    this.#answered = answered;
    this.#handshakeLimit = setTimeout(() => {
      this.#lose(`no handshake within ${options.handshakeMs} ms`);
    }, options.handshakeMs);
    let isReady = false;
    this.#socket = withTls(stream, { host: options.address, port: options.port }, tls, () => {
      isReady = true;
      this.#write([this.#connectRequest()]);
    });
    this.#socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    this.#socket.on('error', (error) => {
      this.#lose((tls === null ? null : explainTls(error, isReady)) ?? error.message);
    });
    this.#socket.on('close', () =>
      this.#lose(this.#answered ? 'closed before the handshake' : 'closed by the server'),
    );
    if (options.signal?.aborted === true) this.#lose('stopped');
    else options.signal?.addEventListener('abort', this.#abort, { once: true });
  }

  /** Whether requests can no longer be sent. */
  get lost(): boolean {
    return this.#lostBecause !== undefined;
  }

  /**
   * Sends one request, without waiting for earlier ones. `subject` names it in errors.
   *
   * Rejects with a {@link ZooKeeperError}; with `CONNECTIONLOSS` the outcome is unknown.
   */
  request<T>(
    operation: number,
    body: readonly Uint8Array[],
    subject: string,
    decode: (body: JuteReader) => T,
  ): Promise<Reply<T>> {
    return new Promise((resolve, reject) => {
      if (this.#lostBecause !== undefined) {
        reject(new ZooKeeperError('CONNECTIONLOSS', `${subject}: not sent, ${this.#lossMessage()}`));
        return;
      }
      const xid = this.#nextXid;
      this.#nextXid = xid === 0x7fff_ffff ? 1 : xid + 1;
      const settle = (zxid: bigint, answer: JuteReader): void => resolve({ zxid, value: decode(answer) });
      this.#pending.push({ xid, subject, settle, reject });
      this.#write([encodeInt(xid), encodeInt(operation), ...body]);
    });
  }

  /** Ends the session, so the server deletes its ephemeral nodes at once. Never rejects: a lost session expires. */
  async closeSession(limitMs: number): Promise<void> {
    const limit = setTimeout(() => this.#lose('the session was not closed in time'), limitMs);
    await this.request(closeOperation, [], 'close', () => null).catch(() => undefined);
    clearTimeout(limit);
    this.disconnect();
  }

  /** Breaks the connection. The session can continue on another one. */
  disconnect(): void {
    this.#lose('disconnected');
  }

  #connectRequest(): Buffer {
    const { session, sessionTimeoutMs } = this.#options;
    return Buffer.concat([
      encodeInt(0), // protocol version
      encodeLong(session.lastZxidSeen),
      encodeInt(sessionTimeoutMs),
      encodeLong(session.id),
      encodeBytes(session.password),
      noFlag, // refuse servers in read-only mode, which have no quorum
    ]);
  }

  /** Sends all requests of one turn of the event loop together. */
  #write(parts: readonly Uint8Array[]): void {
    if (this.#socket.writableCorked === 0) {
      this.#socket.cork();
      process.nextTick(() => this.#socket.uncork());
    }
    this.#saidAt = performance.now();
    this.#socket.write(encodeFrame(parts));
  }

  #receive(chunk: Buffer): void {
    this.#heardAt = performance.now();
    try {
      for (const frame of this.#frames.push(chunk)) {
        if (this.lost) return;
        const reader = new JuteReader(frame);
        if (this.#answered) this.#receiveHandshake(reader);
        else this.#receiveReply(reader);
      }
    } catch (error) {
      if (!(error instanceof WireFormatError)) throw error;
      this.#lose(error.message);
    }
  }

  #receiveHandshake(reader: JuteReader): void {
    reader.readInt(); // protocol version
    const grantedMs = reader.readInt();
    const id = reader.readLong();
    const password = Buffer.from(reader.readBytes());
    const answered = this.#answered;
    clearTimeout(this.#handshakeLimit);
    this.#answered = undefined;
    this.#frames.limitBytes = longestFrameBytes;
    if (grantedMs <= 0 || id === 0n) {
      this.#lose('session expired');
      answered?.(new ZooKeeperError('SESSIONEXPIRED', `${this.address}: session expired`));
      return;
    }
    this.session.id = id;
    this.session.password = password;
    this.#pulse = setInterval(() => this.#checkPulse(grantedMs), grantedMs / 6);
    answered?.();
  }

  /** As in the Java client: a ping after a third of the session timeout, a lost connection after two thirds of silence. */
  #checkPulse(grantedMs: number): void {
    const now = performance.now();
    if (now - this.#heardAt > (grantedMs * 2) / 3)
      this.#lose(`silent for ${Math.round(now - this.#heardAt)} ms`);
    else if (now - this.#saidAt > grantedMs / 3) this.#write([encodeInt(pingXid), encodeInt(pingOperation)]);
  }

  #receiveReply(reader: JuteReader): void {
    const xid = reader.readInt();
    const zxid = reader.readLong();
    const error = reader.readInt();
    // Negative: the answer to a ping, or a watch event.
    if (xid < 0) return;
    const pending = this.#pending[0];
    if (pending?.xid !== xid)
      throw new WireFormatError(`reply ${xid} where ${pending?.xid ?? 'none'} was due`);
    if (error === 0) pending.settle(zxid, reader);
    else pending.reject(errorOfReply(error, `${this.address}: ${pending.subject}`));
    this.#pending.shift();
    if (zxid > this.session.lastZxidSeen) this.session.lastZxidSeen = zxid;
  }

  #lose(because: string): void {
    if (this.#lostBecause !== undefined) return;
    this.#lostBecause = because;
    clearTimeout(this.#handshakeLimit);
    clearInterval(this.#pulse);
    this.#options.signal?.removeEventListener('abort', this.#abort);
    this.#socket.destroy();
    this.#answered?.(new ZooKeeperError('CONNECTIONLOSS', this.#lossMessage()));
    this.#answered = undefined;
    const pending = this.#pending;
    this.#pending = [];
    for (const { subject, reject } of pending) {
      reject(new ZooKeeperError('CONNECTIONLOSS', `${subject}: ${this.#lossMessage()}, outcome unknown`));
    }
  }

  #lossMessage(): string {
    return lossMessage(this.address, this.#lostBecause ?? '');
  }
}

function lossMessage(address: string, reason: string): string {
  return `connection to ${address} lost (${reason})`;
}
