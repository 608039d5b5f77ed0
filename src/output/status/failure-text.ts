// Failures and findings as lines for a terminal. The lines are not wrapped: people copy commands from them.

import type { Advice } from '../../engine/contract/advise.js';
import { offer, type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import type { Finding } from '../../planner/plan.js';
import type { Failure, FailureSummary } from '../../engine/contract/failure.js';
import { taskKinds, taskTraits } from '../../engine/contract/task-kinds.js';
import { seenLines } from '../../engine/journal/event-wording.js';
import { canRollBack } from '../../engine/journal/can-roll-back.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { capital, withoutFullStop } from '../../model/wording.js';
import type { RunReport } from '../report/report.js';
import { type Block, paragraph, verbatim } from '../text/document.js';
import type { Palette } from '../text/palette.js';

/** Who must act on a failure. */
export const responsibleWords: Readonly<Record<Failure['responsible'], string>> = {
  operator: 'you',
  cluster: 'the operators of the hosts',
  tool: 'the maintainers of succession',
};

/** An unfinished run that `resume` can continue. */
export interface ContinuableRun {
  readonly run: string;
  readonly canRollBack: boolean;
  /** The pods that a rollback would release. */
  readonly held?: readonly string[];
}

export function continuable(state: RunState): ContinuableRun {
  return { run: state.run, canRollBack: canRollBack(state) };
}

/** The run, when it is stopped and can be continued. */
export function openRun(state: RunState): ContinuableRun | undefined {
  return isContinuable(state) ? continuable(state) : undefined;
}

/** As {@link openRun}, from the report of the run. */
export function openRunIn(report: RunReport): ContinuableRun | undefined {
  return isContinuable(report) ? { run: report.run, canRollBack: report.canRollBack ?? true } : undefined;
}

function isContinuable({ status, simulation }: RunState | RunReport): boolean {
  return status === 'stopped' && simulation === null;
}

/** The lines of a failure, evidence and remedy included. `run`: the stopped run, when it can be continued. */
export function failureLines(failure: Failure, palette: Palette, run?: ContinuableRun): readonly string[] {
  const commands = nextCommands(failure, run).map(({ command, purpose }) => `${purpose}: ${command}`);
  const next = [...corrections(failure), ...commands];
  const seen = seenLines(failure);
  return [
    `${palette.bad('Stopped')} (${failure.code}): ${failure.message}`,
    ...(seen.length === 0 ? [] : ['  seen:', ...seen.map((line) => `    ${line}`)]),
    `  expected: ${failure.expected}`,
    ...(next.length === 0 ? [] : ['  next:', ...next.map((line) => `    ${line}`)]),
    `  more: ${spell({ kind: 'explain', code: failure.code })}`,
  ];
}

/** The commands that help after a stop or a pause. `run`: the run, when it can be continued. */
export function nextCommands(
  { commands = [] }: Pick<FailureSummary, 'commands'>,
  open?: ContinuableRun,
): readonly OfferedCommand[] {
  if (open === undefined) return commands;
  const { run, held = [] } = open;
  const release =
    held.length === 0
      ? ''
      : `, and release ${held.join(' and ')} with ${held.length === 1 ? 'its' : 'their'} data`;
  const condition = commands.length === 0 ? '' : 'if you have corrected the cause instead, ';
  const plain = [
    offer({ kind: 'resume', run }, `${condition}continue`),
    ...(open.canRollBack ? [offer({ kind: 'rollback', run }, `${condition}roll back${release}`)] : []),
  ];
  return [
    ...commands,
    ...plain.filter(({ command }) => commands.every((other) => other.command !== command)),
  ];
}

/** The commands of a report or of the dashboard, the last of which explains the failure. */
export function commandsAfterFailure(failure: Failure, open?: ContinuableRun): readonly OfferedCommand[] {
  const explain = offer({ kind: 'explain', code: failure.code }, 'explain the failure');
  return [...nextCommands(failure, open), explain];
}

/** What to correct after a failure, an instruction each. */
export function corrections({ code, next, ignoredAs }: FailureSummary): readonly string[] {
  const isIgnorable = taskKinds.some((kind) => kind === code && taskTraits[kind].ignorable === true);
  return isIgnorable
    ? [...next, `or continue in spite of this failure: add --ignore ${ignoredAs ?? code}`]
    : next;
}

/** Instructions as running text, without the last full stop. Some are whole sentences, and others are clauses. */
export function instructionsText(next: readonly string[]): string {
  return next.map((text, index) => withoutFullStop(index === 0 ? text : capital(text))).join('. ');
}

export function findingLines(finding: Finding, palette: Palette): readonly string[] {
  const paint =
    finding.severity === 'error' ? palette.bad : finding.severity === 'warning' ? palette.warn : palette.dim;
  return [
    `${paint(finding.severity)} ${finding.rule} (${finding.subject}): ${finding.message}`,
    ...(finding.remedy === '' ? [] : [`  ${finding.remedy}`]),
  ];
}

/** Each command on a line of its own, below its purpose. */
export function commandBlocks(commands: readonly Advice[]): readonly Block[] {
  return commands.flatMap(({ command, purpose, before = [] }) => [
    paragraph(`${capital(purpose)}:`),
    verbatim([...before, command].map((line) => `  ${line}`)),
  ]);
}
