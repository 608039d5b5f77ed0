import { lookup, Resolver } from 'node:dns/promises';
import { inTime, withLimit } from '../time/limit.js';
import { isLoopback } from '../model/address.js';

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

/**
 * The longest time to live that these name servers, or that of this machine, report for the record that leads `name` to
 * `address`. A resolver with a cache reports only what is left of it. Null: none has that record. Never rejects.
 */
export async function timeToLiveMs(
  name: string,
  address: string,
  servers: readonly string[],
  signal: AbortSignal,
): Promise<number | null> {
  const ask = async (server: string | null): Promise<readonly number[]> => {
    const resolver = new Resolver({ timeout: 2000, tries: 1 });
    if (server !== null) resolver.setServers([server]);
    const records = await (address.includes(':')
      ? resolver.resolve6(name, { ttl: true })
      : resolver.resolve4(name, { ttl: true }));
    return records.flatMap((record) => (record.address === address ? [record.ttl * 1000] : []));
  };
  // A resolver on the loopback address of a member is not ours.
  const remote = servers.filter((server) => !isLoopback(server)).slice(0, 3);
  const answers = [...remote, null].map((server) =>
    inTime(
      ask(server).catch(() => []),
      { limitMs: 3000, stop: signal },
      () => [],
    ),
  );
  const times = (await Promise.all(answers)).flat();
  return times.length === 0 ? null : Math.max(...times);
}

function resolved(name: string, addresses: readonly string[]): NameReading {
  return { kind: 'resolved', name, addresses: [...new Set(addresses)].sort() };
}
