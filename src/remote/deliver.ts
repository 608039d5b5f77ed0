// Sends a small document to a command's standard input or to a URL, with retries.

import { withLimit } from '../time/limit.js';
import { runProgram } from './run-program.js';
import { pause } from './pause.js';
import { proxyFor } from './proxy-choice.js';
import type { CommandOptions } from './transport.js';

/** A URL can hold a secret: show only its origin, with `recipientName`. */
export type Recipient =
  { readonly kind: 'command'; readonly command: string } | { readonly kind: 'url'; readonly url: string };

/** In ms. */
export interface RetryTimes {
  readonly attemptMs: number;
  /** The pauses before each further attempt. */
  readonly pausesMs: readonly number[];
}

/** Long enough for a restart of a chat service. */
export const usualRetries: RetryTimes = { attemptMs: 10_000, pausesMs: [500, 2000, 5000, 15_000] };

/** `tries`: how many attempts failed. */
export type Delivery =
  | { readonly kind: 'delivered' }
  | { readonly kind: 'failed'; readonly reason: string; readonly tries: number };

type Attempt =
  | { readonly kind: 'delivered' }
  | { readonly kind: 'failed'; readonly reason: string; readonly final: boolean };

/** The recipient for messages, without secrets. */
export function recipientName(recipient: Recipient): string {
  if (recipient.kind === 'command') return 'the notify command';
  return URL.canParse(recipient.url) ? new URL(recipient.url).origin : 'the notify URL';
}

/** Sends the document. Never throws. Ends at once when the signal is aborted. */
export async function deliver(
  recipient: Recipient,
  document: string,
  signal: AbortSignal,
  retries: RetryTimes = usualRetries,
): Promise<Delivery> {
  const { attemptMs: timeoutMs, pausesMs } = retries;
  for (let tries = 1; ; tries += 1) {
    const attempt = await (recipient.kind === 'command'
      ? toCommand(recipient.command, { stdin: document, timeoutMs, signal })
      : withLimit({ limitMs: timeoutMs, stop: signal }, (limit) =>
          post(recipient.url, document, limit.signal),
        ));
    if (attempt.kind === 'delivered') return attempt;
    const pauseMs = attempt.final ? undefined : pausesMs[tries - 1];
    if (pauseMs !== undefined) await pause(pauseMs, signal);
    if (pauseMs === undefined || signal.aborted) return { kind: 'failed', reason: attempt.reason, tries };
  }
}

async function toCommand(command: string, options: CommandOptions): Promise<Attempt> {
  const end = await runProgram({ ...options, program: '/bin/sh', args: ['-c', command] });
  if (end.kind === 'unknown') return { kind: 'failed', reason: end.reason, final: false };
  if (end.status === 0) return { kind: 'delivered' };
  return { kind: 'failed', reason: `it ended with status ${end.status}`, final: false };
}

async function post(url: string, document: string, signal: AbortSignal): Promise<Attempt> {
  if (!URL.canParse(url)) return { kind: 'failed', reason: 'it is no URL', final: true };
  const target = new URL(url);
  const choice = proxyFor(target, process.env);
  if (choice.kind === 'unusable')
    return {
      kind: 'failed',
      reason: `${choice.variable} is not the URL of an HTTP or HTTPS proxy`,
      final: true,
    };
  const proxy = choice.kind === 'proxy' ? choice.url : null;
  const way = proxy === null ? '' : `, through the proxy ${proxy.origin}`;
  try {
    // Few commands need HTTP, and each would have to load it.
    const { postJson } = await import('./post-json.js');
    const status = await postJson(target, proxy, document, signal);
    if (status >= 200 && status < 300) return { kind: 'delivered' };
    return { kind: 'failed', reason: `it answered ${status}${way}`, final: isFinal(status) };
  } catch (error) {
    return { kind: 'failed', reason: `${reasonOf(error, signal)}${way}`, final: false };
  }
}

/** Whether another attempt is useless: a client error, except a timeout (408) or a rate limit (429). */
function isFinal(status: number): boolean {
  return status < 500 && status !== 408 && status !== 429;
}

/** Never holds the URL, so it has only the code of the error, such as `ECONNREFUSED`. */
function reasonOf(error: unknown, signal: AbortSignal): string {
  const cause: unknown = signal.reason;
  if (cause instanceof Error && cause.name === 'TimeoutError') return 'no answer in time';
  if (signal.aborted) return 'stopped before an answer came';
  return `it could not be reached${error instanceof Error && 'code' in error ? ` (${String(error.code)})` : ''}`;
}
