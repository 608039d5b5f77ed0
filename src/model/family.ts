// Groups ZooKeeper versions by the behaviour that affects the order of steps.

/**
 * The three behaviours that change a plan (M.7 in docs/internals/joining-rules.md, read from the sources of
 * release-3.4.8, 3.4.14 and 3.8.0):
 * - `3.4.6`: also 3.4.5; dials back to the address in its own list; adopts votes for unknown ids.
 * - `3.4.13`: dials back to the address in its own list; ignores votes for unknown ids (ZOOKEEPER-2988).
 * - `3.5.4`: dials back to the calling address (ZOOKEEPER-107); only members' acknowledgements count.
 *
 * 3.5.0 to 3.5.3 belong to `3.5.4`: they only differ for votes of unknown ids, and their server list never
 * changes while they run (ZOOKEEPER-3829 in releases.ts).
 */
export type ZooKeeperFamily = '3.4.6' | '3.4.13' | '3.5.4';

/**
 * The family of a version such as `3.4.8` or `3.8`. Undefined when the version is malformed or its rules are
 * not known.
 */
export function familyOf(version: string): ZooKeeperFamily | undefined {
  const match = /^(\d+)\.(\d+)(?:\.(\d+))?/.exec(version);
  if (!match) return undefined;
  const [major, minor, patch] = [Number(match[1]), Number(match[2]), Number(match[3] ?? '99')];
  if (major !== 3 || minor < 4) return undefined;
  if (minor === 4) return patch < 5 ? undefined : patch < 13 ? '3.4.6' : '3.4.13';
  return '3.5.4';
}

/** 8 for `3.8.4`. */
function seriesOf(version: string): number {
  return Number(/^3\.(\d+)/.exec(version)?.[1] ?? Number.NaN);
}

/**
 * Whether the patch series of `version` is older than that of `other`, or its behaviour is that of an older
 * family.
 */
export function isOlder(version: string, other: string): boolean {
  const [own = '', theirs = ''] = [version, other].map(familyOf);
  return seriesOf(version) < seriesOf(other) || own.localeCompare(theirs, 'en', { numeric: true }) < 0;
}
