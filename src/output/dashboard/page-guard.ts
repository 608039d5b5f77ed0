// Protects the dashboard: requests need its token, its address and its own page as origin.

import { createHash, timingSafeEqual } from 'node:crypto';
import type { MiddlewareHandler } from 'hono';

export interface PageGuard {
  readonly token: string;
  /** Values of the Host header under which the page is served, with port. */
  readonly hosts: () => readonly string[];
}

/**
 * The page loads nothing from other servers, runs only its own script, and can't be framed.
 * `style-src`: the page sets styles through the CSSOM only, which needs no exception.
 */
const headers = {
  'Content-Security-Policy':
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  'Cache-Control': 'no-store',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Referrer-Policy': 'no-referrer',
  'X-Content-Type-Options': 'nosniff',
} as const;

/** Refuses a Host that is not ours (a name that an attacker points here) and an Origin that is not this page. */
export function checkPlace({ hosts }: PageGuard): MiddlewareHandler {
  return async (context, next) => {
    for (const [name, value] of Object.entries(headers)) context.header(name, value);
    const host = context.req.header('host') ?? '';
    if (!hosts().includes(host.toLowerCase()))
      return context.text('The dashboard is not served under this name.\n', 421);
    const origin = context.req.header('origin');
    if (origin !== undefined && origin !== `http://${host}`)
      return context.text('Requests from other pages are refused.\n', 403);
    return next();
  };
}

/** Refuses requests without the token: in the address, or as `Authorization: Bearer`. */
export function checkToken({ token }: PageGuard): MiddlewareHandler {
  return async (context, next) => {
    // oxlint-disable-next-line no-restricted-properties -- a header of HTTP
    const bearer = /^Bearer (.+)$/.exec(context.req.header('authorization') ?? '')?.[1];
    const given = bearer ?? context.req.query('token') ?? '';
    if (!sameSecret(given, token))
      return context.text(
        'The address has no valid token. Open the address that `succession watch` printed.\n',
        403,
      );
    return next();
  };
}

function digest(text: string): Buffer {
  return createHash('sha256').update(text).digest();
}

function sameSecret(a: string, b: string): boolean {
  return timingSafeEqual(digest(a), digest(b));
}
