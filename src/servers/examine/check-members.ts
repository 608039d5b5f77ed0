// Runs the checks of the members. A platform reads its hosts, and adds the checks that only it can make.

import { serverReach } from '../../clients/zookeeper/access.js';
import { statNode } from '../../clients/zookeeper/client.js';
import { withConnection } from '../../clients/zookeeper/connection.js';
import { sendFourLetterWord } from '../../clients/zookeeper/four-letter.js';
import { parseServerAnswer, type ServerAnswer } from '../../clients/zookeeper/four-letter-answers.js';
import { type ExamRequest, nothingFound } from '../../engine/contract/examination.js';
import {
  isDefect,
  type MemberChecks,
  type MemberFinding,
  unchecked,
  weakensMember,
  withClusterFile,
  worstFirst,
  hasOtherHistory,
  withRemedy,
} from '../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../engine/contract/observation.js';
import { leadersOf, type Services } from '../../engine/observe/cluster-snapshot.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { pause } from '../../remote/pause.js';
import { withLimit } from '../../time/limit.js';
import { whyNotServing } from './causes.js';
import { dataFindings } from './check-data.js';
import { keyFileFindings } from './check-files.js';
import { peerFindings, type PeerLine } from './peer-ports.js';
import type { CheckedMember } from './read-server.js';
import { type EnsembleRule, ruleFindings } from './rules.js';
import { compareData } from './same-data.js';
import { otherHistoryFindings, type HistoryPorts } from './other-history.js';
import { confirmedFindings, type LookResult } from './two-looks.js';

/** What a platform gives to the checks. `Member` has what its own checks need too. */
export interface MemberSource<Member extends CheckedMember> extends HistoryPorts {
  /** Reads the host, and its log only if the server does not serve. A second look must read everything anew. */
  readonly readMember: (
    service: ServiceObservation,
    look: Look,
  ) => Promise<(Member & { kind: 'known' }) | HostUnknown>;
  /** The members that this one connects to, as its server list names them. */
  readonly peersOf: (member: Member) => readonly PeerLine[];
  /** The platform's own checks. */
  readonly rules: readonly EnsembleRule<Member>[];
}

type Look = 'first' | 'second';

/** A running server changes its files, and an election changes its answers. Most of that takes less than this. */
const confirmAfterMs = 500;

/** Read-only, except that it opens and closes sessions. A defect gets a second look. */
export async function checkMembers<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: ExamRequest,
): Promise<MemberChecks> {
  const checks = await confirmedChecks(source, request);
  const findings = withoutHarmfulAdvice(checks.findings).map((finding) =>
    withClusterFile(finding, request.clusterFile ?? ''),
  );
  return { ...checks, findings };
}

/** The commands of the other checks start or rebuild a member. */
function withoutHarmfulAdvice(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  return findings.map((finding) => {
    const history = findings.find((one) => hasOtherHistory(one) && one.host === finding.host);
    return history === undefined || hasOtherHistory(finding) || finding.commands === undefined
      ? finding
      : withRemedy(finding, `first decide which data are right: see ${history.code}`);
  });
}

async function confirmedChecks<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: ExamRequest,
): Promise<MemberChecks> {
  const first = await lookOnce(source, request, 'first');
  if (request.depth === 'causes' || !first.checks.findings.some(isDefect)) return first.checks;
  await pause(confirmAfterMs, source.signal);
  const second = await lookOnce(source, request, 'second');
  // A look that the time limit has cut short refutes nothing.
  if (source.signal.aborted) return first.checks;
  return { ...second.checks, findings: worstFirst(confirmedFindings(first, second)) };
}

async function lookOnce<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: ExamRequest,
  look: Look,
): Promise<LookResult> {
  const services = await observeAll(source, request.members);
  const absent = [...services.values()].filter(({ mode }) => mode === null);
  const asked = request.depth === 'causes' ? absent : [...services.values()];
  const answers = await Promise.all(asked.map((service) => source.readMember(service, look)));
  return {
    checks: await checkAnswers(source, request, services, answers),
    unread: answers.flatMap(({ kind, address }) => (kind === 'unknown' ? [address] : [])),
    uncompared: leadersOf(services).length === 1 ? [] : absent.map(({ address }) => address),
  };
}

async function observeAll(
  { observeService }: HistoryPorts,
  addresses: readonly Address[],
): Promise<Services> {
  return new Map((await Promise.all(addresses.map(observeService))).map((one) => [one.address, one]));
}

