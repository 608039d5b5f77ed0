// Why a cluster with Mesos can't be changed from or to a single master.
//
// ZooKeeper allows both changes. Mesos' replicated log does not: see "Changing the master quorum" in
// docs/operational-guide.md of Mesos, and the counterexamples of `proof/mesos-log`.

import type { Ensemble } from '../../model/ensemble.js';
import type { Finding } from '../plan.js';

/** The reason for a refusal, and the way. Null if neither ensemble is a single master. */
export function singleMasterReason(
  current: Ensemble,
  target: Ensemble,
): Pick<Finding, 'message' | 'remedy'> | null {
  if (current.length === 1 && target.length === 1)
    return {
      message:
        'A single master has the only copy of the data, and the replicated log of Mesos lets no second master join to copy it.',
      remedy:
        'Keep the address and the disk of this master. Or install a new cluster with three masters, and move your services to it.',
    };
  if (current.length === 1)
    return {
      message:
        'Mesos can’t grow from one master. With three, a new master copies the replicated log only from a quorum of 2 masters that have it, and only one has it.',
      remedy: `Install a new cluster with ${target.length} masters, and move your services to it. Mesos’ own guide only offers to delete the log, which loses the records of agents, quotas and maintenance. Succession does not do that.`,
    };
  if (target.length === 1)
    return {
      message:
        'Mesos can’t safely shrink to one master. With a quorum of 1, that master trusts its own copy of the replicated log, which can lack writes that the other masters acknowledged.',
      remedy:
        'Keep at least three masters. Or install a new cluster with one master, and move your services to it.',
    };
  return null;
}
