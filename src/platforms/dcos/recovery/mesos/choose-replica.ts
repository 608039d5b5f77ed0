// Decides what a recovery does with one log of Mesos. Each log has its own best replica: the master with the newest data of
// ZooKeeper can have had no running Mesos for days. Pure.

import { type Address, quorumOf } from '../../../../model/ensemble.js';
import type { ReplicaState } from './replica-state.js';
import type { MesosLogFate, MesosLogName } from '../../../../planner/recovery/mesos-logs.js';

/** `backup`: the name of the backup on `host` that has the replica. Absent: it is the master's own. */
export interface FoundReplica {
  readonly host: Address;
  readonly backup?: string;
  readonly state: ReplicaState;
}

/**
 * `replicas`: one for each master, and that in the backup which is the source. A log never goes back to a lower position.
 * So a backup counts only if the masters have lost their log, or have begun a new one.
 */
export function chooseReplica(log: MesosLogName, replicas: readonly FoundReplica[]): MesosLogFate {
  const own = replicas.filter(({ backup }) => backup === undefined);
  const voters = own.filter(({ state }) => state.kind === 'whole' || state.kind === 'incomplete');
  const [best] = [...own, ...replicas.filter((replica) => !own.includes(replica))]
    .flatMap(({ state, host, backup }) => (state.kind === 'whole' ? [{ ...state, host, backup }] : []))
    .sort((a, b) => b.position - a.position || b.proposal - a.proposal);
  if (best === undefined) return { kind: 'begins-empty', log, unusable: unusableAmong(replicas) };
  const { host, backup, position } = best;
  // A quorum of voters is not enough. If they were reverted to older disks, the newer replica would win only some elections.
  const current = own.filter(({ state }) => state.kind === 'whole' && state.position === position);
  if (current.length < quorumOf(own.length))
    return {
      kind: 'copied',
      log,
      unusable: unusableAmong(own),
      host,
      ...(backup !== undefined && { backup }),
      position,
    };
  const unusable = unusableAmong(own.filter((replica) => !voters.includes(replica)));
  return { kind: 'stays', log, unusable, position, voters: voters.map((voter) => voter.host) };
}

function unusableAmong(replicas: readonly FoundReplica[]): MesosLogFate['unusable'] {
  return replicas.flatMap(({ host, backup, state }) =>
    'reason' in state
      ? [{ host, reason: `${backup === undefined ? '' : `in the backup ${backup}, `}${state.reason}` }]
      : [],
  );
}

/** Whether `now` keeps at least what the operator has confirmed. */
export function keepsAgreed(agreed: MesosLogFate, now: MesosLogFate): boolean {
  return agreed.kind === 'begins-empty' || (now.kind !== 'begins-empty' && now.position >= agreed.position);
}
