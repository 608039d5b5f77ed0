import { lookup, Resolver } from 'node:dns/promises';
import { withLimit } from '../time/limit.js';

/** The addresses of a name; none for a name that does not exist. `unknown`: a timeout or an error. */
export type NameReading =
  | { readonly kind: 'resolved'; readonly name: string; readonly addresses: readonly string[] }
  | { readonly kind: 'unknown'; readonly name: string; readonly reason: string };

/**
 * Looks up the name's IPv4 addresses at `server` (`address` or `address:port`). Without `server`, this machine resolves the
 * name, with its hosts file. Never rejects.
 */
export function resolveName(
  name: string,
  options: { readonly server?: string | undefined; readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<NameReading> {
  const { server, timeoutMs, signal } = options;
  const resolver = new Resolver({ timeout: timeoutMs, tries: 1 });
  return withLimit({ limitMs: timeoutMs, stop: signal }, ({ ended, timedOut }) => {
    const late = ended.then((): NameReading => {
      resolver.cancel();
      return { kind: 'unknown', name, reason: timedOut() ? `no answer within ${timeoutMs} ms` : 'stopped' };
    });
    return Promise.race([late, queryResolver(resolver, name, server)]);
  });
}

async function queryResolver(
  resolver: Resolver,
  name: string,
  server: string | undefined,
): Promise<NameReading> {
  try {
    if (server === undefined) {
      const found = await lookup(name, { all: true, family: 4 });
      return resolved(
        name,
        found.map((record) => record.address),
      );
    }
    resolver.setServers([server]);
    return resolved(name, await resolver.resolve4(name));
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : '';
    if (code === 'ENOTFOUND' || code === 'ENODATA') return resolved(name, []);
    return { kind: 'unknown', name, reason: error instanceof Error ? error.message : String(error) };
  }
}

function resolved(name: string, addresses: readonly string[]): NameReading {
  return { kind: 'resolved', name, addresses: [...new Set(addresses)].sort() };
}
