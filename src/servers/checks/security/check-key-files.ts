// Checks key stores and login files with storage/java/CheckFiles.java. Their content stays on the host.

import {
  memberFinding,
  type MemberFinding,
  unchecked,
  withEditedCommands,
} from '../../../engine/contract/member-checks.js';
import { offer, spell } from '../../../engine/contract/next-command.js';
import {
  notApplicable,
  notAvailable,
  type CheckVerdict,
  verdictFrom,
} from '../../../engine/contract/verdict.js';
import type { Address } from '../../../model/ensemble.js';
import { countWords } from '../../../model/wording.js';
import type { HostClient } from '../../host/run-script.js';
import { askJava, type FileResult, pathIn, storeFields } from '../../storage/java/run-java.js';
import {
  type CheckedMember,
  isSettingOn,
  restartRemedy,
  hasProcess,
  foundOn,
} from '../../member/read-server.js';
import type { PeerLine } from '../../member/zoo-cfg/named-list.js';
import {
  awaitsRestart,
  type Certificate,
  certificateIn,
  type CertificateReading,
  handshakeIn,
  handshakeRequest,
  keyStorePath,
  ownHandshake,
  storePrefixes,
  type TlsMember,
  tlsUses,
} from './read-certificates.js';
import { findingsBetween, type KeyFiles, tlsPeersOf } from './tls-between-members.js';

/** The fields of a request to the program. */
type Request = readonly string[];

/** The program ends its handshakes after 8 s. */
const limitMs = 20_000;

/** The check of all running `members`. It notes in `certificates` what it has read of each. Read-only. */
export function keyFileCheck(
  hosts: HostClient,
  members: readonly CheckedMember[],
  certificates: Map<Address, readonly CertificateReading[]>,
): (member: CheckedMember) => Promise<CheckVerdict> {
  const checked = checkAll(hosts, members);
  return async ({ address }) => {
    const found = (await checked).get(address);
    certificates.set(address, found?.certificates ?? []);
    return found?.verdict ?? notApplicable;
  };
}

async function checkAll(
  hosts: HostClient,
  members: readonly CheckedMember[],
): Promise<ReadonlyMap<Address, KeyFiles>> {
  const all = await Promise.all(
    members.map(async (member) => ({
      member,
      ...(await checkKeyFiles(hosts, member, tlsPeersOf(member, members))),
    })),
  );
  const between = await findingsBetween(hosts, all);
  const ending = all.filter(({ verdict }) =>
    verdict.findings.some(({ code }) => code === 'certificate-ends'),
  );
  return new Map(
    all.map((one) => {
      const { address } = one.member;
      const ofPeers = between.filter(({ host }) => host === address);
      // Its restart alone can be the wrong remedy then.
      const own = one.verdict.findings
        .filter(
          ({ code }) => code !== 'certificate-ends' || between.every(({ effect }) => effect === 'unchecked'),
        )
        .map((finding) =>
          finding.code === 'certificate-ends' && ending.length > 1 ? forAll(finding) : finding,
        );
      const isUnchanged = ofPeers.length === 0 && one.verdict.findings.length === 0;
      return [address, isUnchanged ? one : { ...one, verdict: verdictFrom([...ofPeers, ...own]) }];
    }),
  );
}

function forAll(finding: MemberFinding): MemberFinding {
  return withEditedCommands(finding, (offered) => ({ ...offered, command: spell({ kind: 'restart' }) }));
}

const nothing: Omit<KeyFiles, 'verdict'> = { certificates: [], handshakes: new Map() };

/** Checks the files of a running server, and what it presents. It starts Java once, and only if there is something to check. */
export async function checkKeyFiles(
  hosts: HostClient,
  member: TlsMember,
  peers: readonly PeerLine[] = [],
): Promise<KeyFiles> {
  const { address, host } = member;
  if (!hasProcess(member)) return { verdict: notApplicable, ...nothing };
  const files = filesOf(member);
  const uses = tlsUses(member)
    .filter((use) => keyStorePath(member, use) !== '')
    .map((use) => ({ use, path: keyStorePath(member, use), own: ownHandshake(member, use) }));
  if (files.length === 0) return { verdict: verdictFrom([]), ...nothing };
  const without = (verdict: CheckVerdict, reason: string): KeyFiles => {
    const unread = { kind: 'unread', reason } as const;
    return {
      ...nothing,
      verdict,
      certificates: uses.map(({ use, path }) => ({ use, path, inFile: unread, served: unread })),
    };
  };
  if (host.access === undefined) return without(notAvailable, `Succession can't act as ${host.account}`);
  const toPeers = peers.map(({ host: name, electionPort: port }) =>
    handshakeRequest(member, 'quorum', { host: name, port, whose: 'peer' }),
  );
  const requests = [
    ...toPeers,
    ...files.map(({ request }) => request),
    ...uses.flatMap(({ own }) => ('kind' in own ? [] : [own])),
  ];
  const answer = await askJava(hosts, member, requests, limitMs);
  if (answer.kind === 'unknown') {
    const seen = `the server's Java could not check its files: ${answer.reason}`;
    const remedy = `let ${host.account} run Java and create a temporary folder`;
    return without(verdictFrom([unchecked('key-store', address, seen, remedy)]), seen);
  }
  const resultOf = (request: Request | undefined): FileResult =>
    answer.results[requests.findIndex((one) => one === request)] ?? { kind: 'unknown', text: 'no answer' };
  const certificates = uses.map(({ use, path, own }): CertificateReading => {
    const handshake = 'kind' in own ? own : handshakeIn(resultOf(own));
    const served = handshake.kind === 'known' ? handshake.presented : handshake;
    const store = files.find(({ key }) => key === `${storePrefixes[use]}keyStore.location`);
    return { use, path, served, inFile: certificateIn(resultOf(store?.request), served) };
  });
  const findings = files.flatMap(({ key, path, request }) => {
    const result = resultOf(request);
    if (result.kind !== 'good') return [unusable(member, key, path, result)];
    // A trust store can have old authorities that nothing uses.
    if (!key.endsWith('keyStore.location')) return [];
    const reading = certificates.find(({ use }) => key === `${storePrefixes[use]}keyStore.location`);
    return reading === undefined
      ? fileFindings(member, path, certificateIn(result, { kind: 'unread', reason: 'no port presents it' }))
      : certificateFindings(member, reading);
  });
  const handshakes = new Map(peers.map((to, index) => [to.address, handshakeIn(resultOf(toPeers[index]))]));
  return { verdict: verdictFrom(findings), certificates, handshakes };
}

