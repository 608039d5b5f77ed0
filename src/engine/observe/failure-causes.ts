// Adds the cause to a failure that only says that a server does not serve.

import type { Address } from '../../model/ensemble.js';
import type { Failure, FailureCode } from '../contract/failure.js';
import { type MemberFinding, needsRebuild, weakensMember } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';

/** The remedy while no cause is known. */
export const readLogsRemedy = 'read the logs of the servers that do not serve, and correct the cause';

const withoutCause: readonly FailureCode[] = ['member-down', 'gate-limit', 'seed-failed', 'action-failed'];

/**
 * The failure with what the logs, the sockets and the files of the servers show. `expected`: the servers that
 * should serve. Read-only.
 */
export async function withCauses(
  platform: Pick<Platform, 'examine'>,
  failure: Failure,
  expected: readonly Address[],
  signal: AbortSignal,
): Promise<Failure> {
  return lacksCause(failure) ? withFoundCauses(platform, failure, expected, correctionOf, signal) : failure;
}

export function lacksCause({ code }: Failure): boolean {
  return withoutCause.includes(code);
}

/** Like `withCauses`, for a failure with any code. `correction` words the remedy of a cause. */
export async function withFoundCauses(
  platform: Pick<Platform, 'examine'>,
  failure: Failure,
  expected: readonly Address[],
  correction: (cause: MemberFinding) => string,
  signal: AbortSignal,
): Promise<Failure> {
  if (signal.aborted) return failure;
  const { findings } = (await platform.examine({ depth: 'causes', members: expected }, signal)).checks;
  const causes = findings.filter(
    (finding) => ['not-serving', 'no-answer'].includes(finding.code) || weakensMember(finding),
  );
  const shown = causes.length > 0 ? causes : findings.filter(({ host }) => host !== null);
  const [first] = causes;
  const general = failure.next.filter((line) => first === undefined || line !== readLogsRemedy);
  const isQuoted = (line: string): boolean =>
    [failure.message, ...failure.seen].some((text) => text.includes(line));
  return {
    ...failure,
    message:
      first === undefined ? failure.message : `${failure.message}. Cause on ${first.host}: ${first.seen}`,
    seen: [
      ...failure.seen,
      ...shown.flatMap(({ host, seen, log }) => [
        `${host}: ${seen}`,
        ...log.filter((line) => !isQuoted(line)).map((line) => `${host} logs: ${line}`),
      ]),
    ],
    next: [...new Set([...causes.map(correction), ...general])],
  };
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
