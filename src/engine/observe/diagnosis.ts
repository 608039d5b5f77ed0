// The answer to "why?" for a wait that takes too long, and for a run that has stopped.
//
// The examination of the platform gathers the evidence, with the checks that `status` and `init` use too: the hosts, the
// ports between them in both directions, and the logs and errors through the table of `explain`.

import type { Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import type { ExamRequest } from '../contract/examination.js';
import type { Failure, FailureCode } from '../contract/failure.js';
import { type MemberFinding, needsRebuild, weakensMember } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';

/** `members`: the servers that should serve. */
export type WhyQuestion = Pick<ExamRequest, 'members' | 'suspects' | 'errors'>;

export interface Diagnosis {
  /** The first cause comes before its effects. */
  readonly causes: readonly MemberFinding[];
  /** Hosts on which no cause was found, each with its last errors. */
  readonly unexplained: readonly MemberFinding[];
}

/** Read-only. */
export async function diagnose(
  platform: Pick<Platform, 'examine'>,
  question: WhyQuestion,
  signal: AbortSignal,
): Promise<Diagnosis> {
  if (signal.aborted) return { causes: [], unexplained: [] };
  const { findings } = (await platform.examine({ depth: 'causes', ...question }, signal)).checks;
  const causes = findings.filter(isCause).toSorted((a, b) => rankOf(a) - rankOf(b));
  return { causes, unexplained: findings.filter((finding) => finding.host !== null && !isCause(finding)) };
}

function isCause(finding: MemberFinding): boolean {
  return finding.code === 'not-serving' || finding.code === 'no-answer' || weakensMember(finding);
}

/** Whether only a person can remove the cause. */
export function isLasting({ lasts, effect }: MemberFinding): boolean {
  return lasts === true || effect === 'no-election';
}

/** What lasts can have caused the rest. Example: zk1 logs that too few followers have joined, because a firewall blocks zk2. */
function rankOf(finding: MemberFinding): number {
  return isLasting(finding) ? 0 : finding.code === 'not-serving' ? 2 : 1;
}

const withoutCause: readonly FailureCode[] = ['member-down', 'gate-limit', 'seed-failed', 'action-failed'];

export function lacksCause(failure: Failure): boolean {
  return withoutCause.includes(failure.code) || failedObservers(failure).length > 0;
}

function failedObservers({ code, hosts = [] }: Failure): readonly Address[] {
  return code === 'observers' ? hosts : [];
}

/** The failure with its cause, if it only says what has not worked. `expected`: the voters that should serve. Read-only. */
export async function withCauses(
  platform: Pick<Platform, 'examine'>,
  failure: Failure,
  expected: readonly Address[],
  signal: AbortSignal,
): Promise<Failure> {
  const members = [...new Set([...failedObservers(failure), ...expected])];
  return lacksCause(failure) ? withFoundCauses(platform, failure, members, correctionOf, signal) : failure;
}

/** Like `withCauses`, for a failure with any code. `correction` words the remedy of a cause. */
export async function withFoundCauses(
  platform: Pick<Platform, 'examine'>,
  failure: Failure,
  members: readonly Address[],
  correction: (cause: MemberFinding) => string,
  signal: AbortSignal,
): Promise<Failure> {
  const { code, hosts: suspects = [], message, seen, next } = failure;
  const errors = code === 'action-failed' ? [message, ...seen] : [];
  const { causes, unexplained } = await diagnose(platform, { members, suspects, errors }, signal);
  const [first] = causes;
  const isQuoted = (line: string): boolean => [message, ...seen].some((text) => text.includes(line));
  const isNamed = (one: MemberFinding): boolean =>
    [one.seen, `${one.host}`].every((part) => message.includes(part));
  // A failed action has named its cause, which need not be in the log of the server that it has stopped.
  const isNews = (one: MemberFinding): boolean =>
    code !== 'action-failed' ||
    one.code !== 'cause-unknown' ||
    one.log.length > 0 ||
    !suspects.some((host) => host === one.host);
  const replaced = [readLogsRemedy(suspects), ...causes.map(({ remedy }) => remedy)];
  const others = next.filter((remedy) => first === undefined || !replaced.includes(remedy));
  const remedies = [...new Set([...causes.map(correction), ...others])];
  return {
    ...failure,
    ...(first !== undefined && {
      message: isNamed(first) ? message : `${message}. Cause on ${first.host}: ${first.seen}`,
      hosts: [...new Set(causes.flatMap(({ host }) => host ?? []))],
    }),
    seen: [
      ...seen,
      ...(first === undefined ? unexplained.filter(isNews) : causes).flatMap((finding) => [
        ...(isNamed(finding) ? [] : [`${finding.host}: ${finding.seen}`]),
        ...finding.log.filter((line) => !isQuoted(line)).map((line) => `${finding.host} logs: ${line}`),
      ]),
    ],
    next: remedies.length > 0 ? remedies : [remedyWithoutCause(unexplained, suspects)],
  };
}

/** A server that has ended without an error was probably stopped. It has data: without, its finding would be a cause. */
function remedyWithoutCause(unexplained: readonly MemberFinding[], suspects: readonly Address[]): string {
  const stopped = unexplained.flatMap(({ code, host, lasts, log }) =>
    code === 'cause-unknown' && lasts === true && log.length === 0 ? (host ?? []) : [],
  );
  return stopped.length === 0
    ? readLogsRemedy(suspects)
    : `unless somebody has stopped ${formatList(stopped)} on purpose, start the service there by hand. If it ends again, read its log`;
}

/** The remedy while no cause is known. */
export function readLogsRemedy(hosts: readonly Address[] = []): string {
  return hosts.length === 0
    ? 'read the logs of the servers that do not serve, and correct the cause'
    : `read the log of the server on ${formatList(hosts)} and correct what it reports`;
}

/**
 * The failure of a change of size, with what is wrong in the StatefulSet. From the servers alone, the run sees only that their
 * state fits no step. Read-only.
 */
export async function withTemplateCause(
  platform: Pick<Platform, 'examine'>,
  failure: Failure,
  signal: AbortSignal,
): Promise<Failure> {
  if (!['no-schedule', 'unexpected-configuration'].includes(failure.code) || signal.aborted) return failure;
  const { findings } = (await platform.examine({ depth: 'causes', members: [] }, signal)).checks;
  const cause = findings.find(({ effect }) => effect === 'no-run');
  if (cause === undefined) return failure;
  return {
    ...failure,
    code: 'unexpected-configuration',
    responsible: 'operator',
    message: cause.seen,
    next: [cause.remedy],
  };
}

/** `apply --rebuild` is refused while this run holds the lock. `withNextCommands` offers the commands in their order. */
export function correctionOf(finding: MemberFinding): string {
  return needsRebuild(finding)
    ? `the server on ${finding.host} can't serve with its present data. It needs a rebuild: a new copy of the data from the other members`
    : `${finding.host}: ${finding.remedy}`;
}
