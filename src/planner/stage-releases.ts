// The releases of ZooKeeper that a stage meets, and the rules that follow from them.

import { compareVersions } from '../model/change/upgrade.js';
import type { Address } from '../model/ensemble.js';
import { familyOf, type ZooKeeperFamily } from '../model/family.js';
import { type FoundHazard, hazardIn, needsRemedy } from '../model/releases.js';
import type { ByList } from '../proof/zookeeper/topology.js';
import type { Plan, Stage } from './plan.js';
import { factsOf } from './work/rolling.js';
import { fullStopReleaseOf, type StageWork, upgradesIn } from './work/stage-work.js';

/**
 * The releases that the servers run before a change, `zookeeper` first. If no server has the family of `zookeeper`, the
 * operator asks about another release than the running ones, and only that one counts.
 */
export function requestedReleases({
  zookeeper,
  versions,
}: {
  readonly zookeeper: string;
  readonly versions?: ReadonlyMap<Address, string>;
}): readonly string[] {
  const running = [...(versions?.values() ?? [])].toSorted(compareVersions);
  const isRunning = running.some((version) => familyOf(version) === familyOf(zookeeper));
  return [...new Set([zookeeper, ...(isRunning ? running : [])])];
}

/** The releases that the servers ran when the plan was made, `zookeeper` first. */
export function plannedReleases({
  zookeeper,
  otherReleases = [],
}: Pick<Plan, 'zookeeper' | 'otherReleases'>): readonly string[] {
  return [zookeeper, ...otherReleases];
}

/** The releases that the servers run at some time of the plan: the present ones, and the targets of an upgrade. */
export function releasesInPlan(plan: Plan): readonly string[] {
  return [...plannedReleases(plan), ...upgradesIn(plan.stages).map(({ versions }) => versions.to)];
}

/** The hazard for which stages of a plan stop all servers. */
export function hazardOfFullStops(stages: readonly Stage[]): FoundHazard | undefined {
  return hazardIn(
    stages.flatMap((stage) => fullStopReleaseOf(stage) ?? []),
    'full-stop',
  );
}

/** The releases that a server can run before its step in a stage, and after it. Only an upgrade makes a difference. */
function releasesAround(work: StageWork, releases: readonly string[]): ByList<readonly string[]> {
  const versions = work.kind === 'rolling' ? factsOf(work.how).versions : null;
  if (versions === null) return { from: releases, to: releases };
  // Earlier rounds have upgraded the older servers, and this one leaves out the newer ones.
  const newer = releases.filter((release) =>
    [versions.from, versions.to].every((other) => compareVersions(release, other) > 0),
  );
  return { from: [versions.from], to: [versions.to, ...newer] };
}

/** The fields of `StageState` that follow from the releases. */
export interface ReleaseRules {
  readonly family?: ZooKeeperFamily;
  readonly otherFamilies?: readonly ZooKeeperFamily[];
  readonly mustNotOutlive?: ByList<boolean>;
}

/** The rules for this work among servers of these releases. The family of the first release is that of the predictions. */
export function releaseRules(work: StageWork, releases: readonly string[]): ReleaseRules {
  const { from, to } = releasesAround(work, releases);
  const [family, ...otherFamilies] = familiesOf([...from, ...to]);
  const mustNotOutlive = { from: needsRemedy(from, 'full-stop'), to: needsRemedy(to, 'full-stop') };
  return {
    ...(family !== undefined && { family }),
    ...(otherFamilies.length > 0 && { otherFamilies }),
    ...((mustNotOutlive.from || mustNotOutlive.to) && { mustNotOutlive }),
  };
}

/** The hazard for which the end of a leader in this work can need a full stop. */
export function fullStopHazard(work: StageWork, releases: readonly string[]): FoundHazard | undefined {
  const { from, to } = releasesAround(work, releases);
  return hazardIn([...to, ...from], 'full-stop');
}

/** Whether some of the releases are of 3.4, and others are later ones. Their rules for two server lists differ. */
export function spansGenerations(releases: readonly string[]): boolean {
  const families = familiesOf(releases);
  return families.includes('3.5.4') && families.length > 1;
}

function familiesOf(releases: readonly string[]): readonly ZooKeeperFamily[] {
  return [...new Set(releases.flatMap((release) => familyOf(release) ?? []))];
}
