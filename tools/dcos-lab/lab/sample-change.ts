// A change that works in a new lab.

import { byCodeUnit } from '../../../src/model/ensemble.js';
import type { HostsFile } from './lab-file.js';

export const whyIgnoreAudit =
  'The sample apps of the lab contain the addresses of masters. Without --ignore audit, apply lists them and stops.';

/** The arguments of `succession` that replace a master, the last one if possible. Null: no spare keeps all server ids. */
export function sampleReplacement({
  masters,
  spares,
}: Pick<HostsFile, 'masters' | 'spares'>): readonly string[] | null {
  // A single master can't be replaced without an outage.
  if (masters.length < 3) return null;
  const sorted = masters.toSorted(byCodeUnit);
  for (const [index, master] of [...sorted.entries()].reverse()) {
    const spare = spares.find((one) => sorted.with(index, one).sort(byCodeUnit)[index] === one);
    if (spare !== undefined) return ['apply', '--replace', `${master}=${spare}`, '--ignore', 'audit'];
  }
  return null;
}
