// Runs the checks of the members. A platform reads its hosts, and adds the checks that only it can make.

import { type ClientReach, serverReach } from '../../clients/zookeeper/access.js';
import { withConnection } from '../../clients/zookeeper/connection.js';
import { sendFourLetterWord } from '../../clients/zookeeper/four-letter.js';
import { parseServerAnswer, type ServerAnswer } from '../../clients/zookeeper/four-letter-answers.js';
import {
  checkEffects,
  type CheckRequest,
  isDefect,
  type MemberChecks,
  memberFinding,
  type MemberFinding,
  unchecked,
  weakensMember,
  withClusterFile,
} from '../../engine/contract/member-checks.js';
import type { HostUnknown } from '../../engine/contract/observation.js';
import { leadersOf, type Services } from '../../engine/observe/cluster-snapshot.js';
import type { Address } from '../../model/ensemble.js';
import type { ServiceObservation } from '../../model/server-report.js';
import { bytesWords } from '../../model/wording.js';
import { pause } from '../../remote/pause.js';
import { withLimit } from '../../time/limit.js';
import { whyNotServing } from './causes.js';
import { dataFindings } from './check-data.js';
import { keyFileFindings } from './check-files.js';
import { dataFolderFindings, epochFileFindings, logFolderFindings } from './data-folders.js';
import { type CheckedMember, restartRemedy } from './read-server.js';
import { compareData } from './same-data.js';
import { newerDataFindings, type NewerDataPorts } from './newer-data.js';

/** What a platform gives to the checks. `Member` has what its own checks need too. */
export interface MemberSource<Member extends CheckedMember> extends NewerDataPorts {
  readonly reach: ClientReach;
  /** Reads the host, and its log only if the server does not serve. */
  readonly readMember: (service: ServiceObservation) => Promise<(Member & { kind: 'known' }) | HostUnknown>;
  /** The platform's own checks of the members whose server runs. Pure. */
  readonly ownFindings: (running: readonly Member[]) => readonly MemberFinding[];
}

/** A running server changes its files, and an election changes its answers. Most of that takes less than this. */
const confirmAfterMs = 500;

/** Read-only, except that it opens and closes sessions. A defect counts only if a second look finds it too. */
export async function checkMembers<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: CheckRequest,
): Promise<MemberChecks> {
  const checks = await confirmedChecks(source, request);
  const findings = checks.findings.map((finding) => withClusterFile(finding, request.clusterFile ?? ''));
  return { ...checks, findings };
}

async function confirmedChecks<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: CheckRequest,
): Promise<MemberChecks> {
  const first = await lookOnce(source, request);
  if (request.depth === 'causes' || !first.findings.some(isDefect)) return first;
  await pause(confirmAfterMs, source.signal);
  const second = await lookOnce(source, request);
  const isConfirmed = (finding: MemberFinding): boolean =>
    !isDefect(finding) ||
    first.findings.some(({ code, host }) => code === finding.code && host === finding.host);
  return { ...second, findings: second.findings.filter(isConfirmed) };
}

async function lookOnce<Member extends CheckedMember>(
  source: MemberSource<Member>,
  request: CheckRequest,
): Promise<MemberChecks> {
  const { depth } = request;
  const observe = async (addresses: readonly Address[]): Promise<Services> =>
    new Map((await Promise.all(addresses.map(source.observeService))).map((one) => [one.address, one]));
  const services = await observe(request.members);
  const asked = [...services.values()].filter(({ mode }) => depth !== 'causes' || mode === null);
  const answers = await Promise.all(asked.map(source.readMember));
  const members = answers.flatMap((answer): Member[] => (answer.kind === 'known' ? [answer] : []));
  const running = members.filter(({ host }) => host.account !== undefined);
  const stopped = members.filter((member) => !running.includes(member));
  const ofHosts = [
    ...(await newerDataFindings(source, members, leadersOf(services))),
    ...source.ownFindings(running),
    ...running.flatMap(dataFolderFindings),
    ...stopped.flatMap(epochFileFindings),
    ...stopped.flatMap(logFolderFindings),
  ];
  const causes = members.flatMap((member) => whyNotServing(member) ?? []);
  if (depth === 'causes')
    return {
      isDeep: false,
      dataCompared: 'nothing',
      findings: withoutExplained([...causes, ...ofHosts.filter(weakensMember)]),
    };
  const withoutDigests = running.filter(({ settings }) => settings.get('digest.enabled') === 'false');
  const anyVersion = members.find(({ service }) => service.version !== null)?.service.version ?? null;
  const [data, ...ofFiles] = await Promise.all([
    compareData(
      { observe, touch: (address) => touch(source, address), askSrvr: (address) => askSrvr(source, address) },
      services,
      withoutDigests.map(({ address }) => address),
    ),
    ...running.map((member) => keyFileFindings(source, member)),
    ...{ quick: [], deep: running, 'every-disk': members }[depth].map((member) =>
      dataFindings(source, member, request, member.service.version ?? anyVersion),
    ),
  ]);
  const findings = withoutExplained([
    ...data.findings,
    ...ofHosts,
    ...ofFiles.flat(),
    ...causes,
    ...running.flatMap(heapFindings),
    ...answers.flatMap(failedScript),
  ]);
  return {
    isDeep: depth !== 'quick',
    dataCompared: data.dataCompared,
    findings: findings.toSorted((a, b) => checkEffects.indexOf(a.effect) - checkEffects.indexOf(b.effect)),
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

async function askSrvr(
  { reach, signal }: Pick<MemberSource<CheckedMember>, 'reach' | 'signal'>,
  member: Address,
): Promise<ServerAnswer | null> {
  const { address, port, access } = serverReach(reach, member);
  const answer = await sendFourLetterWord(address, port, 'srvr', { timeoutMs: 2000, signal, access });
  const parsed = answer.kind === 'answered' ? parseServerAnswer(answer.text) : null;
  return parsed?.kind === 'parsed' ? parsed.value : null;
}

/** A host that does not answer at all is reported by every command already. */
function failedScript(answer: { readonly kind: 'known' } | HostUnknown): readonly MemberFinding[] {
  if (answer.kind === 'known' || answer.obstacle !== 'script-failed') return [];
  return [
    unchecked('files-differ', answer.address, answer.reason, 'let the account of ssh.user read its files'),
  ];
}

/** A node takes about this much of the heap besides its path and its data. */
const bytesPerNode = 400;
const bytesOfUnit: Readonly<Record<string, number>> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30 };

/**
 * A server also keeps its last 500 transactions, and needs room for a snapshot that it receives. With nodes of 1 MB,
 * a server with a heap of 256 MB has failed at 123 MB of data.
 */
function heapFindings({ address, host, service }: CheckedMember): readonly MemberFinding[] {
  const [, size, unit = ''] =
    /^-Xmx(\d+)([kmg]?)$/i.exec(host.options.findLast((option) => option.startsWith('-Xmx')) ?? '') ?? [];
  const heapBytes = Number(size) * (bytesOfUnit[unit.toLowerCase()] ?? 1);
  const usedBytes = (service.dataBytes ?? host.snapshotBytes) + (service.nodeCount ?? 0) * bytesPerNode;
  if (size === undefined || 3 * usedBytes <= heapBytes) return [];
  const seen = `its data take about ${bytesWords(usedBytes)} of a heap of ${bytesWords(heapBytes)}`;
  const remedy = restartRemedy(
    address,
    `raise its option -Xmx to ${bytesWords(4 * usedBytes)} or more, then restart it`,
  );
  return [memberFinding('small-heap', address, seen, remedy)];
}
