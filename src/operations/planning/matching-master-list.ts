// Compares the master list of a DC/OS configuration file with the members.

import type { Address, Ensemble } from '../../model/ensemble.js';
import { checkConfiguration } from '../../platforms/dcos/tasks/configuration/check-configuration.js';
import { readConfig } from '../../platforms/dcos/tasks/configuration/config-yaml.js';
import { listedMasters } from '../../platforms/dcos/tasks/configuration/master-list.js';
import { ProblemError, valueOf } from '../problem.js';
import { type Input, inputName, readInput } from './plan-file.js';

/** The master list of a configuration file, as it is written. Throws bad input when the file has none. */
export async function configuredMasters(
  input: Input,
): Promise<{ readonly key: string; readonly addresses: readonly string[] }> {
  const text = await readInput(input, 'Name the genconf/config.yaml of the bootstrap node.');
  return valueOf(listedMasters(valueOf(readConfig(text, inputName(input)))));
}

/** The master list of a configuration file. Throws when it does not match the cluster. */
export async function matchingMasterList(input: Input, current: Ensemble): Promise<readonly Address[]> {
  const file = inputName(input);
  const list = await configuredMasters(input);
  const findings = [...checkConfiguration(list, current)];
  if (findings.some((finding) => finding.severity === 'error'))
    throw new ProblemError({ kind: 'other-master-list', file, findings });
  return list.addresses;
}
