// Whether the other members can ask a voter for its vote. That it serves shows only that its old connections live. Pure.

import { memberFinding, type MemberFinding } from '../../engine/contract/member-checks.js';
import { type CheckedMember, listensAt, restartRemedy } from './read-server.js';

export function electionPortFindings(member: CheckedMember): readonly MemberFinding[] {
  const { address, service, host, ports, settings } = member;
  const isVoter = service.mode === 'leader' || service.mode === 'follower';
  // The older algorithms of 3.4 and 3.5 elect by UDP.
  const usesTcp = (settings.get('electionAlg') ?? '3').trim() === '3';
  // A server that serves has a client port. Without any socket, the host has not shown them.
  const isClosed = host.listens.length > 0 && listensAt(member, ports.electionPort).length === 0;
  if (!isVoter || !usesTcp || !isClosed) return [];
  const seen = `it serves, but does not listen on its election port ${ports.electionPort}`;
  return [
    memberFinding('election-port-closed', address, seen, restartRemedy(address, 'open the port again')),
  ];
}
