// What the checks of the members find. `status`, `plan` and `apply` use the same checks.

import type * as z from 'zod';
import type { Address } from '../../model/ensemble.js';
import { formatList } from '../../model/wording.js';
import { checkEffects, type CheckCode, effectOfCode, listCodes } from './check-codes.js';
import type {
  memberChecksSchema,
  memberFindingSchema,
  remainingDefectSchema,
} from './member-check-schemas.js';
import { clusterOptionFor, type OfferedCommand } from './next-command.js';

export type MemberFinding = Readonly<z.infer<typeof memberFindingSchema>>;

export type MemberChecks = Readonly<z.infer<typeof memberChecksSchema>>;

export type RemainingDefect = Readonly<z.infer<typeof remainingDefectSchema>>;

/** An instruction for work by hand, or commands of Succession without their option `--cluster`. */
export type Remedy =
  string | { readonly repair: 'rebuild' | 'other'; readonly commands: readonly OfferedCommand[] };

/** What the check `code` has found on `host`. */
export function memberFinding(
  code: CheckCode,
  host: Address | null,
  seen: string,
  remedy: Remedy,
  log: readonly string[] = [],
): MemberFinding {
  return withRemedy({ code, effect: effectOfCode[code], host, seen, log }, remedy);
}

export function withRemedy(
  { code, effect, host, seen, log, changes }: Omit<MemberFinding, 'remedy'>,
  remedy: Remedy,
): MemberFinding {
  if (typeof remedy === 'string') return { code, effect, host, seen, remedy, log };
  const text = remedy.commands.map(({ purpose, command }) => `${purpose}: ${command}`).join(' or ');
  return { code, effect, host, seen, remedy: text, ...remedy, ...(changes && { changes }), log };
}

/** The same finding, with `edit` applied to each command of its remedy. */
export function withEditedCommands(
  finding: MemberFinding,
  edit: (offered: OfferedCommand) => OfferedCommand,
): MemberFinding {
  const { commands, repair = 'other' } = finding;
  if (commands === undefined) return finding;
  return { ...finding, ...withRemedy(finding, { repair, commands: commands.map(edit) }) };
}

/** The same finding, whose commands name this cluster file. */
export function withClusterFile(finding: MemberFinding, clusterFile: string): MemberFinding {
  const option = clusterOptionFor(clusterFile);
  return withEditedCommands(finding, (offered) => ({ ...offered, command: offered.command + option }));
}

/** Whether the remedy is to erase the member's disk, and to copy the data of the others. */
export function needsRebuild({ repair }: MemberFinding): boolean {
  return repair === 'rebuild';
}

/** Whether the finding's host has other data, and nothing shows that the others have all its writes. */
export function mayHaveOnlyCopy(finding: MemberFinding): boolean {
  return finding.effect === 'other-data' && !needsRebuild(finding);
}

/** The check `code` could not be made on `host`. */
export function unchecked(
  code: CheckCode,
  host: Address | null,
  seen: string,
  remedy: string,
): MemberFinding {
  return { code, effect: 'unchecked', host, seen, remedy, log: [] };
}

/** Whether the ensemble can't rely on this member after a failure. */
export function weakensMember({ effect }: MemberFinding): boolean {
  return effect === 'other-data' || effect === 'no-election' || effect === 'no-vote' || effect === 'no-start';
}

/** Whether the disk of the finding's host has acknowledged writes that the ensemble does not serve. */
export function hasOtherHistory({ code, effect, host }: MemberFinding): boolean {
  return (code === 'newer-data' || code === 'former-data') && effect !== 'unchecked' && host !== null;
}

export function isListFault({ code }: MemberFinding): boolean {
  return listCodes.includes(code);
}

/** Whether the server's own log says that it refuses the leader, because it has accepted a later epoch (`Learner`). */
export function hasLaterEpoch({ log }: MemberFinding): boolean {
  // oxlint-disable-next-line no-restricted-properties -- reads a line of ZooKeeper, and no sentence of ours
  return log.some((line) => /is less than (?:our )?accepted/.test(line));
}

/** Whether the finding can keep a run from beginning. */
export function isDefect(finding: MemberFinding): boolean {
  return weakensMember(finding) || finding.effect === 'no-run';
}

/** What could not be compared between the servers and their files, such as `zk1 and zk2, zoo.cfg has changed …`. */
export function notComparedWords({ notCompared = [] }: Pick<MemberChecks, 'notCompared'>): readonly string[] {
  return [...new Set(notCompared.map(({ seen }) => seen))].map(
    (seen) => `${formatList(notCompared.flatMap((one) => (one.seen === seen ? one.host : [])))}, ${seen}`,
  );
}

export function worstFirst(findings: readonly MemberFinding[]): readonly MemberFinding[] {
  return findings.toSorted((a, b) => checkEffects.indexOf(a.effect) - checkEffects.indexOf(b.effect));
}
