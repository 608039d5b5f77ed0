// The DC/OS version that a request names.

import type { PlanRequest } from '../../planner/request.js';
import { serviceFindings } from '../../platforms/dcos/observe/services/service-findings.js';
import {
  allowedShortcuts,
  shortcutsOfUnknownCluster,
} from '../../platforms/dcos/actions/shortcuts/allowed.js';
import { type DcosVersion, dcosVersion } from '../../platforms/dcos/versions.js';
import { badInput } from '../problem.js';
import type { ChangeRequest } from './change-request.js';

/** The version in `--dcos`; undefined without the option. Throws bad input for an unknown version. */
export function namedDcos({
  dcos,
  platform,
}: Pick<ChangeRequest, 'dcos' | 'platform'>): DcosVersion | undefined {
  if (dcos === undefined) return undefined;
  if (platform !== 'dcos')
    throw badInput(
      `--dcos needs the platform dcos, but the platform is ${platform}.`,
      '  Use --zookeeper for the ZooKeeper version.',
    );
  const known = dcosVersion(dcos);
  if (known === undefined)
    throw badInput(
      `--dcos: version '${dcos}' is not supported.`,
      '  Supported are 1.9.0 to 2.2, such as 1.9.10, 1.11.12, 1.13.9, 2.0.6 and 2.1.2.',
    );
  // 1.13.9 and 1.13.10 start their services under different conditions.
  if (dcos.split('.').length !== 3)
    throw badInput(
      `--dcos: '${dcos}' has no patch number, and patches behave differently.`,
      '  Give three numbers, such as 1.9.10. See `version` in /opt/mesosphere/etc/dcos-version.json.',
    );
  return known;
}

/** What a plan without a cluster file assumes of the platform. */
export function assumedDependent({
  platform,
  byHand,
}: Pick<ChangeRequest, 'platform' | 'byHand'>): Pick<PlanRequest, 'stageFindings' | 'shortcuts'> {
  const shortcuts = byHand === undefined ? shortcutsOfUnknownCluster : allowedShortcuts({ variant: byHand });
  return platform === 'dcos' ? { stageFindings: serviceFindings, shortcuts } : {};
}

/**
 * Throws bad input when `--dcos` and the cluster file differ. `version`: in the file; null for a plain
 * ensemble.
 */
export function checkAgrees(request: ChangeRequest, version: string | null, file: string): void {
  if (request.dcos === undefined || request.dcos === version) return;
  throw badInput(
    version === null
      ? `--dcos needs a DC/OS cluster, but ${file} describes a plain ensemble.`
      : `--dcos is ${request.dcos}, but \`dcos.version\` in ${file} is ${version}.`,
    '  Omit --dcos: the cluster file has the version.',
  );
}
