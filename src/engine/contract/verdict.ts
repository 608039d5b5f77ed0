// What each check knows about each member. A verdict begins as `unread`, so a check that has not run never counts as passed.

import type { Address } from '../../model/ensemble.js';
import { memberFinding, type MemberFinding } from './member-checks.js';

/**
 * The checks, each with the least depth that makes it. Findings come in this order.
 *
 * `start` has the rules of a platform for the next start. `service` passes if the member serves, and otherwise finds the cause.
 * `platform` is what a platform reads besides the server: the claim of a pod, and all that the steps of a plan need.
 */
const depthOfCheck = {
  history: 'quick',
  'same-data': 'quick',
  start: 'hosts',
  access: 'hosts',
  space: 'hosts',
  epochs: 'hosts',
  folders: 'hosts',
  heap: 'hosts',
  'election-port': 'hosts',
  'key-files': 'hosts',
  peers: 'hosts',
  data: 'deep',
  service: 'hosts',
  platform: 'hosts',
} as const;

export type CheckName = keyof typeof depthOfCheck;

/**
 * `causes` only explains members that do not serve. `hosts` reads the files and folders of each member, and `quick` also
 * compares their data. `deep` also reads the snapshots and transaction logs of the running members. `every-disk` reads those
 * of the stopped members too.
 */
export type ExamDepth = (typeof depths)[number];

const depths = ['causes', 'hosts', 'quick', 'deep', 'every-disk'] as const;

export const checkNames = Object.keys(depthOfCheck).filter((name): name is CheckName => name in depthOfCheck);

/** The checks that must have a verdict after an examination of this depth. */
export function checksOfDepth(depth: ExamDepth): readonly CheckName[] {
  return checkNames.filter((check) => depths.indexOf(depthOfCheck[check]) <= depths.indexOf(depth));
}

/**
 * - `not-applicable`: for example the heap of a stopped server.
 * - `unavailable`: a lasting limit, such as no curl or no sudo. It only warns.
 * - `unread`: an answer is missing, and another attempt can get it. `findings` has what the other answers have shown.
 */
export type CheckVerdict = { readonly findings: readonly MemberFinding[] } & (
  | { readonly kind: 'passed' | 'found' | 'not-applicable' | 'unavailable' }
  | { readonly kind: 'unread'; readonly reason: string }
);

export const notApplicable: CheckVerdict = { kind: 'not-applicable', findings: [] };

/** For a limit that the finding of another check explains. */
export const notAvailable: CheckVerdict = { kind: 'unavailable', findings: [] };

export function unreadVerdict(reason: string, findings: readonly MemberFinding[] = []): CheckVerdict {
  return { kind: 'unread', reason, findings };
}

/** The verdict of a check that has run to its end. */
export function verdictFrom(findings: readonly MemberFinding[]): CheckVerdict {
  if (findings.length === 0) return { kind: 'passed', findings };
  return { kind: findings.every(({ effect }) => effect === 'unchecked') ? 'unavailable' : 'found', findings };
}

/** The verdicts of one check. */
export type ByMember = ReadonlyMap<Address, CheckVerdict>;

export type Verdicts = Readonly<Partial<Record<CheckName, ByMember>>>;

export function verdictIn(verdicts: Verdicts, check: CheckName, member: Address): CheckVerdict {
  return verdicts[check]?.get(member) ?? unreadVerdict(`the check '${check}' has not run`);
}

/** Why the first of these checks that is `unread` has no result. Null: all have one. */
export function whyUnread(verdicts: Verdicts, checks: readonly CheckName[], member: Address): string | null {
  return (
    checks.map((check) => verdictIn(verdicts, check, member)).find((verdict) => verdict.kind === 'unread')
      ?.reason ?? null
  );
}

export function findingsIn(verdicts: Verdicts): readonly MemberFinding[] {
  return checkNames.flatMap((check) =>
    [...(verdicts[check]?.values() ?? [])].flatMap(({ findings }) => findings),
  );
}

export const unreadRemedy =
  'check its login and its disks. If it is only slow, raise commandTimeout in the cluster file. More: `succession explain not-read`';

/** The one finding for a member with `unread` verdicts. */
export function unreadFinding(member: Address, reason: string): MemberFinding {
  return memberFinding(
    'not-read',
    member,
    `it was not read, so it can have a defect: ${reason}`,
    unreadRemedy,
  );
}
