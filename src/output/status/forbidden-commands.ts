// `status` offers no command that its own findings forbid. All its advice and all its remedies pass this rule. Pure.

import type { Advice } from '../../engine/contract/advise.js';
import {
  isListFault,
  type MemberFinding,
  withEditedCommands,
  withRemedy,
} from '../../engine/contract/member-checks.js';
import { commandInText } from '../../model/command-in-text.js';

/** The commands that begin a run. */
type RunKind = 'resize' | 'change' | 'recovery';

/** `never`: the command is not the way. `later`: it works after the remedy of the finding. */
type Ban = 'never' | 'later';

function banOf(finding: MemberFinding, run: RunKind): Ban | null {
  const { code, effect, host } = finding;
  if (isListFault(finding)) return run === 'recovery' ? null : 'never';
  // Also while the operator is paused.
  if (code === 'operator-owned' && run === 'resize') return 'never';
  if (effect !== 'no-run') return null;
  // A change of the size is how such lists become one.
  if (code === 'other-list') return run === 'resize' ? null : 'later';
  // A run can give up a single host, or repair it.
  return host === null ? 'later' : null;
}

/* oxlint-disable no-restricted-properties -- reads the commands in a text, and no sentence */
function runsIn(text: string): readonly RunKind[] {
  return [...text.matchAll(commandInText)].flatMap(([command, name]): readonly RunKind[] => {
    if (command.includes(' --dry-run') && !command.includes(' --replicas')) return [];
    if (name === 'apply') return [command.includes(' --replicas') ? 'resize' : 'change'];
    return name === 'recover' ? ['recovery'] : [];
  });
}
/* oxlint-enable no-restricted-properties */

/** The finding that forbids a command in this text in this way. */
function forbidding(findings: readonly MemberFinding[], text: string, ban: Ban): MemberFinding | undefined {
  const runs = runsIn(text);
  return findings.find((finding) => runs.some((run) => banOf(finding, run) === ban));
}

function withCondition<Offered extends Advice>(
  findings: readonly MemberFinding[],
  offered: Offered,
): Offered {
  const obstacle = forbidding(findings, offered.command, 'later');
  if (obstacle === undefined) return offered;
  return { ...offered, purpose: `first follow the remedy of ${obstacle.code}. Then, ${offered.purpose}` };
}

export function allowedCommands(
  findings: readonly MemberFinding[],
  advice: readonly Advice[],
): readonly Advice[] {
  return advice
    .filter(({ command }) => forbidding(findings, command, 'never') === undefined)
    .map((offered) => withCondition(findings, offered));
}

export function withAllowedRemedy(all: readonly MemberFinding[], finding: MemberFinding): MemberFinding {
  const others = all.filter(({ code }) => code !== finding.code);
  const ban = forbidding(others, finding.remedy, 'never');
  if (ban !== undefined) return withRemedy(finding, `first see ${ban.code}, which forbids the usual command`);
  if (finding.commands !== undefined)
    return withEditedCommands(finding, (offered) => withCondition(others, offered));
  const obstacle = forbidding(others, finding.remedy, 'later');
  return obstacle === undefined
    ? finding
    : { ...finding, remedy: `first follow the remedy of ${obstacle.code}. Then, ${finding.remedy}` };
}
