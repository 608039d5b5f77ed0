// What a platform must know about the run before it empties a disk or starts a server.

import { type Address, addressesIn } from '../../model/ensemble.js';
import type { RunDisks } from '../contract/kept-disk.js';
import type { Run } from './run.js';

export function runDisks(
  { log, withOtherData = [] }: Pick<Run, 'log' | 'withOtherData'>,
  served: readonly Address[] = [],
): RunDisks {
  const { plan, options, reseeds, stages } = log.state();
  const stage = plan.stages.find(({ number }) => number === stages.at(-1)?.number);
  const members = addressesIn(stage?.from ?? plan.from, stage?.ensemble ?? []);
  return {
    members: [...new Set(members)],
    givenUp: options?.givenUpDisks ?? [],
    differing: [...withOtherData, ...reseeds.map(({ host }) => host)],
    served,
    record: (kept) => log.append({ kind: 'disk-kept', schema: 'succession.journal/9', kept }),
  };
}
