// Failures and findings as lines for a terminal. A command is never wrapped: people copy it.

import type { Advice } from '../../engine/contract/advise.js';
import { offer, type OfferedCommand, spell } from '../../engine/contract/next-command.js';
import type { Finding } from '../../planner/plan.js';
import type { Failure, FailureSummary } from '../../engine/contract/failure.js';
import { type IgnoredName, taskKinds, taskTraits } from '../../engine/contract/task-kinds.js';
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

/** Breaks a text into lines, as `wrapped` does, which the dashboard can't load. */
export type Wrap = (text: string, rest: string, first: string) => readonly string[];

const unwrapped: Wrap = (text, _, first) => [first + text];

/** The lines of a failure: cause, evidence, and last the commands. `run`: the stopped run, when it can be continued. */
export function failureLines(
  failure: Failure,
  palette: Palette,
  run?: ContinuableRun,
  wrap: Wrap = unwrapped,
): readonly string[] {
  const word =
    failure.isPlanned === true ? palette.warn('Paused') : `${palette.bad('Stopped')} (${failure.code})`;
  return linesAfter(word, failure, run, wrap);
}

/** As {@link failureLines}, for a command that has begun no run. */
export function refusalLines(failure: Failure, palette: Palette, wrap: Wrap = unwrapped): readonly string[] {
  return linesAfter(
    `${palette.bad('Refused')}, and nothing was changed (${failure.code})`,
    failure,
    undefined,
    wrap,
  );
}

function linesAfter(
  word: string,
  failure: Failure,
  run: ContinuableRun | undefined,
  wrap: Wrap,
): readonly string[] {
  const fit = (indent: string, text: string): readonly string[] => wrap(text, `${indent}  `, indent);
  const next = [
    ...corrections(failure, run).flatMap((text) => fit('    ', text)),
    ...commandLines(waysOn(failure, run), '    ', wrap),
  ];
  const seen = seenLines(failure).flatMap((line) => fit('    ', line));
  return [
    ...wrap(`${word}: ${failure.message}`, '    ', ''),
    ...(seen.length === 0 ? [] : ['  seen:', ...seen]),
    ...(failure.isPlanned === true
      ? []
      : [
          ...fit('  ', `expected: ${failure.expected}`),
          `  more: ${spell({ kind: 'explain', code: failure.code })}`,
        ]),
    ...(next.length === 0 ? [] : ['  next:', ...next]),
  ];
}

/** Each command after its purpose, or below it if the line would be too wide. */
export function commandLines(
  commands: readonly OfferedCommand[],
  indent: string,
  wrap: Wrap,
): readonly string[] {
  return commands.flatMap(({ command, purpose }) => {
    const fits = wrap(`${purpose}: ${command}`, indent, indent).length === 1;
    return fits
      ? `${indent}${purpose}: ${command}`
      : [...wrap(`${purpose}:`, indent, indent), `${indent}  ${command}`];
  });
}

/** The commands that help after a stop or a pause. `run`: the run, when it can be continued. */
export function nextCommands(
  { commands = [], isPlanned }: Pick<FailureSummary, 'commands' | 'isPlanned'>,
  open?: ContinuableRun,
): readonly OfferedCommand[] {
  if (open === undefined) return commands;
  const { run, held = [] } = open;
  const release =
    held.length === 0
      ? ''
      : `, and release ${held.join(' and ')} with ${held.length === 1 ? 'its' : 'their'} data`;
  const isOnlyWay = commands.length === 0 || commands[0]?.command === spell({ kind: 'resume', run });
  const back = isOnlyWay || isPlanned === true ? 'roll back' : 'or correct the cause, and then roll back';
  const plain = [
    // Without the option that ends a planned wait, the run would only wait again.
    ...(isPlanned === true
      ? []
      : [offer({ kind: 'resume', run }, isOnlyWay ? 'continue' : 'or correct the cause, and then continue')]),
    ...(open.canRollBack ? [offer({ kind: 'rollback', run }, `${back}${release}`)] : []),
  ];
  return [
    ...commands,
    ...plain.filter(({ command }) => commands.every((other) => other.command !== command)),
  ];
}

/** The commands of a report or of the dashboard, the last of which explains the failure. */
export function commandsAfterFailure(failure: Failure, open?: ContinuableRun): readonly OfferedCommand[] {
  const explain = offer({ kind: 'explain', code: failure.code }, 'explain the failure');
  return [...waysOn(failure, open), explain];
}

/** Null: the operator can't ignore this failure. */
function ignorableAs({ code, ignoredAs }: FailureSummary): IgnoredName | null {
  const kind = taskKinds.find((one) => one === code && taskTraits[one].ignorable === true);
  return kind === undefined ? null : (ignoredAs ?? kind);
}

/** {@link nextCommands}, and last the one that ignores the failure. */
function waysOn(failure: Failure, open?: ContinuableRun): readonly OfferedCommand[] {
  const [commands, name] = [nextCommands(failure, open), ignorableAs(failure)];
  if (open === undefined || name === null || failure.isPlanned === true) return commands;
  const ignoring = offer(
    { kind: 'resume', run: open.run, consent: `--ignore ${name}` },
    'or continue in spite of this failure',
  );
  return commands.some(({ command }) => command === ignoring.command) ? commands : [...commands, ignoring];
}

/** What to correct after a failure, an instruction each. An `open` run has a command in place of the last one. */
export function corrections(failure: FailureSummary, open?: ContinuableRun): readonly string[] {
  const name = ignorableAs(failure);
  return name === null || open !== undefined
    ? failure.next
    : [...failure.next, `or continue in spite of this failure: add --ignore ${name}`];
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
