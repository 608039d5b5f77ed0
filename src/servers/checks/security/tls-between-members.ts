// TLS between the members: whom each one shakes hands with, and what the results mean.

import type { HostProblem } from '../../../engine/contract/host-problem.js';
import { memberFinding, type MemberFinding, unchecked } from '../../../engine/contract/member-checks.js';
import { type Address, idOf } from '../../../model/ensemble.js';
import { formatList } from '../../../model/wording.js';
import type { HostClient } from '../../host/run-script.js';
import type { ConfiguredMember } from '../../member/read-member.js';
import { type CheckedMember, isSettingOn } from '../../member/read-server.js';
import { failedPeers, handshakeFindings, type RestartingMember } from './tls-after-restart.js';
import type { PeerLine } from '../../member/zoo-cfg/named-list.js';
import { peerCertificateFaults } from './quorum-certificates.js';
import {
  acceptsQuorumTls,
  awaitsRestart,
  type CertificateReading,
  type Handshake,
  type UnreadCertificate,
} from './read-certificates.js';
import type { CheckVerdict } from '../../../engine/contract/verdict.js';

/** What the Java of one member has found. */
export interface KeyFiles {
  readonly verdict: CheckVerdict;
  /** Empty if the server is stopped, or uses no TLS. */
  readonly certificates: readonly CertificateReading[];
  /** With the stores in its files, to each other voter. */
  readonly handshakes: ReadonlyMap<Address, Handshake | UnreadCertificate>;
}

interface CheckedKeys extends KeyFiles {
  readonly member: CheckedMember;
}

/** Whether its `zoo.cfg` was read, and it connects to the others with TLS, both now and after its next start. */
function connectsByTls(member: CheckedMember | ConfiguredMember): member is ConfiguredMember {
  return (
    'observed' in member &&
    isSettingOn(member, 'sslQuorum') &&
    isSettingOn(member.observed, 'sslQuorum') &&
    acceptsQuorumTls(member)
  );
}

/** The other voters. One that was not examined accepts TLS if this member has joined with it. */
export function tlsPeersOf(member: CheckedMember, members: readonly CheckedMember[]): readonly PeerLine[] {
  if (!connectsByTls(member)) return [];
  return member.peers.filter(({ address }) => {
    const peer = members.find((other) => other.address === address);
    const isVoter = idOf(member.observed.ensemble ?? [], address) !== undefined;
    const acceptsTls = peer === undefined ? member.service.mode !== null : acceptsQuorumTls(peer);
    return address !== member.address && isVoter && acceptsTls;
  });
}

/** `all`: the running members. Read-only. */
export async function findingsBetween(
  hosts: HostClient,
  all: readonly CheckedKeys[],
): Promise<readonly MemberFinding[]> {
  const shaking = all.flatMap(({ member, certificates, verdict, handshakes }) => {
    if (!connectsByTls(member)) return [];
    const quorum = certificates.filter(({ use }) => use === 'quorum');
    const isRenewed = quorum.some(awaitsRestart);
    const hasBadFiles = verdict.findings.some(({ effect }) => effect === 'no-start');
    const known = [...handshakes].flatMap(([to, one]) => (one.kind === 'known' ? [[to, one] as const] : []));
    return [{ member, isRenewed, hasBadFiles, handshakes: new Map(known) }];
  });
  const ofFiles = await fileFindings(hosts, shaking);
  const voters = shaking
    .filter(({ member }) => idOf(member.observed.ensemble ?? [], member.address) !== undefined)
    .map((one) => ({
      ...one,
      hasBadFiles: one.hasBadFiles || ofFiles.some(({ host }) => host === one.member.address),
    }));
  const size = voters[0]?.member.observed.ensemble?.length ?? 0;
  return [...ofFiles, ...handshakeFindings(voters, size), ...all.flatMap((one) => untried(one, all))];
}

/** Compares the files of the members with each other. While all present what their files have, the handshakes have done that. */
async function fileFindings(
  hosts: HostClient,
  shaking: readonly (RestartingMember & { readonly member: ConfiguredMember })[],
): Promise<readonly MemberFinding[]> {
  const sound = shaking.filter(({ hasBadFiles }) => !hasBadFiles);
  if (sound.length < 2 || sound.every((one) => !one.isRenewed && failedPeers(one).length === 0)) return [];
  const faults = await peerCertificateFaults(
    hosts,
    sound.map(({ member }) => member),
  );
  // Our comparison of names only imitates that of a server, so it counts only if a server has refused the certificate too.
  const isRefused = ({ host }: HostProblem): boolean =>
    sound.some(
      ({ member, handshakes }) =>
        member.address === host && [...handshakes.values()].some(({ isAccepted }) => isAccepted === 'no'),
    );
  return faults
    .filter((fault) => fault.isAboutNames !== true || isRefused(fault))
    .map(({ host, seen, remedy }) => memberFinding('key-store', host, seen, remedy));
}

/** A peer that is stopped, or that a firewall hides, has a finding of its own. */
function untried({ member, handshakes }: CheckedKeys, all: readonly CheckedKeys[]): readonly MemberFinding[] {
  const unread = [...handshakes].flatMap(([to, one]) =>
    one.kind === 'unread' &&
    all.some((peer) => peer.member.address === to && peer.member.service.mode !== null)
      ? [{ to, reason: one.reason }]
      : [],
  );
  if (unread[0] === undefined) return [];
  const seen = `its TLS handshake with ${formatList(unread.map(({ to }) => to))} gave no result: ${unread[0].reason}`;
  return [unchecked('no-handshake', member.address, seen, 'try it with `openssl s_client` from its host')];
}
