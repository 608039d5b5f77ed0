// Finds the server that a short name stands for: `zk2` for `zk2.example.net`.

import { isIpAddress } from '../address.js';
import type { Address } from '../ensemble.js';
import { type Checked, refuse } from '../fault.js';
import { formatList } from '../wording.js';

/** The known hosts whose names begin with this name and a dot. */
export function longerNames(name: Address, known: readonly Address[]): readonly Address[] {
  return isIpAddress(name) ? [] : [...new Set(known)].filter((address) => address.startsWith(`${name}.`));
}

/** The only known host that the name fits. A name that is known itself, or fits none, stays as it is. */
export function fullName(name: Address, known: readonly Address[], place: string): Checked<Address> {
  const fitting = known.includes(name) ? [] : longerNames(name, known);
  if (fitting.length < 2) return { ok: true, value: fitting[0] ?? name };
  return refuse({
    rule: 'ambiguous-name',
    place,
    message: `The short name ${name} fits ${formatList(fitting)}.`,
    remedy: 'Write the full name of the host that you mean.',
  });
}
