import { setMaxListeners } from 'node:events';
import { type LoadAccess, loadAccess } from './access.js';
import type { Link, NoLink } from '../connector.js';
import { explainTls, type SecureClient, withTls } from '../socket.js';
import { abortWord } from '../../time/limit.js';

/** The read-only commands. */
export type FourLetterWord =
  'srvr' | 'mntr' | 'conf' | 'ruok' | 'stat' | 'cons' | 'dump' | 'reqs' | 'wchs' | 'wchc' | 'wchp';

/** The text is empty when the server closes the connection without an answer. `silent` must never count as health. */
export type FourLetterAnswer =
  | { readonly kind: 'answered'; readonly text: string }
  /** There is no TLS connection: a file can't be read, or the handshake with the open port failed. */
  | { readonly kind: 'insecure'; readonly reason: string }
  | NoLink;

/** Of the kept lines, in characters. */
const longestAnswer = 1024 * 1024;
/** Of everything that a server sends, in bytes. `mntr` has a line for each top-level node. */
const maxBytes = 8 * longestAnswer;

export interface FourLetterOptions {
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
  /** Absent: a direct connection without TLS. */
  readonly access?: LoadAccess | undefined;
  /** Other lines are dropped at once, so an answer can have 8 MB instead of 1 MB. Default: all lines are kept. */
  readonly keeps?: (line: string) => boolean;
}

/** Sends one command. The server closes the connection after its answer. Never rejects. */
export async function sendFourLetterWord(
  address: string,
  port: number,
  word: FourLetterWord,
  options: FourLetterOptions,
): Promise<FourLetterAnswer> {
  // Three questions to each of four members share a signal. Each removes its listener, so Node's warning would be false.
  if (options.signal !== undefined) setMaxListeners(0, options.signal);
  try {
    const { connector, tls } = await loadAccess(options.access);
    const link = await connector.connect(address, port, options);
    if (link.kind !== 'open') return link;
    const answer = await exchange(link, { host: address, port, tls }, word, options);
    // Each answer of ZooKeeper ends with a newline, except `imok`. Any other end can be the work of a tunnel.
    const isWhole = answer.kind === 'answered' && /(?:\n|^imok)$/.test(answer.text);
    return isWhole || options.signal?.aborted === true ? answer : ((await link.failure()) ?? answer);
  } catch (error) {
    return { kind: 'insecure', reason: error instanceof Error ? error.message : String(error) };
  }
}

function exchange(
  { stream }: Link,
  server: { readonly host: string; readonly port: number; readonly tls: SecureClient | null },
  word: FourLetterWord,
  options: FourLetterOptions,
): Promise<FourLetterAnswer> {
  return new Promise((resolve) => {
    const text = new AnswerText(options.keeps ?? (() => true));
    let isReady = false;
    let bytes = 0;
    const socket = withTls(stream, server, server.tls, () => {
      isReady = true;
      // Keep the connection open: a server that sees its end first can close it without an answer.
      socket.write(word);
    });
    const settle = (answer: FourLetterAnswer): void => {
      clearTimeout(limit);
      options.signal?.removeEventListener('abort', abort);
      socket.destroy();
      resolve(answer);
    };
    const answered = (): void => settle({ kind: 'answered', text: text.read() });
    const abort = (): void =>
      settle({
        kind: 'silent',
        reason: options.signal === undefined ? 'stopped' : abortWord(options.signal),
      });
    const limit = setTimeout(() => {
      const what = isReady ? 'connected, but no answer' : 'no TLS handshake';
      settle({ kind: 'silent', reason: `${what} within ${options.timeoutMs} ms` });
    }, options.timeoutMs);
    socket.on('data', (chunk: Buffer) => {
      text.push(chunk);
      bytes += chunk.length;
      if (text.length > longestAnswer || bytes > maxBytes)
        settle({ kind: 'silent', reason: `the answer to ${word} is too long` });
    });
    socket.once('end', answered);
    socket.once('close', answered);
    socket.on('error', (error: NodeJS.ErrnoException) => {
      const fault = server.tls === null ? null : explainTls(error, isReady);
      // Otherwise a reset: the server accepted the connection, and closed it without an answer or after it.
      if (fault === null) answered();
      else settle({ kind: 'insecure', reason: fault });
    });
    if (options.signal?.aborted === true) abort();
    else options.signal?.addEventListener('abort', abort, { once: true });
  });
}

/** Collects an answer in chunks, and keeps only the needed lines, so that memory stays bounded. */
class AnswerText {
  readonly #keeps: (line: string) => boolean;
  readonly #decoder = new TextDecoder();
  #kept = '';
  #lastLine = '';

  constructor(keeps: (line: string) => boolean) {
    this.#keeps = keeps;
  }

  push(chunk: Uint8Array): void {
    const lines = this.#decoder.decode(chunk, { stream: true }).split('\n');
    // Join after the split, so that a long line in many chunks is not searched again for each.
    lines[0] = this.#lastLine + (lines[0] ?? '');
    this.#lastLine = lines.pop() ?? '';
    for (const line of lines) if (this.#keeps(line)) this.#kept += `${line}\n`;
  }

  /** Characters in memory: the kept lines and the incomplete last one. */
  get length(): number {
    return this.#kept.length + this.#lastLine.length;
  }

  /** The kept lines, with a last line that has no newline. */
  read(): string {
    return this.#kept + (this.#keeps(this.#lastLine) ? this.#lastLine : '');
  }
}
