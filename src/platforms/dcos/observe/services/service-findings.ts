// Finds steps during which Mesos has no quorum, because services of restarted masters wait for ZooKeeper.

import { formatList } from '../../../../model/wording.js';
import type { Finding, Stage } from '../../../../planner/plan.js';
import { type GateBasis, usualGate, gateOfUpdated } from '../../../../planner/shortcuts.js';
import { dependentSteps } from '../../../../planner/timeline/dependents.js';
import type { BootstrapGate } from '../../versions.js';

/** One warning for all steps after which Mesos has fewer masters than its quorum. */
export function serviceFindings(stages: readonly Stage[], basis: GateBasis): readonly Finding[] {
  const without = dependentSteps(stages, basis).filter(({ hasQuorumAfter }) => !hasQuorumAfter);
  if (without.length === 0) return [];
  const gaps = without.map(({ step }) => step);
  const isEarly = without.every(({ stage }) => gateOfUpdated(basis, stage.from, stage.ensemble) === 'own');
  return [
    {
      rule: 'services-wait',
      severity: 'warning',
      subject: formatList([...new Set(gaps.map((step) => step.host))]),
      message: `Mesos has no quorum after ${gaps.length === 1 ? 'step' : 'steps'} ${formatList(gaps.map((step) => step.id))}: ${waitReasons[isEarly ? 'own' : usualGate(basis)]}. Tasks continue, but Mesos starts no new ones.`,
      remedy: 'Do not pause within these steps: Mesos does not replace failed tasks until it has a quorum.',
    },
  ];
}

/** When the services of a restarted master start. */
export const waitReasons: Readonly<Record<BootstrapGate, string>> = {
  all: 'the services of a restarted master wait until every ZooKeeper of its list serves',
  majority: 'the services of a restarted master wait until a majority of its list serves',
  own: 'the services of a restarted master wait until its own ZooKeeper serves',
};
