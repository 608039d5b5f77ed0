// The generated configuration that an action gives to a master.

import type { TaskOutputs } from '../../../engine/contract/task-data.js';
import { type Ensemble, sameEnsemble, sortedEnsemble } from '../../../model/ensemble.js';
import { shellFile, type ShellPart } from '../../../remote/shell-file.js';
import type { DcosCluster } from '../cluster-file.js';
import type { GeneratedConfiguration } from '../tasks/configuration/configuration-job.js';
import { clusterVersion } from '../versions.js';

const activate = shellFile(new URL('../shell/lib/activate.sh', import.meta.url), [
  'list',
  'package',
  'upgrade_url',
  'dcos_version',
  'skips_checks',
]);

/** Limit of a script that can run `dcos_node_upgrade.sh`. */
export const activationMs: number = 35 * 60_000;

/** The shell function `activate_configuration` for this package. `list`: its servers, as `1:a,2:b`. */
export function activationLibrary(
  cluster: DcosCluster,
  list: string,
  configuration: Pick<GeneratedConfiguration, 'package' | 'upgradeUrl'>,
): ShellPart {
  const { version, skipsChecks } = clusterVersion(cluster);
  return activate({
    list,
    package: configuration.package,
    upgrade_url: configuration.upgradeUrl,
    dcos_version: version,
    skips_checks: skipsChecks,
  });
}

/** The newest configuration of the run, if it was generated for this ensemble; otherwise null. */
export function configurationFor(
  { configuration }: TaskOutputs,
  ensemble: Ensemble,
): GeneratedConfiguration | null {
  if (configuration === undefined) return null;
  return sameEnsemble(sortedEnsemble(configuration.masters), ensemble) ? configuration : null;
}
