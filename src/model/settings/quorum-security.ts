// TLS and SASL between the servers. Each has four levels, from off to required. Two servers can talk to each other
// only if their levels are equal or adjacent, so all servers must move one level at a time.
//
// Example: zk1 has `sslQuorum=true` and connects by TLS. zk2 accepts that only with `portUnification=true` or
// `sslQuorum=true`. Sources: `QuorumCnxManager`, `SaslQuorumAuthLearner` and `SaslQuorumAuthServer` at 3.8.0.

/** Lines of `zoo.cfg`. */
export type Settings = Readonly<Record<string, string>>;

export interface SecurityProtocol {
  readonly name: 'TLS' | 'SASL';
  readonly keys: readonly string[];
  /** For each level, the keys that are `true`, and what a server does there. */
  readonly levels: readonly { readonly on: readonly string[]; readonly behaviour: string }[];
}

export const quorumTls: SecurityProtocol = {
  name: 'TLS',
  keys: ['sslQuorum', 'portUnification'],
  levels: [
    { on: [], behaviour: 'uses no TLS' },
    { on: ['portUnification'], behaviour: 'connects without TLS, and accepts both ways' },
    { on: ['sslQuorum', 'portUnification'], behaviour: 'connects with TLS, and accepts both ways' },
    { on: ['sslQuorum'], behaviour: 'requires TLS' },
  ],
};

const saslKeys = ['enableSasl', 'learnerRequireSasl', 'serverRequireSasl'].map((key) => `quorum.auth.${key}`);

/** A server does not start with another combination of these keys (`QuorumPeerConfig.parseProperties`). */
export const quorumSasl: SecurityProtocol = {
  name: 'SASL',
  keys: saslKeys,
  levels: [
    'uses no SASL',
    'connects without SASL, and accepts both ways',
    'logs in with SASL, and accepts both ways',
    'requires SASL',
  ].map((behaviour, level) => ({ on: saslKeys.slice(0, level), behaviour })),
};

export const securityProtocols: readonly SecurityProtocol[] = [quorumTls, quorumSasl];

/** The level at which a server accepts no other way. */
export const requiredLevel = 3;

/** Whether the key turns on or configures one of the protocols. */
export function isSecurityKey(key: string): boolean {
  return quorumTls.keys.includes(key) || /^(?:ssl\.quorum|quorum\.auth)\./.test(key);
}

/** The keys of both protocols that are `true` in these settings. */
export function securityKeysOn(settings: ReadonlyMap<string, string>): readonly string[] {
  return securityProtocols.flatMap(({ keys }) => keys.filter((key) => isTrue(settings.get(key))));
}

/** The level of a server on which the keys `on` are `true`. Null: a server does not start with them. */
export function levelOf({ keys, levels }: SecurityProtocol, on: readonly string[]): number | null {
  const level = levels.findIndex((one) => keys.every((key) => one.on.includes(key) === on.includes(key)));
  return level < 0 ? null : level;
}

/** Whether the lines have a key of the protocol. */
export function namesProtocol(settings: Settings, { keys }: SecurityProtocol): boolean {
  return keys.some((key) => Object.hasOwn(settings, key));
}

/** The keys that are `true` in the `zoo.cfg` of one server. */
export interface ServerSecurity {
  readonly on: readonly string[];
  /** A server that does not serve has no connection that a round could break. */
  readonly serves: boolean;
}

/** One restart of all servers. `settings`: the lines that bring them to `level`. */
export interface SecurityRound {
  readonly level: number;
  readonly settings: Settings;
}

export type SecurityRoute =
  | { readonly kind: 'rounds'; readonly rounds: readonly SecurityRound[] }
  /** No level has the wanted values. */
  | { readonly kind: 'contradiction' }
  /** The servers differ, and the wanted values fit a level above them and one below them. */
  | { readonly kind: 'ambiguous' };

/**
 * The rounds from the present levels to the nearest level that has the `wanted` values. `sslQuorum` alone means all the
 * way, because `portUnification` only serves the change.
 *
 * Without a server that serves, the route begins at the far end. Each round then changes one key, so the route is also
 * safe for servers that have gone a part of it.
 */
export function securityRoute(
  protocol: SecurityProtocol,
  wanted: Settings,
  servers: readonly ServerSecurity[],
): SecurityRoute {
  const { keys, levels } = protocol;
  const given = keys.filter((key) => Object.hasOwn(wanted, key));
  const fixed = protocol === quorumTls && given.includes('sslQuorum') ? keys : given;
  const fitting = levels.flatMap(({ on }, level) =>
    fixed.every((key) => on.includes(key) === isTrue(wanted[key])) ? [level] : [],
  );
  const serving = servers.flatMap(({ on, serves }) => (serves ? (levelOf(protocol, on) ?? []) : []));
  const present = serving.length > 0 ? serving : [fitting.includes(0) ? requiredLevel : 0];
  const distance = (level: number): number => Math.max(...present.map((one) => Math.abs(level - one)));
  const [target, next] = fitting.toSorted((a, b) => distance(a) - distance(b));
  if (target === undefined) return { kind: 'contradiction' };
  if (next !== undefined && distance(next) === distance(target) && !present.includes(target))
    return { kind: 'ambiguous' };
  const count = Math.max(1, distance(target));
  const direction = present.includes(target - count) ? 1 : -1;
  const onAt = (level: number): readonly string[] => levels[level]?.on ?? [];
  const rounds = Array.from({ length: count }, (_, index): SecurityRound => {
    const level = target - direction * (count - 1 - index);
    const before =
      index > 0 ? [onAt(level - direction)] : [...present.map(onAt), ...servers.map(({ on }) => on)];
    const changed = keys.filter((key) => before.some((on) => on.includes(key) !== onAt(level).includes(key)));
    // Servers that are at the target already get the lines as they were given.
    const written = count === 1 ? keys.filter((key) => [...changed, ...given].includes(key)) : changed;
    return {
      level,
      settings: Object.fromEntries(written.map((key) => [key, `${onAt(level).includes(key)}`])),
    };
  });
  return { kind: 'rounds', rounds };
}

function isTrue(value: string | undefined): boolean {
  return value?.trim().toLowerCase() === 'true';
}
