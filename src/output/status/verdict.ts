// The one verdict of `status`, for people, programs and monitors. Pure.

import type { CheckCode } from '../../engine/contract/check-codes.js';
import { weakensMember, type MemberFinding } from '../../engine/contract/member-checks.js';
import { codesOnHosts, failuresOf } from '../../engine/observe/cluster-failures.js';
import { formatList } from '../../model/wording.js';
import { unreadMembers } from './check-findings.js';
import { dependentReasons } from './dependent-wording.js';
import type { HealthWords } from './health-wording.js';
import { uncountedWords } from './ports-only-wording.js';
import type { StatusVerdict, ClusterStatus, MemberStatus } from './status-schema.js';

/** `reasons`: a clause each, the worst first. */
export interface JudgedStatus {
  readonly verdict: StatusVerdict;
  readonly reasons: readonly string[];
}

/** What is known to be wrong counts before what is not known. An ensemble with an unread member is never healthy. */
export function judgeStatus(status: ClusterStatus): JudgedStatus {
  const failures = failuresIn(status);
  if (failures.length > 0) return { verdict: 'failing', reasons: failures };
  const doubts = doubtsOf(status);
  if (status.writes === 'unknown')
    return { verdict: 'unknown', reasons: ['too few members answer', ...doubts] };
  const risks = risksOf(status);
  if (risks.length > 0) return { verdict: 'at-risk', reasons: [...risks, ...doubts] };
  if (doubts.length > 0) return { verdict: 'unknown', reasons: doubts };
  if (status.failureTolerance < 1) return { verdict: 'at-risk', reasons: ['the quorum can spare no member'] };
  const hasLimits =
    status.portsOnly !== undefined ||
    status.services?.dependent?.findings.some(({ lasting }) => lasting) === true ||
    status.members.some(({ monitored }) => monitored === false) ||
    status.checks?.findings.some(({ effect }) => effect === 'unchecked') === true;
  const waiting =
    status.checks?.findings.flatMap(({ changes, host }) => (changes === undefined ? [] : (host ?? []))) ?? [];
  const strays = status.members.flatMap(({ address, id, mode }) =>
    status.portsOnly !== undefined && id === null && mode === null ? address : [],
  );
  return {
    verdict: 'healthy',
    reasons: [
      ...strays.map(
        (address) => `all members serve, but ${address} of the connection string is none of them`,
      ),
      ...(hasLimits && strays.length === 0 ? ["no defect was found, but some checks can't be made"] : []),
      ...(waiting.length > 0 ? [`a change waits for the restart of ${formatList(waiting)}`] : []),
    ],
  };
}

/** Whether clients of ZooKeeper can write, and the members agree, also in their data. That decides the exit status. */
export function isWorking(status: ClusterStatus): boolean {
  return status.writes === 'yes' && failuresIn({ ...status, services: undefined }).length === 0;
}

/** The client ports can leave open what the hosts show: that no member serves. */
export function knownWrites({ writes, members }: ClusterStatus): ClusterStatus['writes'] {
  const servesNobody = members.every(
    ({ mode, running, noAnswer }) => mode === null && running !== null && noAnswer === null,
  );
  return writes === 'unknown' && servesNobody ? 'no' : writes;
}

function failuresIn(status: ClusterStatus): readonly string[] {
  const { conflicts, checks, services } = status;
  const findings = checks?.findings ?? [];
  const writes = knownWrites(status);
  // Servers that nobody has named can still have a quorum.
  if (writes === 'no' && uncountedWords(status) !== null) return ['none of these servers has a leader'];
  return failuresOf({ writes, conflicts, findings, dependent: services?.dependent });
}

/** This advice turns into a defect without anybody's doing, or clients feel it when another member fails. */
const riskyAdvice: readonly CheckCode[] = [
  'disk-low',
  'certificate-ends',
  'client-port-closed',
  'large-session',
];

function risksOf(status: ClusterStatus): readonly string[] {
  const { services, lostLock, change } = status;
  const absent = absentMembers(status).filter((member) => !mayServe(member) || member.idle === true);
  const isAsked = (name: string): boolean =>
    services?.refusals.every(({ service }) => service.toLowerCase() !== name) === true;
  const silent = (services?.members ?? [])
    .filter(({ address }) => absent.every((member) => member.address !== address))
    .filter(({ address }) => !isLeftToRun(status, address))
    .flatMap(({ address, states }) =>
      Object.entries(states).flatMap(([name, state]) =>
        state === null && isAsked(name) ? [`${name} on ${address} does not answer`] : [],
      ),
    );
  return [
    ...absent
      .filter(({ address }) => !isLeftToRun(status, address))
      .map(({ address, running }) => `${address} does not ${running === null ? 'answer' : 'serve'}`),
    ...codesWith(status, (finding) => weakensMember(finding) || riskyAdvice.includes(finding.code)),
    // Example: zk1 is a follower in the table, and has crashed before its checks.
    ...codesWith(
      status,
      ({ effect, host }) =>
        effect === 'cause' && absentMembers(status).every(({ address }) => address !== host),
    ),
    ...silent,
    ...dependentReasons(status, 'risk'),
    ...(lostLock === undefined ? [] : [`the lock of run ${lostLock} is gone`]),
    ...(change === undefined || !status.members.some(({ address }) => isLeftToRun(status, address))
      ? []
      : [`run ${change.run} has not completed its change of the members`]),
  ];
}

function doubtsOf(status: ClusterStatus): readonly string[] {
  if (status.checks === undefined) return ['the members were not checked'];
  const unread = unreadMembers(status.checks);
  const uncounted = uncountedWords(status);
  return [
    ...(uncounted === null ? [] : [uncounted]),
    ...absentMembers(status)
      .filter((member) => mayServe(member) && member.idle !== true)
      .map(({ address }) => `the client port of ${address} gives no answer`),
    ...status.members.flatMap(({ address, mode, noAnswer }) =>
      mode !== null && (noAnswer !== null || unread.includes(address)) ? [`${address} was not read`] : [],
    ),
    ...dependentReasons(status, 'unchecked'),
  ];
}

/** Without a server list, each server of the connection string counts as a member. */
function absentMembers({ members, change, portsOnly }: ClusterStatus): readonly MemberStatus[] {
  return members.filter(
    ({ id, mode, address }) =>
      (id !== null || portsOnly?.quorum === 'no-list') &&
      mode === null &&
      change?.joining.includes(address) !== true,
  );
}

/** Whether this member is stopped because an unfinished run has fenced it, or has not started it yet. */
export function isLeftToRun({ change, members }: ClusterStatus, host: string | null): boolean {
  return members.some(
    ({ address, running }) =>
      address === host &&
      running === false &&
      [...(change?.fenced ?? []), ...(change?.joining ?? [])].includes(address),
  );
}

/** Its process runs, and only this machine can be failing to reach it. */
export function mayServe({ running, mode, noAnswer }: MemberStatus): boolean {
  return running === true && mode === null && noAnswer !== null;
}

function codesWith(
  { checks }: ClusterStatus,
  counts: (finding: MemberFinding) => boolean,
): readonly string[] {
  return codesOnHosts(checks?.findings.filter(counts) ?? []);
}

const labels = {
  healthy: ['good', 'Healthy'],
  'at-risk': ['warn', 'At risk'],
  failing: ['bad', 'Failing'],
  unknown: ['warn', 'Unknown'],
} as const;

export function verdictLine({ verdict, reasons }: JudgedStatus): HealthWords {
  const [tone, label] = labels[verdict];
  return { tone, text: reasons.length === 0 ? `${label}.` : `${label}: ${reasons.join('; ')}.` };
}
