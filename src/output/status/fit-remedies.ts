// Each check sees only one member. This corrects its remedy where the state of the whole ensemble contradicts it.

import type { CheckCode } from '../../engine/contract/check-codes.js';
import {
  isListFault,
  type MemberChecks,
  type MemberFinding,
  needsRebuild,
  withEditedCommands,
  withRemedy,
} from '../../engine/contract/member-checks.js';
import { withAllowedRemedy } from './forbidden-commands.js';
import type { ClusterStatus, MemberStatus } from './status-schema.js';
import { mayServe } from './verdict.js';

/** A change stops and empties members on purpose. The advice to start such a member could give two servers one id. */
const usualInChange: readonly CheckCode[] = ['cause-unknown', 'no-data', 'waits-for-others'];

/** Whether the unfinished run has stopped, and has left no member down. A stopped member is then not its work. */
export function isRunAtRest({ openRun }: ClusterStatus): boolean {
  return openRun?.state === 'stopped' && openRun.isAtRest === true;
}

/** The checks, with remedies that work in this state of the cluster. */
export function withFittingRemedies(status: ClusterStatus, checks: MemberChecks): MemberChecks {
  const hasRun = status.run !== null || status.change !== undefined;
  const isChanging = (hasRun && !isRunAtRest(status)) || status.lists !== undefined;
  const findings = checks.findings.filter(({ code }) => !isChanging || !usualInChange.includes(code));
  return {
    ...checks,
    findings: findings.map((finding) =>
      withAllowedRemedy(findings, fitted(status, unlessUnread(status, finding, findings))),
    ),
  };
}

/** Such a disk can have the only copy of a write. A server that hangs is unread because of its client port. */
export function hasUnreadDisk(member: MemberStatus, findings: readonly MemberFinding[]): boolean {
  return (
    findings.some(({ code, host }) => code === 'not-read' && host === member.address) && !mayServe(member)
  );
}

/** A start can erase data too, as a rebuild does. And only all running members together show which one has other data. */
function unlessUnread(
  { members }: ClusterStatus,
  finding: MemberFinding,
  all: readonly MemberFinding[],
): MemberFinding {
  const { code, host } = finding;
  const unread = members.find((member) =>
    member.address === host
      ? hasUnreadDisk(member, all)
      : code === 'data-differ' && mayServe(member) && member.idle !== true,
  );
  return unread !== undefined && (needsRebuild(finding) || code === 'cause-unknown')
    ? withRemedy(finding, `repeat the command when ${unread.address} can be read`)
    : finding;
}

/** `apply` is refused without a quorum, while a run holds the lock, and while the server lists differ. */
function fitted({ writes, run, lists }: ClusterStatus, finding: MemberFinding): MemberFinding {
  const { code, commands, effect } = finding;
  if (commands !== undefined && lists !== undefined && effect === 'advice')
    return withRemedy(
      finding,
      'first give all members one server list. `succession status` then prints the command',
    );
  if (
    commands === undefined ||
    isListFault(finding) ||
    code === 'newer-data' ||
    code === 'former-data' ||
    (writes === 'yes' && run === null)
  )
    return finding;
  if (code === 'cause-unknown')
    return withRemedy(finding, 'it has data, so start its service by hand. `apply` needs a quorum');
  const condition = writes === 'yes' ? `after the end of run ${run}` : 'when a quorum serves';
  return withEditedCommands(finding, ({ command, purpose }) => ({
    command,
    purpose: `${purpose} (only ${condition})`,
  }));
}
