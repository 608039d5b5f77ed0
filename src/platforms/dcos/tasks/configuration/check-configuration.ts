// Compares the master list of a config.yaml with the running cluster.

import { nearMiss, parseAddress } from '../../../../model/address.js';
import { duplicateAddresses, itemPlace } from '../../../../model/address-sets/address-list.js';
import { type Address, addressesIn, type Ensemble } from '../../../../model/ensemble.js';
import type { Finding } from '../../../../planner/plan.js';
import { faultFinding, fileOrderFinding } from '../../../../planner/findings/request-findings.js';
import { sameAddresses } from './config-yaml.js';
import { masterListKey, otherMastersFault } from './master-list.js';

/** A master list as written in a configuration file. */
interface ConfiguredList {
  /** The key as written, possibly misspelt. */
  readonly key: string;
  readonly addresses: readonly string[];
}

/**
 * Compares the key, each address, missing members and the order with the running ensemble. Empty when file
 * and cluster agree, or when the file has the `target` of the change already.
 */
export function* checkConfiguration(
  { key, addresses }: ConfiguredList,
  live: Ensemble,
  target: Ensemble = live,
): Iterable<Finding> {
  const [present, future] = [addressesIn(live), addressesIn(target)];
  const distinct = [...new Set(addresses)];
  const matching = [present, future].find((list) => sameAddresses(list, distinct));
  const members = matching ?? addressesIn(live, target);
  const absent = members.filter((address) => !addresses.includes(address));
  if (key !== masterListKey)
    yield {
      rule: 'misspelt-key',
      severity: 'error',
      subject: key,
      message: `The generator ignores the key '${key}'. It reads '${masterListKey}'.`,
      remedy: `Write '${masterListKey}:'.`,
    };
  const parsed = addresses.map((text, index) => parseAddress(text, 'ipv4', itemPlace(key, index)));
  const malformed = parsed.flatMap((address) => (address.ok ? [] : address.faults));
  yield* [...malformed, ...duplicateAddresses(addresses, key)].map(faultFinding);
  for (const [index, address] of addresses.entries())
    // Text that is not an address has its own finding.
    if (!members.includes(address) && parsed[index]?.ok === true)
      yield unknownHost(address, itemPlace(key, index), absent);
  for (const address of absent.filter((one) => present.includes(one) && future.includes(one)))
    yield {
      rule: 'member-not-listed',
      severity: 'error',
      subject: address,
      message: `${address} is a member of the ensemble, but '${key}' does not list it.`,
      remedy: 'Add the member before you run the generator. Otherwise the generator removes it.',
    };
  if (matching === undefined && malformed.length === 0)
    yield faultFinding(otherMastersFault(key, distinct, present, future));
  const sorted = matching ?? present;
  const known = distinct.filter((address) => sorted.includes(address));
  const byId = sorted.filter((address) => known.includes(address));
  if (known.some((address, index) => address !== byId[index])) yield fileOrderFinding(key, sorted);
}

function unknownHost(address: Address, subject: string, absent: readonly Address[]): Finding {
  const near = nearMiss(address, absent);
  return {
    rule: 'unknown-member',
    severity: 'error',
    subject,
    message: `${address} is not a member of the ensemble${near === undefined ? '.' : `; did you mean ${near}?`}`,
    remedy: near === undefined ? 'Correct the file before you run the generator.' : `Write ${near}.`,
  };
}
