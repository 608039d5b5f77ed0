// What a platform must know about the run before it empties a disk or starts a server.

import { type Address, addressesIn } from '../../model/ensemble.js';
import type { DiskRules, RunDisks } from '../contract/kept-disk.js';
import { isRollback, type RunState } from '../journal/run-state.js';
import type { Run } from './run.js';

export function runDisks(
  { log, withOtherData = [] }: Pick<Run, 'log' | 'withOtherData'>,
  served: readonly Address[] = [],
): RunDisks {
  return {
    ...diskRulesOf(log.state(), withOtherData),
    served,
    record: (kept) => log.append({ kind: 'disk-kept', schema: 'succession.journal/9', kept }),
  };
}

export function diskRulesOf(state: RunState, withOtherData: readonly Address[] = []): DiskRules {
  const { plan, options, reseeds, stages } = state;
  // A rollback only distrusts the answers of the member whose step has failed. No check has found other data there.
  const found = isRollback(state) ? [] : withOtherData;
  const stage = plan.stages.find(({ number }) => number === stages.at(-1)?.number);
  const members = addressesIn(stage?.from ?? plan.from, stage?.ensemble ?? []);
  return {
    members: [...new Set(members)],
    givenUp: options?.givenUpDisks ?? [],
    differing: [...found, ...reseeds.map(({ host }) => host)],
  };
}
