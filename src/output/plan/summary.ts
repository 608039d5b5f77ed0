// The short plan: verdict, warnings, change, figures and the next command. What is true of every run is in plan-document.ts.

import { countWords } from '../../model/wording.js';
import { handoverRules } from '../../planner/client-impact.js';
import { confirmedRisks } from '../../planner/confirmed-risks.js';
import { upgradeWarnings } from '../../planner/findings/release-change-findings.js';
import type { Plan } from '../../planner/plan.js';
import { blocksText } from '../text/document-text.js';
import { type Block, type Inline, list, paragraph, span } from '../text/document.js';
import type { Palette } from '../text/palette.js';
import { textColumns } from '../text/wrapped.js';
import { handoverBlocks } from './client-wording.js';
import { confirmedRiskText } from './confirmed-risk-text.js';
import { shortFigures } from './figures.js';
import { refusalBlocks, remediesOf } from './refusal.js';
import { onlyStageLine, settingsTable, stageTable } from './stage-table.js';
import type { SummaryContext } from './summary-context.js';
import { verdictBlocks } from './verdict-blocks.js';
import { wipeSentences } from './wording.js';

/** A refusal has no more lines, and a plan for up to nine members has none besides its warnings. */
export const summaryLimit = 25;

/** A table has no more rows. */
const maxRows = 9;

type Text = (...blocks: readonly Block[]) => readonly string[];

/** Only commands and a connection string, which people copy, can be wider than the window. */
export function summaryLines(plan: Plan, palette: Palette, about: SummaryContext = {}): readonly string[] {
  const { notReady = [], next = null, laterCommands = [], variants = [], columns = textColumns } = about;
  const text: Text = (...blocks) => blocksText(blocks, '', palette, columns);
  const when = notReady.length > 0 ? ' when all is ready' : '';
  const commands = [
    ...laterCommands,
    ...variants,
    ...(next === null ? [] : [{ ...next, purpose: `${next.purpose}${when}` }]),
  ].flatMap(({ purpose, command }) => [...text(paragraph(`${purpose}:`)), `  ${command}`]);
  const end = commands.length === 0 ? [] : ['', ...commands];
  return plan.stages.length > 0
    ? [...plannedLines(plan, about, text), ...end]
    : [...refusalLines(plan, about, text, summaryLimit - end.length), ...end];
}

function plannedLines(plan: Plan, about: SummaryContext, text: Text): readonly string[] {
  const { notes = [], correction } = about;
  const ofUpgrade = upgradeWarnings(plan).map(({ rule, message, remedy }) =>
    rule === 'upgrade-notes' ? `${message} ${remedy}` : message,
  );
  const ofHosts = notes.filter((note) => note !== correction?.note);
  const warnings = new Set([...ofUpgrade, ...ofHosts, ...warningsOf(plan)]);
  const settings = settingsTable(plan, maxRows);
  const change = settings ?? (plan.stages.length > 1 ? stageTable(plan, 'short', maxRows) : null);
  return [
    ...text(
      ...verdictBlocks(plan, about, 'short'),
      ...handoverBlocks(plan, plan.expected.withoutMesosLeaderMs === undefined ? 'full' : 'short'),
      list([...warnings].map(warning)),
    ),
    '',
    ...text(change ?? list([onlyStageLine(plan)]), list(shortFigures(plan, about))),
  ];
}

/** Lines that a long counterexample leaves for what helps. */
const leastHelp = 6;

function refusalLines(
  plan: Plan,
  { notes = [] }: SummaryContext,
  text: Text,
  limit: number,
): readonly string[] {
  const items = [...notes.map((note) => list([warning(note)])), ...remediesOf(plan)].map((one) => text(one));
  const top = shortest(
    (events) => text(...refusalBlocks(plan, events)),
    limit - Math.min(items.flat().length, leastHelp),
  );
  return [...top, ...fitting(items, limit - top.length)];
}

/** The most events whose text fits, or the fewest. */
function shortest(textOf: (count: number) => readonly string[], limit: number): readonly string[] {
  for (let count = limit; count > 2; count -= 1) {
    const lines = textOf(count);
    if (lines.length <= limit) return lines;
  }
  return textOf(2);
}

/** As many items as fit, and the number of the others. */
function fitting(items: readonly (readonly string[])[], limit: number): readonly string[] {
  if (items.flat().length <= limit) return items.flat();
  const count = items.findIndex((_, index) => items.slice(0, index + 1).flat().length >= limit);
  return [...items.slice(0, count).flat(), `… ${items.length - count} more: add --details`];
}

/** The first lines say it already. */
const saidAbove: readonly string[] = [
  'quorum-gap',
  'full-stop',
  'low-failure-tolerance',
  'unproved',
  ...handoverRules,
];

function warningsOf(plan: Plan): readonly string[] {
  const lost = confirmedRisks(plan).filter((risk) => risk.kind === 'gone');
  const findings = plan.findings.filter(
    (one) =>
      one.severity === 'warning' && !saidAbove.includes(one.rule) && !upgradeWarnings(plan).includes(one),
  );
  const inferred = plan.findings.filter(({ rule }) => rule === 'enterprise-inferred').length;
  return [
    ...wipeSentences(plan),
    ...lost.map(confirmedRiskText),
    ...findings.map(({ message }) => message),
    ...(inferred > 0
      ? [
          `The plan relies on ${countWords(inferred, 'unpublished fact')} about DC/OS Enterprise: --details has a check for each.`,
        ]
      : []),
  ];
}

function warning(text: string): Inline {
  return [span('warn', 'Warning'), `: ${text}`];
}