async function checkAnswers<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: ExamRequest,
  services: Services,
  answers: readonly ((Member & { kind: 'known' }) | HostUnknown)[],
): Promise<MemberChecks> {
  const { depth } = request;
  const members = answers.flatMap((answer): Member[] => (answer.kind === 'known' ? [answer] : []));
  const running = members.filter(({ host }) => host.account !== undefined);
  const ofHistory =
    depth === 'hosts'
      ? Promise.resolve([])
      : otherHistoryFindings(source, members, [...services.values()], depth);
  const ofHosts = ruleFindings(members, source.rules, request);
  const causes = members.flatMap((member) => whyNotServing(member) ?? []);
  if (depth === 'causes')
    return {
      isDeep: false,
      dataCompared: 'nothing',
      findings: withoutExplained([...causes, ...[...(await ofHistory), ...ofHosts].filter(weakensMember)]),
    };
  const ofProbes = Promise.all([
    ...running.map((member) => keyFileFindings(source, member)),
    peerFindings(source, running),
  ]).then((found) => found.flat());
  if (depth === 'hosts') return { ...nothingFound.checks, findings: [...ofHosts, ...(await ofProbes)] };
  const withoutDigests = running.filter(({ settings }) => settings.get('digest.enabled') === 'false');
  const anyVersion = members.find(({ service }) => service.version !== null)?.service.version ?? null;
  const [data, ...ofFiles] = await Promise.all([
    compareData(
      {
        observe: (addresses) => observeAll(source, addresses),
        touch: (address) => touch(source, address),
        askSrvr: (address) => askSrvr(source, address),
        hasConfigNode: (address) => hasConfigNode(source, address),
      },
      services,
      withoutDigests.map(({ address }) => address),
    ),
    ofProbes,
    ...{ quick: [], deep: running, 'every-disk': members }[depth].map((member) =>
      dataFindings(source, member, request, member.service.version ?? anyVersion),
    ),
  ]);
  const findings = withoutExplained([
    ...(await ofHistory),
    ...data.findings,
    ...ofHosts,
    ...ofFiles.flat(),
    ...causes,
    ...answers.flatMap((one) =>
      one.kind === 'unknown' ? unreadFindings(one, services, source.signal.aborted) : [],
    ),
  ]);
  return {
    isDeep: depth !== 'quick',
    dataCompared: data.dataCompared,
    findings: worstFirst(findings),
  };
}

/** If a member has a defect, that is the cause of which its log says nothing. */
function withoutExplained(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  const defective = findings.filter(weakensMember).map(({ host }) => host);
  return findings.filter(({ code, host }) => code !== 'cause-unknown' || !defective.includes(host));
}

async function touch(
  { reach, signal: stop }: Pick<MemberSource<CheckedMember>, 'reach' | 'signal'>,
  address: Address,
): Promise<void> {
  await withLimit({ limitMs: 3000, stop }, ({ signal }) =>
    withConnection({ ...serverReach(reach, address), signal }, () => Promise.resolve()),
  ).catch(() => undefined);
}

async function hasConfigNode(
  { reach, signal: stop }: Pick<MemberSource<CheckedMember>, 'reach' | 'signal'>,
  address: Address,
): Promise<boolean> {
  const stat = await withLimit({ limitMs: 3000, stop }, ({ signal }) =>
    withConnection({ ...serverReach(reach, address), signal }, (connection) =>
      statNode(connection, '/zookeeper/config'),
    ),
  ).catch(() => null);
  return stat !== null;
}

async function askSrvr(
  { reach, signal }: Pick<MemberSource<CheckedMember>, 'reach' | 'signal'>,
  member: Address,
): Promise<ServerAnswer | null> {
  const { address, port, access } = serverReach(reach, member);
  const answer = await sendFourLetterWord(address, port, 'srvr', { timeoutMs: 2000, signal, access });
  const parsed = answer.kind === 'answered' ? parseServerAnswer(answer.text) : null;
  return parsed?.kind === 'parsed' ? parsed.value : null;
}

/** Every command reports a host that does not answer at all. But the time can also end before a host that answers is read. */
function unreadFindings(
  { address, obstacle, reason }: HostUnknown,
  services: Services,
  isOutOfTime: boolean,
): readonly MemberFinding[] {
  if (obstacle === 'script-failed')
    return [unchecked('files-differ', address, reason, 'let the account of ssh.user read its files')];
  const service = services.get(address);
  const isOutside = service?.mode === null && leadersOf(services).length === 1;
  if (obstacle !== 'no-answer' || !(isOutOfTime || (isOutside && service.port === 'open'))) return [];
  const code = isOutside ? 'newer-data' : 'files-differ';
  return [unchecked(code, address, `its files were not read: ${reason}`, 'repeat the command')];
}
