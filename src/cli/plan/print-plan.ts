// Prints plans.

import { joinLines } from '../../model/visible.js';
import { measuredTimes } from '../../operations/history/measured-times.js';
import { checklistHtml, planHtml } from '../../output/html/plan-page.js';
import { planMarkdown } from '../../output/plan/change-request.js';
import { checklistDocument } from '../../output/plan/checklist-document.js';
import { planText } from '../../output/plan/plan-document.js';
import type { SummaryContext } from '../../output/plan/summary-context.js';
import { summaryLines } from '../../output/plan/summary.js';
import type { Palette } from '../../output/text/palette.js';
import type { Plan } from '../../planner/plan.js';
import type { Checklist } from '../../platforms/contract/checklist.js';
import { printResult, viewsOf } from '../terminal/print-result.js';
import type { CommandContext } from '../terminal/terminal.js';

/** Prints a plan, with durations of earlier runs. As text it fits a screen, unless `--details` is given. */
export async function printPlan(
  context: CommandContext,
  plan: Plan,
  about: Omit<SummaryContext, 'measured' | 'columns'>,
): Promise<void> {
  const measured = context.output === 'json' ? null : await measuredTimes(context.home, plan);
  const obstacles = (about.notReady ?? []).map((obstacle) => `Not ready: ${obstacle}`);
  const later = (about.laterCommands ?? []).map(({ purpose, command }) => `${purpose}: ${command}`);
  if (context.output !== 'text') context.say(...obstacles, ...(about.notes ?? []), ...later);
  printResult(context, plan, {
    text: (value, palette, columns) => planView(context, value, palette, { ...about, measured, columns }),
    markdown: (value) => planMarkdown(value, measured),
    html: (value) => planHtml(value, measured),
  });
}

/** Prints a plan as a checklist. As JSON, it prints the plan that the checklist follows. */
export function printChecklist(
  context: CommandContext,
  plan: Plan,
  checklist: Checklist,
  { notes = [], notReady = [] }: Pick<SummaryContext, 'notes' | 'notReady'>,
): void {
  context.warn(...notReady.map((obstacle) => `Not ready: ${obstacle}`), ...notes);
  const document = checklistDocument(plan, checklist);
  printResult(context, plan, { ...viewsOf(document), html: () => checklistHtml(plan, document) });
}

/** Shows on standard error what a run will do, before it starts. */
export async function showPlan(
  context: CommandContext,
  plan: Plan,
  about: Pick<
    SummaryContext,
    'assumesHealth' | 'notReady' | 'correction' | 'laterCommands' | 'agentCount'
  > & {
    readonly notes: readonly string[];
  },
): Promise<void> {
  const { terminal, palette } = context;
  terminal.spare(plan);
  if (context.output === 'json' && !terminal.canPrompt) return context.say(...about.notes);
  if (context.quiet && !terminal.canPrompt) return;
  const measured = await measuredTimes(context.home, plan);
  const { columns } = terminal.size();
  terminal.err(`${planView(context, plan, palette, { ...about, measured, columns })}\n`);
}

/** The summary, or with `--details` the whole plan. Ends in a line break. */
export function planView(
  { details }: CommandContext,
  plan: Plan,
  palette: Palette,
  about: SummaryContext,
): string {
  return details ? planText(plan, palette, about) : `${joinLines(summaryLines(plan, palette, about))}\n`;
}
