// Joins two looks at the members. A running server changes its files, so one look can show a defect that is none. Pure.

import { isDefect, type MemberChecks, type MemberFinding } from '../../engine/contract/member-checks.js';
import {
  verdictFrom,
  checkNames,
  type CheckVerdict,
  type Verdicts,
  type CheckName,
  verdictIn,
  whyUnread,
} from '../../engine/contract/verdict.js';
import type { Address } from '../../model/ensemble.js';

export type MemberState = 'serves' | 'runs' | 'stopped' | 'unknown';

export interface CheckPass extends Pick<MemberChecks, 'dataCompared' | 'znodes'> {
  readonly verdicts: Verdicts;
  /** What each member did. Some rules need a process, or a server that serves. */
  readonly states: ReadonlyMap<Address, MemberState>;
}

/** The members of which an answer is missing. */
export function unreadIn({ verdicts, states }: CheckPass): readonly Address[] {
  const made = checkNames.filter((check) => check in verdicts);
  return [...states.keys()].filter((member) => whyUnread(verdicts, made, member) !== null);
}

/**
 * The look that has read more, or else the second. A defect of either look counts, unless the other one has made that check
 * with the same knowledge, and has not found it.
 */
export function mergePasses(first: CheckPass, second: CheckPass): CheckPass {
  const [main, other] = unreadIn(first).length < unreadIn(second).length ? [first, second] : [second, first];
  const joined = (check: CheckName, member: Address, verdict: CheckVerdict): CheckVerdict => {
    const standing = (look: CheckPass, against: CheckPass): readonly MemberFinding[] =>
      verdictIn(look.verdicts, check, member).findings.filter(
        (one) =>
          !isDefect(one) || !refutes(against, { look, check, member, defect: one }, against === second),
      );
    const own = standing(main, other);
    const kept = standing(other, main).filter(
      (one) => isDefect(one) && !own.some((mine) => isDefect(mine) && mine.code === one.code),
    );
    if (kept.length === 0 && own.length === verdict.findings.length) return verdict;
    const findings = [...kept, ...own.filter(({ code }) => kept.every((one) => one.code !== code))];
    if (verdict.kind === 'unread') return { ...verdict, findings };
    return findings.length === 0 && check === 'service'
      ? verdictIn(other.verdicts, check, member)
      : verdictFrom(findings);
  };
  const verdicts = checkNames.flatMap((check) => {
    const all = [...(main.verdicts[check] ?? [])];
    return all.length === 0
      ? []
      : [[check, new Map(all.map(([member, one]) => [member, joined(check, member, one)]))] as const];
  });
  return { ...main, verdicts: Object.fromEntries(verdicts) };
}

interface FoundDefect {
  readonly look: CheckPass;
  readonly check: CheckName;
  readonly member: Address;
  readonly defect: MemberFinding;
}

/** These checks are about the sockets of a process. Their defects end with it. */
const aboutSockets: readonly CheckName[] = ['election-port', 'peers', 'service'];

function refutes(other: CheckPass, { look, check, member, defect }: FoundDefect, isLater: boolean): boolean {
  const { kind, findings } = verdictIn(other.verdicts, check, member);
  const state = other.states.get(member);
  // Most checks compare members. Example: a look that has not read zk2 can't refute that zk2 fails to reach zk1.
  const knowsLess = unreadIn(other).some((host) => !unreadIn(look).includes(host));
  if (knowsLess || findings.some(({ code }) => code === defect.code)) return false;
  if (aboutSockets.includes(check) && isLater && state === 'stopped') return true;
  if (kind !== 'passed' && kind !== 'found') return false;
  // Each look can read other znodes, and a client can overwrite one that has differed.
  if (check === 'same-data' && look.dataCompared === 'znodes') return false;
  if (check === 'same-data' && other.dataCompared !== look.dataCompared && other.dataCompared !== 'digests')
    return false;
  return check === 'service' || state === look.states.get(member) || (isLater && state === 'serves');
}
