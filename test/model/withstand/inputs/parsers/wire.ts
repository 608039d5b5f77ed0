// Connections in memory. A real socket for each of a million inputs would take most of the time.

import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import { isMainThread } from 'node:worker_threads';

let answers: Buffer[] = [];

/** Answers each write with the next of `answers`, in two chunks. Then it closes. */
class MemorySocket extends EventEmitter {
  readonly #answers = answers;
  readonly writableCorked = 1;

  constructor() {
    super();
    queueMicrotask(() => this.emit('connect'));
  }

  write(): void {
    const answer = this.#answers.shift() ?? Buffer.alloc(0);
    queueMicrotask(() => {
      this.emit('data', answer.subarray(0, answer.length >> 1));
      this.emit('data', answer.subarray(answer.length >> 1));
      // Later than the next write of a client that has its answer.
      const left = this.#answers.length;
      setImmediate(() => left === this.#answers.length && this.emit('close'));
    });
  }

  destroy(): void {
    this.removeAllListeners('data');
  }
}

const inMemory = (): MemorySocket => new MemorySocket();

/** The next connection of this thread gets these answers. Each character is a byte. */
export function serverSends(...texts: readonly string[]): void {
  if (isMainThread) throw new Error('only the thread of the parsers can replace connections');
  answers = texts.map((text) => Buffer.from(text, 'latin1'));
  if (net.connect.name === 'inMemory') return;
  Object.assign(net, { connect: inMemory });
  syncBuiltinESMExports();
}
