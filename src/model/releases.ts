// The known hazards of ZooKeeper's releases, and what Succession does about each.
//
// The first and last releases are those of the commits that name each issue in apache/zookeeper.

import { seriesName } from './change/upgrade.js';

/**
 * - `full-stop`: a process that has outlived its leader must not serve again. So all servers stop when a leader ends.
 * - `hold`: a server that has missed an election must not start before a leader serves.
 * - `read-logs`: after an election, a follower with a hole in its log must get the data again.
 * - `renew-log`: before an empty or a stopped server joins, the others must have got 500 transactions as voters.
 * - `full-stop-for-list`: the server list of running servers must not change.
 * - `restart-for-address`: a server must restart to find a peer whose name has a new address.
 * - `avoid`: no order of steps helps, and a near release lacks the fault.
 * - `advise`: no step provokes the loss, but a crash can.
 */
export type HazardRemedy =
  | 'full-stop'
  | 'hold'
  | 'read-logs'
  | 'renew-log'
  | 'full-stop-for-list'
  | 'restart-for-address'
  | 'avoid'
  | 'advise';

export interface Hazard {
  /** The number of the issue ZOOKEEPER-… at Apache. */
  readonly issue: number;
  /** Ranges such as `3.6.3-3.8.4`, or single releases. A range includes its ends. */
  readonly releases: readonly string[];
  /** Follows "ZooKeeper 3.9.3" in a sentence. */
  readonly fault: string;
  readonly remedy: HazardRemedy;
  /** Whether the fault can cost an acknowledged write. */
  readonly losesWrites: boolean;
}

/** The first release without a known loss of writes. */
export const firstReleaseWithoutLoss = '3.9.4';

/** The most harmful first. */
const hazards: readonly Hazard[] = [
  {
    issue: 2845,
    releases: ['3.4.10-3.4.11', '3.5.3'],
    fault: 'can lose writes when a server outlives its leader',
    remedy: 'full-stop',
    losesWrites: true,
  },
  {
    issue: 4925,
    releases: ['3.9.3'],
    fault: 'can lose writes when a member that has caught up becomes the leader',
    remedy: 'avoid',
    losesWrites: true,
  },
  {
    issue: 4685,
    // A series without a patch number can be one of them, and the hold changes no plan.
    releases: ['3.5.10', '3.6.3-3.8.4', '3.9.0-3.9.1', '3.5', '3.8', '3.9'],
    fault: 'can lose writes when a server starts during a stalled election',
    remedy: 'hold',
    losesWrites: true,
  },
  {
    issue: 4712,
    releases: ['3.4.10-3.9.2'],
    fault: 'can leave writes out of a follower’s log when its leader ends',
    remedy: 'read-logs',
    losesWrites: true,
  },
  {
    issue: 4785,
    releases: ['3.4.10-3.9.2'],
    fault: 'can lose writes when a server crashes while it joins a leader',
    remedy: 'advise',
    losesWrites: true,
  },
  {
    issue: 3104,
    releases: ['3.4.0-3.5.4'],
    fault: 'can lose writes when a leader crashes after it has sent a snapshot',
    remedy: 'advise',
    losesWrites: true,
  },
  // The same commit has mended both faults. This one is older.
  {
    issue: 4925,
    releases: ['3.5.0-3.9.3'],
    fault: 'can leave a server that joins with only a part of the data when a former observer leads',
    remedy: 'renew-log',
    losesWrites: false,
  },
  {
    issue: 3829,
    releases: ['3.5.0-3.5.8', '3.6.0-3.6.1'],
    fault: "can elect a leader that can't commit while the server list changes",
    remedy: 'full-stop-for-list',
    losesWrites: false,
  },
  // 3.5.1 to 3.5.3 resolve a name again for an election, but not to reach the leader (`Learner.findLeader`).
  {
    issue: 1506,
    releases: ['3.4.0-3.4.6', '3.5.0-3.5.3'],
    fault: 'resolves the names of its peers only when it starts',
    remedy: 'restart-for-address',
    losesWrites: false,
  },
  {
    issue: 2347,
    releases: ['3.4.7'],
    fault: 'can deadlock when it stops serving',
    remedy: 'avoid',
    losesWrites: false,
  },
  {
    issue: 2960,
    releases: ['3.4.11'],
    fault: 'confuses dataDir and dataLogDir, and can start without its data',
    remedy: 'avoid',
    losesWrites: false,
  },
  {
    issue: 3758,
    releases: ['3.6.0'],
    fault: "can't join a leader that does not answer a ping",
    remedy: 'avoid',
    losesWrites: false,
  },
];

