// A parser of external input, and the ways in which an input reaches it without a network or a host.

import { type RequestJson, parseBody } from '../../../../src/clients/http.js';
import type { HostClient } from '../../../../src/servers/host/run-script.js';

/** One kind of input, with the code that reads it. */
export interface Parser {
  readonly name: string;
  /** The files of `src/` whose parsing this covers, without `.ts`. */
  readonly files: readonly string[];
  /** Valid inputs. */
  readonly seeds: readonly string[];
  /** Returns a result or a refusal. It must not throw or reject. */
  readonly parse: (text: string) => unknown;
  /** Characters of a long input, for a parser that is linear but slow. */
  readonly longest?: number;
}

const refusals = new Set([
  'unknown',
  'unreadable',
  'unsupported',
  'damaged',
  'none',
  'failed',
  'broken',
  'silent',
]);

/** Whether the result of a parser is no refusal. */
export function isAccepted(result: unknown): boolean {
  if (typeof result !== 'object' || result === null) return Boolean(result);
  return !('ok' in result && result.ok === false) && !('kind' in result && refusals.has(String(result.kind)));
}

/** A signal that never fires. */
export const signal: AbortSignal = new AbortController().signal;

/** Hosts on which each script prints this. */
export function printing(stdout: string): HostClient {
  const result = Promise.resolve({ kind: 'exited', status: 0, stdout, stderr: '' } as const);
  return { signal, transport: { run: () => result, close: () => Promise.resolve() } };
}

/**
 * Hosts that report these lines `key=value`. Values are encoded after the mutation, so that it reaches their content. `␊` is a line
 * break within a value. Keys that end with `+` have Base64 as their value.
 */
export function reporting(text: string): HostClient {
  const lines = text.split('\n').map((line) => {
    const end = line.indexOf('=');
    const isBytes = line[end - 1] === '+';
    if (end === -1 || !(isBytes || line.includes('␊'))) return line;
    const encoded = Buffer.from(line.slice(end + 1).replaceAll('␊', '\n')).toString('base64');
    return isBytes ? `${line.slice(0, end - 1)}=${encoded}` : `${line.slice(0, end)}:${encoded}`;
  });
  return printing(lines.join('\n'));
}

/** The options of a request to a service that answers with this body. */
export function answering(body: string): { timeoutMs: number; signal: AbortSignal; ask: RequestJson } {
  return { timeoutMs: 1000, signal, ask: (_, schema) => Promise.resolve(parseBody(body, schema)) };
}

/** Takes the errors of one class as refusals. */
export async function refusing(kind: new (...args: never[]) => Error, work: () => unknown): Promise<unknown> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof kind) return null;
    throw error;
  }
}

/** Lines as one text. */
export function linesOf(...lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
