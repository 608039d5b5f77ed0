// Findings about the releases that the servers run.

import { compareVersions } from '../../model/change/upgrade.js';
import { type Ensemble, sameEnsemble } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { Finding } from '../plan.js';
import type { PlanRequest } from '../request.js';
import { requestedReleases, spansGenerations } from '../stage-releases.js';

/** Servers of 3.4 and later ones open their connections by other rules, and no proof covers both with two server lists. */
export function* mixedReleaseObstacles(request: PlanRequest, target: Ensemble): Iterable<Finding> {
  const releases = requestedReleases(request).toSorted(compareVersions);
  if (sameEnsemble(request.current, target) || !spansGenerations(releases)) return;
  yield {
    rule: 'mixed-releases',
    severity: 'error',
    subject: formatList(releases),
    message: `The servers run ZooKeeper ${formatList(releases)}. No change of members is proved for 3.4 together with a later release.`,
    remedy: `First upgrade the older servers: \`succession apply --upgrade-to ${releases.at(-1)} --while-stopped COMMAND\`. Then plan again.`,
  };
}
