// Finds what would keep a server down although a recovery gives it good data.

import type { CheckCode } from '../../../engine/contract/check-codes.js';
import { hostFault, hostHint, type HostProblem } from '../../../engine/contract/host-problem.js';
import { isDefect, type MemberFinding } from '../../../engine/contract/member-checks.js';
import type { Address } from '../../../model/ensemble.js';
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
  const { causes, hints } = lastingCauses(hosts, subject);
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
        ...(isTarget && member ? causesOnHost(member, causes) : []),
      ];
    }),
  );
  return [...ownerFaults(members), ...problems.flat(), ...hints];
}

/** The errors in the log of a stopped server that would keep it down with these data too, and a hint about their size. */
export function lastingCauses(
  { cluster }: ClusterHosts,
  { content: { longestBytes }, ignoresLogs }: Pick<StartingHosts, 'content' | 'ignoresLogs'>,
): { readonly causes: typeof causesBeyondData; readonly hints: readonly HostProblem[] } {
  const isLarge = longestBytes > transactionLimit(new Map(), cluster.zookeeper.version);
  const ofSource = { ...largeTransaction, remedy: () => largeTransactionRemedy(longestBytes) };
  const seen = `has a transaction of ${longestBytes} bytes`;
  const remedy = `a server loads it only with the option -Djute.maxbuffer=${longestBytes} or more`;
  return {
    causes: ignoresLogs ? [] : [...causesBeyondData, ...(isLarge ? [ofSource] : [])],
    hints: isLarge ? [hostHint('The source', seen, remedy)] : [],
  };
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

type LastingCause = (typeof causesBeyondData)[number];

/** Why a stopped server has ended, if that has nothing to do with its data. The operator can have corrected it since. */
export function loggedCauses(
  address: Address,
  log: { readonly name: string; readonly errors: readonly string[] },
  causes: readonly LastingCause[],
  remedyOf: (cause: LastingCause) => string,
): readonly HostProblem[] {
  const errors = log.errors.slice(-lastErrors);
  const known = causes.find(({ pattern }) => errors.some((error) => pattern.test(error)));
  if (known === undefined) return [];
  const seen = `by the last errors in ${log.name}, ${known.cause}. New data would not change that`;
  return [hostFault(address, seen, `${remedyOf(known)}. If you have done that, add --ignore-logs`)];
}

function causesOnHost(member: PlainMember, causes: readonly LastingCause[]): readonly HostProblem[] {
  const { account, error: errors, logSource: name } = member.host;
  if (account !== undefined) return [];
  return loggedCauses(member.address, { name: name ?? 'its log', errors }, causes, ({ remedy }) =>
    remedy(member),
  );
}
