// Whether the other members can ask a voter for its vote. That it serves shows only that its old connections live. Pure.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { type CheckedMember, listensAt, restartRemedy } from '../../member/read-server.js';
import { formatList } from '../../../model/wording.js';
import { quorumOf } from '../../../model/ensemble.js';

/** Whether the member serves as a voter, and elects by TCP. The older algorithms of 3.4 and 3.5 use UDP. */
export function votesByTcp({ service: { mode }, settings }: CheckedMember): boolean {
  return (mode === 'leader' || mode === 'follower') && (settings.get('electionAlg') ?? '3').trim() === '3';
}

export function isElectionPortClosed(member: CheckedMember): boolean {
  // A server that serves has a client port. Without any socket, the host has not shown them.
  const hasSockets = member.host.listens.length > 0;
  return votesByTcp(member) && hasSockets && listensAt(member, member.ports.electionPort).length === 0;
}

/**
 * A member that restarts joins when it has heard the leader and a quorum. It can't ask one whose port is closed.
 *
 * @param size the number of members, also of those that could not be read.
 */
export function electionPortFindings(
  members: readonly CheckedMember[],
  size: number,
): readonly MemberFinding[] {
  const closed = members.filter(isElectionPortClosed);
  const listening = members.filter(votesByTcp).length - closed.length;
  const canRejoin = listening >= quorumOf(size) && closed.every(({ service }) => service.mode !== 'leader');
  const byHand = `restart the servers of ${formatList(closed.map(({ address }) => address))} by hand, one right after the other. Writes pause until they have elected a leader`;
  return closed.map(({ address, ports }) => {
    const seen = `it serves, but does not listen on its election port ${ports.electionPort}`;
    return closed.length === 1 || canRejoin
      ? memberFinding('election-port-closed', address, seen, restartRemedy(address, 'open the port again'))
      : memberFinding(
          'no-rejoin',
          address,
          `${seen}. After a restart of it alone, too few could tell it who leads`,
          byHand,
        );
  });
}
