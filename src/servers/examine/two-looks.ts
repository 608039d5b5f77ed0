// Joins two looks at the members. A running server changes its files, so one look can show a defect that is none. Pure.

import { isDefect, type MemberChecks, type MemberFinding } from '../../engine/contract/member-checks.js';
import type { Address } from '../../model/ensemble.js';

export interface LookResult {
  readonly checks: MemberChecks;
  /** The members whose hosts were not read. */
  readonly unread: readonly Address[];
  /** The members that do not serve, if no single leader answered with which their disks could be compared. */
  readonly uncompared: readonly Address[];
}

/** The findings of the second look. A defect of either look counts, unless the other one has made that check and not found it. */
export function confirmedFindings(first: LookResult, second: LookResult): readonly MemberFinding[] {
  const notRepeated = first.checks.findings.filter(
    (one) => isDefect(one) && verdictOf(second, one) === 'blind',
  );
  const latest = second.checks.findings.filter((one) =>
    isDefect(one) ? verdictOf(first, one) !== 'refuted' : !notRepeated.some((kept) => isSameCheck(kept, one)),
  );
  return [...notRepeated, ...latest];
}

function verdictOf(
  { checks, unread, uncompared }: LookResult,
  defect: MemberFinding,
): 'found' | 'blind' | 'refuted' {
  const same = checks.findings.filter((one) => isSameCheck(one, defect));
  if (same.some(({ effect }) => effect !== 'unchecked')) return 'found';
  // A backup can be on any host.
  if (defect.code === 'former-data' && unread.length + uncompared.length > 0) return 'blind';
  const unseen = defect.code === 'newer-data' ? [...unread, ...uncompared] : unread;
  return same.length > 0 || unseen.some((host) => host === defect.host) ? 'blind' : 'refuted';
}

function isSameCheck(a: MemberFinding, b: MemberFinding): boolean {
  return a.code === b.code && a.host === b.host;
}
