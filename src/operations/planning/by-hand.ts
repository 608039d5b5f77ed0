// `plan --by-hand`: which plans have a checklist, and what it assumes without a cluster file.

import type { Plan } from '../../planner/plan.js';
import type { Checklist } from '../../platforms/contract/checklist.js';
import { dcosChecklist } from '../../platforms/dcos/by-hand/checklist.js';
import type { LiveCluster } from '../../platforms/contract/live-cluster.js';
import { badInput } from '../problem.js';
import type { ChangeRequest } from './change-request.js';
import { namedDcos } from './dcos-version.js';

/** `variant`: of DC/OS, if there is no cluster file. Throws bad input if no checklist can be written. */
export function checklistWriter(
  request: Pick<ChangeRequest, 'dcos' | 'platform'>,
  variant: 'open' | 'enterprise',
  cluster: LiveCluster | null,
): (plan: Plan) => Checklist {
  const write = cluster === null ? withoutClusterFile(request, variant) : cluster.checklist;
  if (write === null)
    throw badInput(
      '--by-hand is only for DC/OS.',
      '  For a plain ensemble, --details shows the order of the steps.',
    );
  return (plan) => {
    if (plan.halfDone !== undefined || plan.stages.some(({ kind }) => kind === 'restart'))
      throw badInput(
        '--by-hand has no checklist for restarts, reboots, or a change that was left half done.',
        '  --details shows the order of the steps.',
      );
    return write(plan);
  };
}

function withoutClusterFile(
  request: Pick<ChangeRequest, 'dcos' | 'platform'>,
  variant: 'open' | 'enterprise',
): LiveCluster['checklist'] {
  if (request.platform !== 'dcos') return null;
  const known = namedDcos(request);
  if (known === undefined)
    throw badInput(
      '--by-hand needs the version of DC/OS, because the commands differ.',
      '  Add it, such as --dcos 1.9.10. See `version` in /opt/mesosphere/etc/dcos-version.json.',
    );
  // The default of Enterprise.
  const security = variant === 'enterprise' ? 'permissive' : 'disabled';
  return (plan) =>
    dcosChecklist({ dcos: { version: known.version, variant, security }, bootstrap: null }, plan);
}