/** A hazard, and the release in which it was found. */
export interface FoundHazard extends Hazard {
  readonly release: string;
}

/** The most harmful hazard with this remedy that one of the releases has. The hazards of several releases add up. */
export function hazardIn(releases: readonly string[], remedy: HazardRemedy): FoundHazard | undefined {
  return hazardsIn(releases).find((hazard) => hazard.remedy === remedy);
}

/** Whether one of the releases has a hazard with this remedy. */
export function needsRemedy(releases: readonly string[], remedy: HazardRemedy): boolean {
  return hazardIn(releases, remedy) !== undefined;
}

/** The most harmful known loss of writes in one of the releases. */
export function knownLossIn(releases: readonly string[]): FoundHazard | undefined {
  return hazardsIn(releases).find(({ losesWrites }) => losesWrites);
}

/** `ZooKeeper 3.4.10 can lose writes when a server outlives its leader (ZOOKEEPER-2845)`. */
export function hazardWords({ release, fault, issue }: FoundHazard): string {
  return `ZooKeeper ${release} ${fault} (ZOOKEEPER-${issue})`;
}

/** The next release of the same series that has no hazard to `avoid`, such as 3.9.4 for 3.9.3. */
export function nextUsableRelease(release: string): string {
  const next = release.replace(/^(\d+\.\d+\.)(\d+).*/, (_, series: string, patch: string) => {
    return `${series}${Number(patch) + 1}`;
  });
  return next !== release && needsRemedy([next], 'avoid') ? nextUsableRelease(next) : next;
}

/**
 * The day from which Apache no longer supports a series. Sources: the news on zookeeper.apache.org, and for 3.4
 * endoflife.date.
 */
const supportEnds: ReadonlyMap<string, string> = new Map([
  ['3.4', '2020-06-01'],
  ['3.5', '2022-06-01'],
  ['3.6', '2022-12-30'],
  ['3.7', '2024-02-02'],
]);

/** The oldest series of these releases whose support has ended. `date`: such as `2020-06-01`. */
export function endOfSupport(
  releases: readonly string[],
): { readonly series: string; readonly date: string } | undefined {
  const [series, date] =
    [...supportEnds].find(([one]) => releases.some((release) => seriesName(release) === one)) ?? [];
  return series === undefined || date === undefined ? undefined : { series, date };
}

/** Such as `3.9`, which counts as its newest release. */
export function isSeries(release: string): boolean {
  return /^\d+\.\d+$/.test(release);
}

function hazardsIn(releases: readonly string[]): readonly FoundHazard[] {
  return hazards.flatMap((hazard) => {
    const release = releases.find((one) => hazard.releases.some((range) => isInRange(one, range)));
    return release === undefined ? [] : [{ ...hazard, release }];
  });
}

function isInRange(release: string, range: string): boolean {
  const [first = '', last = first] = range.split('-');
  return rankOf(first) <= rankOf(release) && rankOf(release) <= rankOf(last);
}

/** A series such as `3.8` ranks above all its releases. A vendor's suffix does not count. NaN for other texts. */
function rankOf(release: string): number {
  const [, minor, patch = '999'] = /^3\.(\d+)(?:\.(\d+))?/.exec(release) ?? [];
  return Number(minor) * 1000 + Number(patch);
}
