// No finding advises a command that could erase the only copy of a write. Pure.

import {
  hasOtherHistory,
  mayHaveOnlyCopy,
  type MemberFinding,
  needsRebuild,
  withRemedy,
} from '../../engine/contract/member-checks.js';

/** The commands of the other checks start or rebuild a member. */
export function withoutHarmfulAdvice(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  return findings.map((finding) => {
    const history = findings.find(
      (one) =>
        one.host === finding.host &&
        (hasOtherHistory(one) || (needsRebuild(finding) && mayHaveOnlyCopy(one))),
    );
    return history === undefined || hasOtherHistory(finding) || finding.commands === undefined
      ? finding
      : withRemedy(finding, `first decide which data are right: see ${history.code}`);
  });
}
