// Whether the other members can ask a voter for its vote. That it serves shows only that its old connections live. Pure.

import { memberFinding, type MemberFinding } from '../../engine/contract/member-checks.js';
import { type CheckedMember, listensAt, restartRemedy } from './read-server.js';

/** Whether the member serves as a voter, and elects by TCP. The older algorithms of 3.4 and 3.5 use UDP. */
export function votesByTcp({ service: { mode }, settings }: CheckedMember): boolean {
  return (mode === 'leader' || mode === 'follower') && (settings.get('electionAlg') ?? '3').trim() === '3';
}

export function electionPortFindings(member: CheckedMember): readonly MemberFinding[] {
  const { address, host, ports } = member;
  // A server that serves has a client port. Without any socket, the host has not shown them.
  const isClosed = host.listens.length > 0 && listensAt(member, ports.electionPort).length === 0;
  if (!votesByTcp(member) || !isClosed) return [];
  const seen = `it serves, but does not listen on its election port ${ports.electionPort}`;
  return [
    memberFinding('election-port-closed', address, seen, restartRemedy(address, 'open the port again')),
  ];
}
