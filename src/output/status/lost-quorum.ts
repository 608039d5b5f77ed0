// What `status` says when no member serves.

import { quorumOf } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';

type Members = { readonly members: readonly MemberStatus[] };

/**
 * Whether no member serves, as far as this machine can see. False if no host answers, or if only the client port of a
 * running server is closed: the fault can then be on the side of this machine.
 */
export function seesNoQuorum({ members, writes }: Pick<ClusterStatus, 'members' | 'writes'>): boolean {
  return (
    (writes === 'no' || votingMembersOf({ members }).some(({ running }) => running !== null)) &&
    members.every(({ mode }) => mode === null) &&
    members.every(({ running, noAnswer }) => running !== true || noAnswer === null)
  );
}

/** The members that do not answer are enough for a quorum. So it is not proved that there is none. */
export function unseenQuorumWords(status: Members): string {
  const silent = votingMembersOf(status).flatMap(({ address, running }) => (running === null ? address : []));
  const subject = `${formatList(silent)} ${silent.length === 1 ? 'does' : 'do'}`;
  return `No quorum can be seen: no member that answers has a leader, and ${subject} not answer. Clients cannot write, unless a network fault only hides a quorum from this machine.`;
}

/** Whether so many members have lost their data that the others are no quorum. */
export function lacksDataForQuorum(status: Pick<ClusterStatus, 'members' | 'change'>): boolean {
  // A host that a run still adds has lost nothing.
  const joining = status.change?.joining ?? [];
  const voters = votingMembersOf(status).filter(({ address }) => !joining.includes(address));
  return voters.filter(({ empty }) => empty !== true).length < quorumOf(voters.length);
}

export function votingMembersOf({ members }: Members): readonly MemberStatus[] {
  return members.filter(({ id, observer }) => id !== null && observer !== true);
}
