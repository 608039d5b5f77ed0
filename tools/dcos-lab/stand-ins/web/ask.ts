// HTTP requests to other hosts.

import { type IncomingHttpHeaders, request } from 'node:http';
import { request as requestSecurely } from 'node:https';

/** An answer with any status, or the reason why there is none. */
export type HttpReply =
  | {
      readonly kind: 'answered';
      readonly status: number;
      readonly headers: IncomingHttpHeaders;
      readonly body: string;
    }
  | { readonly kind: 'failed'; readonly reason: string };

export interface HttpRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** For `https:`: the trusted CA and the client certificate. Without them, every server is trusted. */
  readonly tls?: { readonly ca: string; readonly cert?: string; readonly key?: string } | undefined;
  readonly connectMs: number;
  /** The limit for an answer, after the connection. */
  readonly readMs: number;
  readonly signal?: AbortSignal;
}

/** Sends one request on a new connection. Never rejects. */
export function ask(url: string, options: HttpRequest): Promise<HttpReply> {
  return new Promise((resolve) => {
    const fail = (reason: string): void => {
      clearTimeout(limit);
      call.destroy();
      resolve({ kind: 'failed', reason });
    };
    const isSecure = url.startsWith('https:');
    const call = (isSecure ? requestSecurely : request)(
      url,
      {
        method: options.method ?? 'GET',
        headers: options.headers ?? {},
        agent: false,
        signal: options.signal,
        ...(isSecure ? (options.tls ?? { rejectUnauthorized: false }) : {}),
      },
      (response) => {
        const chunks: Buffer[] = [];
        response.on('data', (chunk: Buffer) => chunks.push(chunk));
        response.once('error', (error) => fail(error.message));
        response.once('close', () => fail('closed before the end'));
        response.once('end', () => {
          clearTimeout(limit);
          const body = Buffer.concat(chunks).toString('utf8');
          resolve({ kind: 'answered', status: response.statusCode ?? 0, headers: response.headers, body });
        });
      },
    );
    let limit = setTimeout(() => fail(`no connection within ${options.connectMs} ms`), options.connectMs);
    call.once('socket', (socket) => {
      socket.once('connect', () => {
        clearTimeout(limit);
        limit = setTimeout(() => fail(`no answer within ${options.readMs} ms`), options.readMs);
      });
    });
    call.once('error', (error) => fail(error.message));
    call.end(options.body ?? '');
  });
}
