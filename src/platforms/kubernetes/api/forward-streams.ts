// The protocol `portforward.k8s.io`: many connections to one port of a pod, as streams of SPDY/3.1 in one connection.
//
// Each connection has a stream for its data, and one on which the node reports an error. Kubernetes uses no flow control, and
// its replies have no header that matters. Sources: tools/portforward of client-go, and moby/spdystream.

import { Duplex } from 'node:stream';
import { constants, deflateRawSync } from 'node:zlib';

const frameTypes = { open: 1, reset: 3, ping: 6, goAway: 7 };
const headBytes = 8;
/** The first two bytes of each frame that carries no data. */
const controlMark = 0x80_03;
const lastFlag = 1;
/** As `kubectl`: load balancers end an idle connection. */
const pingMs = 5000;
const nothing = Buffer.alloc(0);

export class ForwardStreams {
  readonly #socket: Duplex;
  readonly #port: number;
  readonly #streams = new Map<number, Duplex>();
  /** A client has the odd ids. Ours are 1, 5, 9 for errors, and 3, 7, 11 for data. */
  #nextId = 1;
  #unread: Buffer = nothing;
  #error = '';

  /** The first error ends all connections, because the node can then hang. `onEnd` gets it in the words of `kubectl`. */
  constructor(socket: Duplex, port: number, onEnd: (error: string) => void) {
    this.#socket = socket;
    this.#port = port;
    const pings = setInterval(() => this.#control(frameTypes.ping, int32(1)), pingMs).unref();
    socket.on('data', (chunk: Buffer) => this.#receive(chunk));
    socket.on('error', () => undefined).on('end', () => socket.destroy());
    socket.on('close', () => {
      clearInterval(pings);
      onEnd(this.#error || 'lost connection to pod');
      for (const stream of this.#streams.values()) stream.push(null);
    });
  }

  /** `onUnanswered`: the owner has sent something, and has closed the connection before any answer. */
  open(onUnanswered: () => void): Duplex {
    const [errorId, id] = [this.#nextId, this.#nextId + 2];
    this.#nextId += 4;
    const headers = { port: String(this.#port), requestid: String(errorId) };
    this.#begin(errorId, { ...headers, streamtype: 'error' });
    this.#send(errorId, lastFlag, nothing);
    this.#begin(id, { ...headers, streamtype: 'data' });
    let [sentBytes, isAnswered, isEnded] = [0, false, false];
    const end = (): void => {
      if (!isEnded) this.#send(id, lastFlag, nothing);
      isEnded = true;
    };
    const stream = new Duplex({
      allowHalfOpen: false,
      read: () => undefined,
      write: (chunk: Buffer, _, done) => {
        sentBytes += chunk.length;
        this.#send(id, 0, chunk);
        done();
      },
      final: (done) => {
        end();
        done();
      },
      destroy: (error, done) => {
        end();
        if (this.#streams.delete(id) && sentBytes > 0 && !isAnswered) onUnanswered();
        done(error);
      },
    });
    stream.once('answer', () => {
      isAnswered = true;
      // After a four-letter word, containerd passes on the server's end a second late, unless this side has ended too.
      if (sentBytes === 4) end();
    });
    this.#streams.set(id, stream);
    return stream.on('error', () => undefined);
  }

  #receive(chunk: Buffer): void {
    this.#unread = Buffer.concat([this.#unread, chunk]);
    while (this.#unread.length >= headBytes) {
      const frame = this.#unread;
      const end = headBytes + frame.readUIntBE(5, 3);
      if (frame.length < end) return;
      this.#unread = frame.subarray(end);
      const body = frame.subarray(headBytes, end);
      if (frame.readUInt16BE(0) === controlMark) this.#onControl(frame.readUInt16BE(2), body);
      else this.#onData(frame.readUInt32BE(0), body, frame[4] === lastFlag);
    }
  }

  #onControl(type: number, body: Buffer): void {
    if (type === frameTypes.goAway || body.length < 4) this.#socket.destroy();
    else if (type === frameTypes.reset) this.#onData(body.readUInt32BE(0), nothing, true);
    else if (type === frameTypes.ping && body.readUInt32BE(0) % 2 === 0) this.#control(type, body);
  }

  #onData(id: number, body: Buffer, isLast: boolean): void {
    if (id % 4 === 1 && body.length > 0) {
      this.#error ||= body.toString('utf8', 0, 4000);
      this.#socket.destroy();
    }
    const stream = this.#streams.get(id);
    stream?.emit('answer');
    if (body.length > 0) stream?.push(body);
    if (isLast && this.#streams.delete(id)) stream?.push(null);
  }

  /** The headers of all streams are one stream of zlib. Ours uses no dictionary, and compresses nothing. */
  #begin(id: number, headers: Readonly<Record<string, string>>): void {
    const pairs = Object.entries(headers);
    const texts = pairs.flat().flatMap((text) => [int32(text.length), Buffer.from(text)]);
    const block = deflateRawSync(Buffer.concat([int32(pairs.length), ...texts]), {
      level: 0,
      finishFlush: constants.Z_SYNC_FLUSH,
    });
    const [noParentOrPriority, zlibStart] = [Buffer.alloc(6), Buffer.from(id === 1 ? [0x78, 0x01] : [])];
    this.#control(frameTypes.open, Buffer.concat([int32(id), noParentOrPriority, zlibStart, block]));
  }

  #control(type: number, body: Buffer): void {
    this.#send(controlMark * 2 ** 16 + type, 0, body);
  }

  #send(idOrType: number, flags: number, body: Buffer): void {
    this.#socket.write(Buffer.concat([int32(idOrType), int32(flags * 2 ** 24 + body.length), body]));
  }
}

function int32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