/** The prefixes of the stores that a server with these settings loads. */
export function storesInUse(settings: ReadonlyMap<string, string>): readonly string[] {
  const isAnyOn = (...keys: readonly string[]): boolean => keys.some((key) => isSettingOn({ settings }, key));
  const forClients = settings.has('secureClientPort') || isAnyOn('client.portUnification');
  const forServers = isAnyOn('sslQuorum', 'portUnification', 'admin.forceHttps', 'admin.portUnification');
  return [...(forClients ? ['ssl.'] : []), ...(forServers ? ['ssl.quorum.'] : [])];
}

/** `key`: the setting that names the file. */
function filesOf(
  member: CheckedMember,
): readonly { readonly key: string; readonly path: string; readonly request: Request }[] {
  const stores = storesInUse(member.settings).flatMap((one) => [`${one}keyStore`, `${one}trustStore`]);
  return [
    ...stores.map((store) => ({ key: `${store}.location`, opened: storeFields(member, store) })),
    { key: 'java.security.auth.login.config', opened: null },
  ].flatMap(({ key, opened }) => {
    const path = pathIn(member, key);
    return path === ''
      ? []
      : [{ key, path, request: opened === null ? ['read', path] : ['store', ...opened] }];
  });
}

/** The operator needs some weeks to get and install a new certificate. */
const warningSeconds = 30 * 86_400;

function endWords({ secondsLeft }: Certificate): string {
  return secondsLeft < 0 ? 'has expired' : `ends in ${countWords(Math.floor(secondsLeft / 86_400), 'day')}`;
}

function fileFindings(
  { address }: CheckedMember,
  path: string,
  inFile: CertificateReading['inFile'],
): readonly MemberFinding[] {
  if (inFile.kind === 'unread' || inFile.secondsLeft >= warningSeconds) return [];
  const seen = `the certificate in ${path} ${endWords(inFile)}`;
  const remedy = restartRemedy(address, `renew the certificate in ${path}, then restart the server`);
  if (inFile.secondsLeft >= 0) return [memberFinding('certificate-ends', address, seen, remedy)];
  // Which restart works depends on the certificates of the other members.
  const purpose = `restart no server yet. Renew the certificate in ${path}, then see which restart loads it`;
  const commands = [offer({ kind: 'status' }, purpose)];
  return [memberFinding('key-store', address, seen, { repair: 'other', commands })];
}

/** An old certificate that is still served is no defect of the next start: that start is its remedy. */
function certificateFindings(member: CheckedMember, reading: CertificateReading): readonly MemberFinding[] {
  const { use, path, inFile, served } = reading;
  const ofFile = fileFindings(member, path, inFile);
  const whom = use === 'quorum' ? 'the other members' : 'clients';
  if (ofFile.length > 0 || served.kind !== 'known' || served.secondsLeft >= warningSeconds) return ofFile;
  const seen = `the certificate that it presents to ${whom} ${endWords(served)}`;
  const isRenewed = awaitsRestart(reading);
  const purpose = isRenewed ? 'load the new certificate' : `renew the certificate in ${path}, then restart`;
  return [
    memberFinding(
      'certificate-ends',
      member.address,
      isRenewed ? `${seen}. It has not loaded the new one in ${path}` : seen,
      restartRemedy(member.address, purpose),
    ),
  ];
}

function unusable(member: CheckedMember, key: string, path: string, { text }: FileResult): MemberFinding {
  const seen = `its account ${member.host.account} can't load ${path} (${key}): ${text}`;
  return foundOn(member, 'key-store', seen, { kind: 'restore-store', path });
}
