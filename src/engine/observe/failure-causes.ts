// Adds the cause to a failure that only says that a server does not serve.

import type { Address } from '../../model/ensemble.js';
import type { Failure, FailureCode } from '../contract/failure.js';
import { weakensMember } from '../contract/member-checks.js';
import type { Platform } from '../contract/platform.js';

const withoutCause: readonly FailureCode[] = ['member-down', 'gate-limit', 'seed-failed', 'action-failed'];

/**
 * The failure with what the logs, the sockets and the files of the servers show. `expected`: the servers that
 * should serve. Read-only.
 */
export async function withCauses(
  platform: Pick<Platform, 'checkMembers'>,
  failure: Failure,
  expected: readonly Address[],
  signal: AbortSignal,
): Promise<Failure> {
  if (!withoutCause.includes(failure.code) || signal.aborted) return failure;
  const checks = await platform.checkMembers?.({ depth: 'causes', members: expected }, signal);
  const findings = checks?.findings ?? [];
  const causes = findings.filter(
    (finding) => ['not-serving', 'no-answer'].includes(finding.code) || weakensMember(finding),
  );
  const shown = causes.length > 0 ? causes : findings;
  const [first] = causes;
  return {
    ...failure,
    message:
      first === undefined ? failure.message : `${failure.message}. Cause on ${first.host}: ${first.seen}`,
    seen: [
      ...failure.seen,
      ...shown.flatMap(({ host, seen, log }) => [
        `${host}: ${seen}`,
        ...log.map((line) => `${host} logs: ${line}`),
      ]),
    ],
    next: [...new Set([...causes.map(({ host, remedy }) => `${host}: ${remedy}`), ...failure.next])],
  };
}
