// One connection to one ZooKeeper server, by the records of `zookeeper.jute`. It uses nothing of the product,
// so a fault in the product's client can't hide a lost write.

import { connect, type Socket } from 'node:net';

export const opcodes = { create: 1, getData: 4, setData: 5, getChildren: 8, sync: 9, close: -11 } as const;
const authentication = { xid: -4, opcode: 100 };
const sessionTimeoutMs = 20_000;
/** Java's client also leaves a server that is silent for two thirds of the session timeout. */
const silenceLimitMs = (sessionTimeoutMs * 2) / 3;

/** `code` is 0, or one of `KeeperException.Code`. */
export type Reply =
  | { readonly kind: 'answered'; readonly code: number; readonly zxid: string; readonly body: Buffer }
  | { readonly kind: 'disconnected' };

/** The id and password of a session, as they stand in the handshake. */
export type Session = Buffer;
export const newSession: Session = Buffer.concat([Buffer.alloc(8), int(16), Buffer.alloc(16)]);

export function int(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeInt32BE(value);
  return bytes;
}

export function text(value: string): Buffer {
  return Buffer.concat([int(Buffer.byteLength(value)), Buffer.from(value)]);
}

/** The string at `offset`, with one character for each byte, and the offset after it. */
export function textAt(body: Buffer, offset: number): { readonly value: string; readonly end: number } {
  const end = offset + 4 + Math.max(0, body.readInt32BE(offset));
  return { value: body.toString('latin1', offset + 4, end), end };
}

export function zxidAt(body: Buffer, offset: number): string {
  return `0x${body.readBigUInt64BE(offset).toString(16)}`;
}

export class Connection {
  /** The session, when the server has accepted it. `expired`: ask again with {@link newSession}. */
  readonly opened: Promise<Session | 'expired' | 'refused'>;
  readonly closed: Promise<void>;
  readonly #socket: Socket;
  readonly #waiting = new Map<number, (reply: Reply) => void>();
  #xid = 0;

  constructor(address: string, session: Session, digest?: string) {
    const colon = address.lastIndexOf(':');
    this.#socket = connect({ host: address.slice(0, colon), port: Number(address.slice(colon + 1)) });
    this.#socket.setNoDelay().setTimeout(silenceLimitMs, () => this.destroy());
    this.#socket.on('error', () => this.destroy());
    this.closed = new Promise((resolve) => {
      this.#socket.once('close', () => {
        for (const answer of this.#waiting.values()) answer({ kind: 'disconnected' });
        this.#waiting.clear();
        resolve();
      });
    });
    this.opened = new Promise((resolve) => {
      void this.closed.then(() => resolve('refused'));
      let shaken = false;
      this.#onFrames((frame) => {
        if (shaken) return this.#receive(frame);
        shaken = true;
        if (frame.readInt32BE(4) <= 0) return resolve('expired');
        if (digest !== undefined)
          this.#send([
            int(authentication.xid),
            int(authentication.opcode),
            int(0),
            text('digest'),
            text(digest),
          ]);
        return resolve(Buffer.from(frame.subarray(8, 8 + newSession.length)));
      });
    });
    // The last zxid seen is 0: the client also uses a server that has gone back in time.
    this.#send([int(0), Buffer.alloc(8), int(sessionTimeoutMs), session, Buffer.alloc(1)]);
  }

  get unanswered(): number {
    return this.#waiting.size;
  }

  ask(opcode: number, ...fields: readonly Buffer[]): Promise<Reply> {
    if (this.#socket.destroyed) return Promise.resolve({ kind: 'disconnected' });
    const xid = (this.#xid += 1);
    this.#send([int(xid), int(opcode), ...fields]);
    return new Promise((resolve) => this.#waiting.set(xid, resolve));
  }

  /** Ends the session. The server first answers all earlier requests. */
  async end(): Promise<void> {
    await this.ask(opcodes.close);
    this.destroy();
  }

  destroy(): void {
    this.#socket.destroy();
  }

  #send(fields: readonly Buffer[]): void {
    // Requests of one turn of the event loop share a system call.
    this.#socket.cork();
    process.nextTick(() => this.#socket.uncork());
    this.#socket.write(Buffer.concat([int(fields.reduce((sum, { length }) => sum + length, 0)), ...fields]));
  }

  #onFrames(take: (frame: Buffer) => void): void {
    let rest: Buffer = Buffer.alloc(0);
    this.#socket.on('data', (piece: Buffer) => {
      rest = Buffer.concat([rest, piece]);
      while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32BE(0)) {
        const end = 4 + rest.readUInt32BE(0);
        take(rest.subarray(4, end));
        rest = rest.subarray(end);
      }
    });
  }

  #receive(frame: Buffer): void {
    const xid = frame.readInt32BE(0);
    const [zxid, code, body] = [zxidAt(frame, 4), frame.readInt32BE(12), frame.subarray(16)];
    this.#waiting.get(xid)?.({ kind: 'answered', code, zxid, body });
    this.#waiting.delete(xid);
  }
}

/** Opens a new session, and tries again until the server serves. Throws after `limitMs`. */
export async function connectTo(
  addresses: readonly string[],
  digest: string | undefined,
  limitMs: number,
): Promise<Connection> {
  for (const until = Date.now() + limitMs; Date.now() < until;) {
    for (const address of addresses) {
      const connection = new Connection(address, newSession, digest);
      if (typeof (await connection.opened) !== 'string') return connection;
      connection.destroy();
    }
    await new Promise((wake) => setTimeout(wake, 100));
  }
  throw new Error(`${addresses.join(', ')} opened no session in ${limitMs / 1000} s`);
}
