// What the checks of the members find. `status`, `plan` and `apply` use the same checks.

import * as z from 'zod';
import type { Address } from '../../model/ensemble.js';
import { offeredCommandSchema } from './lost-member-schemas.js';
import { clusterOptionFor, type OfferedCommand } from './next-command.js';

/**
 * What a finding means, the worst first.
 *
 * - `other-data`: the member has other data than the rest.
 * - `no-election`: the member would not survive the next election, and would not start again.
 * - `no-start`: the member would not start again, or would start without a part of its data.
 * - `no-run`: the member is healthy, but Succession can't change or observe it.
 * - `cause`: why a member does not serve.
 * - `advice`: it works today, and can cause trouble later.
 * - `unchecked`: the check could not be made, so its result is unknown.
 */
export const checkEffects = [
  'other-data',
  'no-election',
  'no-start',
  'no-run',
  'cause',
  'advice',
  'unchecked',
] as const;

export type CheckEffect = (typeof checkEffects)[number];

/** The code of each check is stable. `../failures/check-pages.ts` explains them. */
const effectOfCode = {
  'newer-data': 'other-data',
  'data-differ': 'other-data',
  'data-unwritable': 'no-election',
  'disk-full': 'no-election',
  'program-missing': 'no-start',
  'files-differ': 'no-start',
  'key-store': 'no-start',
  'epoch-files': 'no-start',
  'damaged-data': 'no-start',
  'large-transaction': 'no-start',
  'no-snapshot': 'no-start',
  'own-address': 'no-start',
  'no-right': 'no-run',
  'no-answer': 'no-run',
  'unsupported-setting': 'no-run',
  'not-serving': 'cause',
  'no-data': 'cause',
  'waits-for-others': 'cause',
  'cause-unknown': 'cause',
  'bad-release': 'advice',
  'certificate-ends': 'advice',
  'disk-low': 'advice',
  'no-autopurge': 'advice',
  'data-in-tmp': 'advice',
  'small-heap': 'advice',
  'program-changed': 'advice',
  'members-differ': 'advice',
  'even-voters': 'advice',
} as const satisfies Readonly<Record<string, CheckEffect>>;

export type CheckCode = keyof typeof effectOfCode;

export function isCheckCode(code: string): code is CheckCode {
  return Object.hasOwn(effectOfCode, code);
}

export const checkCodes: readonly CheckCode[] = Object.keys(effectOfCode).filter(isCheckCode);

const memberFindingSchema = z.object({
  code: z.enum(checkCodes),
  effect: z.enum(checkEffects),
  /** Null: the finding is about the whole ensemble. */
  host: z.string().nullable(),
  /** The evidence. */
  seen: z.string(),
  /** What to do, as an instruction. */
  remedy: z.string(),
  /** The commands of Succession that `remedy` consists of. Absent: the remedy is work by hand. */
  commands: z.array(offeredCommandSchema).readonly().optional(),
  /** What `commands` do: `rebuild` erases the disk of `host`, and copies the data of the others. */
  repair: z.enum(['rebuild', 'other']).optional(),
  /** Lines of the server's log that show it. */
  log: z.array(z.string()).readonly(),
});

export type MemberFinding = Readonly<z.infer<typeof memberFindingSchema>>;

/** The result of all checks. */
export const memberChecksSchema = z.object({
  /** Whether the checks have also read the newest snapshot and the transaction logs of each member. */
  isDeep: z.boolean(),
  /** What was compared between the members. Equal counts of nodes do not prove equal data. */
  dataCompared: z.enum(['digests', 'node-counts', 'nothing']),
  /** The worst first. */
  findings: z.array(memberFindingSchema).readonly(),
});

export type MemberChecks = Readonly<z.infer<typeof memberChecksSchema>>;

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

/** The same finding with another remedy. */
export function withRemedy(
  { code, effect, host, seen, log }: Omit<MemberFinding, 'remedy'>,
  remedy: Remedy,
): MemberFinding {
  if (typeof remedy === 'string') return { code, effect, host, seen, remedy, log };
  const text = remedy.commands.map(({ purpose, command }) => `${purpose}: ${command}`).join(' or ');
  return { code, effect, host, seen, remedy: text, ...remedy, log };
}

/** The same finding, with `edit` applied to each command of its remedy. */
export function withEditedCommands(
  finding: MemberFinding,
  edit: (offered: OfferedCommand) => OfferedCommand,
): MemberFinding {
  const { commands, repair = 'other' } = finding;
  return commands === undefined ? finding : withRemedy(finding, { repair, commands: commands.map(edit) });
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
  return effect === 'other-data' || effect === 'no-election' || effect === 'no-start';
}

/** Whether the finding can keep a run from beginning. */
export function isDefect(finding: MemberFinding): boolean {
  return weakensMember(finding) || finding.effect === 'no-run';
}
