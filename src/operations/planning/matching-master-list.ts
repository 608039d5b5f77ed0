// Compares the master list of a DC/OS configuration file with the members.

import { resolveChange } from '../../model/change.js';
import { type Address, addressesIn, type Ensemble } from '../../model/ensemble.js';
import { faultFinding } from '../../planner/findings/request-findings.js';
import { dcosTraits } from '../../platforms/dcos/traits.js';
import { checkConfiguration } from '../../platforms/dcos/tasks/configuration/check-configuration.js';
import {
  listInWords,
  readConfig,
  sameAddresses,
} from '../../platforms/dcos/tasks/configuration/config-yaml.js';
import { listedMasters } from '../../platforms/dcos/tasks/configuration/master-list.js';
import { ProblemError, valueOf } from '../problem.js';
import { type ChangeRequest, namesChange, requestedChange } from './change-request.js';
import { type Input, inputName, readInput } from './plan-file.js';

/** The master list of a configuration file, as it is written. Throws bad input when the file has none. */
async function configuredMasters(
  input: Input,
): Promise<{ readonly key: string; readonly addresses: readonly string[] }> {
  const text = await readInput(input, 'Name the genconf/config.yaml of the bootstrap node.');
  return valueOf(listedMasters(valueOf(readConfig(text, inputName(input)))));
}

/**
 * The present members in the order of a configuration file. Undefined if the file has the members after the change
 * instead, or if the change is not valid. Throws when it has other members.
 */
export async function matchingMasterList(
  input: Input,
  current: Ensemble,
  request: ChangeRequest,
): Promise<readonly Address[] | undefined> {
  const list = await configuredMasters(input);
  const goal = namesChange(request) ? resolveChange(current, 'sorted', requestedChange(request)) : null;
  // The planner reports what is wrong with the change.
  if (goal?.ok === false) return undefined;
  const findings = [...checkConfiguration(list, current, goal?.value.target)];
  if (findings.some((finding) => finding.severity === 'error'))
    throw new ProblemError({ kind: 'other-master-list', file: inputName(input), findings });
  return sameAddresses(list.addresses, addressesIn(current)) ? list.addresses : undefined;
}

/**
 * The value of `--current`, if only a configuration file names the members. Throws if that file seems to have the
 * change already. It is not undone silently, because `--replace NEW=OLD` with an unedited file looks the same.
 */
export async function currentInConfiguration(input: Input, request: ChangeRequest): Promise<string> {
  const { addresses } = await configuredMasters(input);
  const change = namesChange(request) ? requestedChange(request) : null;
  if (change?.kind !== 'edits') return addresses.join();
  const joining = [...change.replace.map((pair) => pair.new), ...change.add];
  const leaving = [...change.replace.map((pair) => pair.old), ...change.remove];
  const before = [...addresses.filter((address) => !joining.includes(address)), ...leaving];
  const isEdited =
    joining.length + leaving.length > 0 &&
    joining.every((address) => addresses.includes(address)) &&
    !leaving.some((address) => addresses.includes(address)) &&
    dcosTraits.sizes.includes(before.length);
  if (!isEdited) return addresses.join();
  const finding = faultFinding({
    rule: 'unexpected-list',
    place: inputName(input),
    message: `The file lists ${listInWords(addresses)}, which would be the masters after this change.`,
    remedy: `If you have edited it already, name the present masters too: --current ${before.join()}`,
  });
  throw new ProblemError({ kind: 'invalid-change', findings: [finding] });
}
