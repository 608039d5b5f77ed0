// The backup that the operator makes before a run, where the run does not save ZooKeeper's data itself.

import { offer, type OfferedCommand } from '../../engine/contract/next-command.js';
import type { Plan } from '../../planner/plan.js';
import { traitsOf } from '../../planner/platform-traits.js';

/** Undefined if the plan needs none. `clusterFile` is empty if it is not known. */
export function ownBackup({ platform }: Plan, clusterFile = ''): OfferedCommand | undefined {
  // Beside other replicated stores, ZooKeeper's data alone can't undo a run: see docs/internals/decisions.md.
  if (traitsOf(platform).replicated.length === 1) return undefined;
  return offer(
    { kind: 'backup' },
    'The run does not save ZooKeeper’s data. To save them first, without a stop',
    clusterFile,
  );
}
