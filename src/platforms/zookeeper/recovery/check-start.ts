// Finds what would keep a server down although a recovery gives it good data.

import type { CheckCode } from '../../../engine/contract/check-codes.js';
import { hostFault, hostHint, type HostProblem } from '../../../engine/contract/host-problem.js';
import { isDefect, type MemberFinding } from '../../../engine/contract/member-checks.js';
import type { DiskContent } from '../../../servers/disk/disk-content.js';
import { causesBeyondData, largeTransaction } from '../../../servers/examine/known-messages.js';
import {
  largeTransactionFindings,
  largeTransactionRemedy,
  transactionLimit,
} from '../../../servers/examine/large-transactions.js';
import { isSettingOn } from '../../../servers/examine/read-server.js';
import { keyFileFindings } from '../../../servers/examine/check-files.js';
import { ruleFindings } from '../../../servers/examine/rules.js';
import type { ClusterHosts } from '../cluster-file/cluster-file.js';
import { newHostFindings, plainRules } from '../examine/examine-ensemble.js';
import { ownerFaults } from '../examine/owner-checks.js';
import { type PlainMember, readMember, readNewHost } from '../examine/read-member.js';
import { addressFindings, rightFindings } from '../examine/start-checks.js';
import type { AnsweringHost } from './read-hosts.js';

export interface StartingHosts {
  readonly survivors: readonly AnsweringHost[];
  /** The hosts of the new server list, and the data that they get. */
  readonly targets: readonly AnsweringHost[];
  readonly content: DiskContent;
  /** `--ignore-logs`. */
  readonly ignoresLogs: boolean;
}

/** New data, a new server list and a restart repair these defects, or the recovery has a rule of its own. All others block it. */
const repairedByRecovery: readonly CheckCode[] = [
  'disk-full',
  'election-port-closed',
  'files-differ',
  'epoch-files',
  'damaged-data',
  'no-snapshot',
  'no-answer',
  'unsupported-setting',
];

/** Read-only. */
export async function startProblems(
  hosts: ClusterHosts,
  subject: StartingHosts,
): Promise<readonly HostProblem[]> {
  const { survivors, targets, content } = subject;
  const all = [...new Set([...survivors, ...targets])];
  const readings = await Promise.all(
    all.map(({ service, server }) => readMember(hosts, service, server, {})),
  );
  const members = readings.flatMap((reading): PlainMember[] =>
    reading.kind === 'known' && reading.observed.files !== null ? [reading] : [],
  );
  const { longestBytes } = content;
  const isLarge = longestBytes > transactionLimit(new Map(), hosts.cluster.zookeeper.version);
  const ofSource = { ...largeTransaction, remedy: () => largeTransactionRemedy(longestBytes) };
  const causes = subject.ignoresLogs ? [] : [...causesBeyondData, ...(isLarge ? [ofSource] : [])];
  const problems = await Promise.all(
    all.map(async (host) => {
      const member = members.find(({ address }) => address === host.address);
      const isTarget = targets.includes(host);
      const findings = await (isTarget ? targetFindings : leftOutFindings)(hosts, host, member, members);
      const ofSize = isTarget && member ? largeTransactionFindings(member, longestBytes) : [];
      return [
        ...[...findings, ...ofSize]
          .filter((finding) => isDefect(finding) && !repairedByRecovery.includes(finding.code))
          .map(({ seen, remedy }) => hostFault(host.address, seen, remedy)),
        ...(isTarget && member ? loggedCauses(member, causes) : []),
      ];
    }),
  );
  const seen = `has a transaction of ${longestBytes} bytes`;
  const remedy = `a server loads it only with the option -Djute.maxbuffer=${longestBytes} or more`;
  return [
    ...ownerFaults(members),
    ...problems.flat(),
    ...(isLarge ? [hostHint('The source', seen, remedy)] : []),
  ];
}

async function targetFindings(
  hosts: ClusterHosts,
  { view }: AnsweringHost,
  member: PlainMember | undefined,
  members: readonly PlainMember[],
): Promise<readonly MemberFinding[]> {
  if (member === undefined || member.ownName === '') {
    const reading = await readNewHost(hosts, view);
    return reading === null ? [] : newHostFindings(reading, members);
  }
  if (member.host.account === undefined)
    return [
      ...addressFindings(member, isSettingOn(member, 'quorumListenOnAllIPs')),
      ...rightFindings(member),
    ];
  const ofKeys = await keyFileFindings(hosts, member);
  return [...ruleFindings([member], plainRules), ...ofKeys];
}

/** The recovery only stops this server. */
async function leftOutFindings(
  hosts: ClusterHosts,
  { view }: AnsweringHost,
): Promise<readonly MemberFinding[]> {
  const reading = await readNewHost(hosts, view);
  return reading === null ? [] : rightFindings(reading);
}

/** A server logs the error that ends it several times, and its service manager adds some lines. */
const lastErrors = 5;

/** Why a stopped server has ended, if that has nothing to do with its data. The operator can have corrected it since. */
function loggedCauses(member: PlainMember, causes: typeof causesBeyondData): readonly HostProblem[] {
  if (member.host.account !== undefined) return [];
  const errors = member.host.error.slice(-lastErrors);
  const known = causes.find(({ pattern }) => errors.some((error) => pattern.test(error)));
  if (known === undefined) return [];
  const seen = `by the last errors in ${member.host.logSource ?? 'its log'}, ${known.cause}. New data would not change that`;
  return [
    hostFault(member.address, seen, `${known.remedy(member)}. If you have done that, add --ignore-logs`),
  ];
}
