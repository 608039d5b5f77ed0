// The versions through which a running ensemble reaches a newer ZooKeeper.

import { allOf, type Checked, refuse } from '../fault.js';

/** One round of restarts: every server that runs `from` gets `to`. In a rollback `to` is the older one. */
export interface VersionStep {
  readonly from: string;
  readonly to: string;
}

/**
 * Each series with its newest release, and the oldest version that can reach it one server at a time.
 * Sources: for 3.5, "Upgrading to 3.5.0" in zookeeperReconfig.md; for the others, the announcements of 3.6.0,
 * 3.7.0, 3.8.0 and 3.9.0 on zookeeper.apache.org/releases.html. For 3.10, only the step from 3.9 is tested.
 */
const knownSeries = [
  { newest: '3.4.14', since: '3.4.5' },
  { newest: '3.5.10', since: '3.4.6' },
  { newest: '3.6.4', since: '3.5.7' },
  { newest: '3.7.2', since: '3.6.0' },
  { newest: '3.8.7', since: '3.6.0' },
  { newest: '3.9.7', since: '3.7.0' },
  { newest: '3.10.0', since: '3.9.0' },
] as const;

/** The newest release of each known series, ascending. */
export const newestReleases: readonly string[] = knownSeries.map(({ newest }) => newest);

/** The releases that an upgrade passes through. They never change, because scripts put exactly these on the hosts. */
const releasesOnTheWay: readonly string[] = ['3.4.14', '3.5.10', '3.6.4', '3.7.2', '3.8.6', '3.9.7'];

/** Stands for a version in the command that installs it. `${version}` is a variable of the shell. */
export const versionPlaceholder = /(?<!\$)\{version\}/g;

/** Negative if `a` is older than `b`. 3.5.9 is older than 3.5.10. */
export function compareVersions(a: string, b: string): number {
  return a.localeCompare(b, 'en', { numeric: true });
}

/** Whether the step begins before `version`, and ends with it or a later one. */
export function crosses({ from, to }: VersionStep, version: string): boolean {
  return compareVersions(from, version) < 0 && compareVersions(version, to) <= 0;
}

/** `3.9` for `3.9.5`. */
export function seriesName(version: string): string {
  return version.split('.', 2).join('.');
}

function seriesWith(version: string): (typeof knownSeries)[number] | undefined {
  return knownSeries.find(({ newest }) => seriesName(newest) === seriesName(version));
}

/** If `version` is newer than our notes, the last release before it that they cover. Otherwise null. */
export function lastKnownBefore(version: string): string | null {
  const known = seriesWith(version)?.newest ?? newestReleases.at(-1) ?? '';
  // A vendor can append its own numbers.
  const release = /^\d+\.\d+(?:\.\d+)?/.exec(version)?.[0] ?? '';
  return compareVersions(known, release) < 0 ? known : null;
}

/** Parses `3.9.5`. `3.9` and `3.9.x` are the newest known release of the series. */
export function parseRelease(text: string, place: string): Checked<string> {
  const series = /^3\.\d+(?:\.(?:x|0|[1-9]\d{0,2}))?$/.test(text) ? seriesWith(text) : undefined;
  if (series !== undefined) return { ok: true, value: /^3\.\d+\.\d/.test(text) ? text : series.newest };
  return refuse({
    rule: 'unknown-version',
    place,
    message: `'${text}' is no version of ZooKeeper whose release notes are known.`,
    remedy: `Name a release such as ${newestReleases.at(-1)}, or a series from 3.4.x to ${seriesName(newestReleases.at(-1) ?? '')}.x.`,
  });
}

/**
 * Servers before this version can have logs without a snapshot. Later ones refuse such data (ZOOKEEPER-3056,
 * zookeeperAdmin.md).
 */
export const needsSnapshotSince = '3.5.3';

/** The first version in which a follower writes the missing snapshot (ZOOKEEPER-3781). */
export const writesSnapshotSince = '3.5.10';

/**
 * The fewest steps that the release notes allow, in order. `running`: the versions of the servers. `named`:
 * the target, and further versions on the way. Empty: all servers run the target.
 */
export function upgradeSteps(
  running: readonly string[],
  named: readonly string[],
): Checked<readonly VersionStep[]> {
  const target = named.at(-1) ?? '';
  const stops = [...new Set([...running, ...named])].sort(compareVersions);
  const inexact = running.find((version) => !/^3\.\d+\.\d+/.test(version));
  if (inexact !== undefined)
    return noUpgrade(
      `The present version '${inexact}' is not exact, so a rollback could not install it.`,
      'Name the release that runs, as in --zookeeper 3.8.4.',
    );
  if (stops.at(-1) !== target)
    return noUpgrade(
      `${stops.at(-1)} is newer than the target ${target}. The release notes describe no downgrade.`,
      `Name ${stops.at(-1)} or a later version last. ${wayBack({ from: target, to: stops.at(-1) ?? '' })}`,
    );
  // A repeated command names versions that the servers have passed.
  const ahead = stops.slice(stops.findIndex((version) => running.includes(version)));
  const found = allOf(ahead.slice(1).map((to, index) => stepsBetween(ahead[index] ?? '', to)));
  return found.ok ? { ok: true, value: found.value.flat() } : found;
}

/** How the operator undoes an upgrade whose run has ended. */
function wayBack(step: VersionStep): string {
  return endsWayBack(step)
    ? `Only a backup leads back to ${step.from}.`
    : 'To go back, install each former version in turn: succession apply --restart --while-stopped COMMAND.';
}

function stepsBetween(from: string, to: string): Checked<readonly VersionStep[]> {
  if (!isDirect(from, to)) {
    const next = releasesOnTheWay.findLast(
      (version) => compareVersions(from, version) < 0 && isDirect(from, version),
    );
    if (next === undefined || compareVersions(next, to) >= 0)
      return noUpgrade(
        `No way from ${from} to ${to} is known.`,
        'Upgrade by hand, as the release notes say.',
      );
    const rest = stepsBetween(next, to);
    return rest.ok ? { ok: true, value: [{ from, to: next }, ...rest.value] } : rest;
  }
  if (crosses({ from, to }, needsSnapshotSince) && compareVersions(to, writesSnapshotSince) < 0)
    return noUpgrade(
      `${from} can have data without a snapshot. ${to} needs a snapshot, and does not write one on a follower (ZOOKEEPER-3781).`,
      `Name ${writesSnapshotSince} instead of ${to}.`,
    );
  return { ok: true, value: [{ from, to }] };
}

function isDirect(from: string, to: string): boolean {
  const { since } = seriesWith(to) ?? {};
  return seriesName(from) === seriesName(to) || (since !== undefined && compareVersions(since, from) <= 0);
}

function noUpgrade(message: string, remedy: string): Checked<never> {
  return refuse({ rule: 'no-upgrade', place: '--upgrade-to', message, remedy });
}

/**
 * Whether servers can go back only until one with the new version has led. A leader of 3.5 logs `create2`,
 * container and TTL nodes, and 3.4 ends at such a record (`SerializeUtils.deserializeTxn` at release-3.4.14).
 * Later versions only append fields that older ones skip (`digest.enabled` and
 * `serializeLastProcessedZxid.enabled` in zookeeperAdmin.md).
 */
export function endsWayBack(step: VersionStep): boolean {
  return crosses(step, '3.5.0');
}
