// Whether each member can shake hands with the running others after its next start, and which restarts repair that. Pure.
//
// Open connections outlive a certificate. So all members can serve while no new connection between them can succeed.
// Example: the certificates of zk1, zk2 and zk3 have expired, and all have new key stores. After a restart of zk1 alone, it
// does not trust what zk2 and zk3 still present.

import { memberFinding, type MemberFinding } from '../../../engine/contract/member-checks.js';
import { offer } from '../../../engine/contract/next-command.js';
import { type Address, quorumOf } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import { type CheckedMember, foundOn, restartRemedy } from '../../member/read-server.js';
import type { Handshake } from './read-certificates.js';

/** A running voter. */
export interface RestartingMember {
  readonly member: CheckedMember;
  /** Whether its next start presents another certificate than it does now. */
  readonly isRenewed: boolean;
  /** Whether its own files have a defect, which no restart repairs. */
  readonly hasBadFiles: boolean;
  /** With its files, to the election port of each other voter. One that gave no result is left out. */
  readonly handshakes: ReadonlyMap<Address, Handshake>;
}

/**
 * A member that serves has joined with the certificate that it presents. If a server refuses the same one from us, it more
 * likely refuses something about our connection, and that must not stop a run.
 */
function isFailed({ member, isRenewed }: RestartingMember, { isTrusted, isAccepted }: Handshake): boolean {
  return isTrusted === 'no' || (isAccepted === 'no' && (isRenewed || member.service.mode === null));
}

/** The members with which `from` could not connect after its start. */
export function failedPeers(from: RestartingMember): readonly Address[] {
  return [...from.handshakes].flatMap(([to, handshake]) => (isFailed(from, handshake) ? [to] : []));
}

/** `size`: the number of voters, also of those that are stopped or were not examined. */
export function handshakeFindings(
  voters: readonly RestartingMember[],
  size: number,
): readonly MemberFinding[] {
  const sound = voters.filter(({ hasBadFiles }) => !hasBadFiles);
  const failingAt = ({ member }: RestartingMember): readonly RestartingMember[] =>
    sound.filter((from) => failedPeers(from).includes(member.address));
  // The files of all these members fit each other, so the fault is in what a process has loaded.
  const outdated = sound.filter((to) => failingAt(to).length > 0);
  const inTurn = outdated.every((one) => canRejoin(one, voters, size));
  const ofOutdated = outdated.map((to) => {
    const { member } = to;
    const seen = outdatedWords(member.address, failingAt(to));
    const hasExpired = failingAt(to).some(
      ({ handshakes }) => (handshakes.get(member.address)?.presented.secondsLeft ?? 0) < 0,
    );
    const inRounds = hasExpired ? '' : '. `succession help renew-certificates` has a way without an outage';
    return inTurn
      ? memberFinding('no-handshake', member.address, seen, restartRemedy(member.address, 'load its stores'))
      : noRejoin(
          member,
          `${seen}. A member that restarts alone could not join again${inRounds}`,
          outdated,
          voters,
        );
  });
  // The log of such a member shows a failed handshake, but not that the fault is on the other side.
  const ofWaiting = sound.flatMap((one) => {
    const peers = failedPeers(one).filter((to) => isAmong(outdated, to));
    if (inTurn || one.member.service.mode !== null || outdated.includes(one) || peers.length === 0) return [];
    const seen = `its own stores are right, but it can't join before a restart of ${formatList(peers)}`;
    return [noRejoin(one.member, seen, outdated, voters)];
  });
  return [...ofOutdated, ...ofWaiting, ...sound.flatMap((one) => ofUnexaminedPeers(one, voters))];
}

/** A run needs a quorum for its lock. */
function noRejoin(
  member: CheckedMember,
  seen: string,
  outdated: readonly RestartingMember[],
  voters: readonly RestartingMember[],
): MemberFinding {
  if (voters.some((one) => one.member.service.mode !== null))
    return foundOn(member, 'no-rejoin', seen, { kind: 'restart-together', members: addressesOf(voters) });
  const remedy = `restart the server of ${formatList(addressesOf(outdated))} by hand. That loads the new stores, and keeps the data`;
  return memberFinding('no-rejoin', member.address, seen, remedy);
}

function addressesOf(members: readonly RestartingMember[]): readonly Address[] {
  return members.map(({ member }) => member.address);
}

/**
 * A member that starts must hear the leader and a quorum. The leader restarts after the other outdated members, and a member
 * that does not serve loses nothing.
 */
function canRejoin(one: RestartingMember, voters: readonly RestartingMember[], size: number): boolean {
  const modeOf = ({ member }: RestartingMember): string | null => member.service.mode;
  const lost = voters.filter(({ member }) => failedPeers(one).includes(member.address));
  const heard = voters.filter((other) => other !== one && modeOf(other) !== null && !lost.includes(other));
  // A voter that was not examined counts if it has taken the handshake.
  const further = [...one.handshakes.keys()].filter(
    (to) => !isAmong(voters, to) && !failedPeers(one).includes(to),
  );
  if (modeOf(one) === 'leader') return heard.length + lost.length + further.length >= quorumOf(size);
  return lost.every((other) => modeOf(other) !== 'leader') && heard.length + further.length >= quorumOf(size);
}

function isAmong(voters: readonly RestartingMember[], address: Address): boolean {
  return voters.some(({ member }) => member.address === address);
}

function outdatedWords(address: Address, failing: readonly RestartingMember[]): string {
  const distrusting = failing.filter(({ handshakes }) => handshakes.get(address)?.isTrusted === 'no');
  const first = distrusting[0]?.handshakes.get(address);
  if (first === undefined)
    return `it has not loaded its trust store, and refuses the certificate in the key store of ${formatList(addressesOf(failing))}`;
  return first.presented.secondsLeft < 0
    ? `it still presents a certificate that expired at ${first.presented.endsAt}, so only old connections to it work`
    : `it still presents a certificate that the trust store of ${formatList(addressesOf(distrusting))} refuses (${first.distrust})`;
}

/** Before a step, a run examines only the member that stops. A certificate can have ended since the run began. */
function ofUnexaminedPeers(
  one: RestartingMember,
  voters: readonly RestartingMember[],
): readonly MemberFinding[] {
  const failed = failedPeers(one).filter((to) => !isAmong(voters, to));
  if (failed.length === 0 || 2 * failed.length < one.handshakes.size) return [];
  const seen = `with the stores in its files, a TLS handshake with ${formatList(failed)} fails`;
  const commands = [offer({ kind: 'status' }, 'see which member must change')];
  return [memberFinding('key-store', one.member.address, seen, { repair: 'other', commands })];
}
