// The report of a run as a document. Text, Markdown and HTML are views of it.

import { spell } from '../../engine/contract/next-command.js';
import { joinLines } from '../../model/visible.js';
import { capital, moment } from '../../model/wording.js';
import { planFingerprint } from '../plan/fingerprint.js';
import { programWords, seenLines } from '../../engine/journal/event-wording.js';
import {
  commandBlocks,
  commandLines,
  commandsAfterFailure,
  corrections,
  failureLines,
  nextCommands,
  openRunIn,
  type Wrap,
} from '../status/failure-text.js';
import { documentMarkdown } from '../text/document-markdown.js';
import { documentPieces } from '../text/document-text.js';
import {
  type Document,
  list,
  paragraph,
  pictured,
  reference,
  type Section,
  section,
  span,
  table,
} from '../text/document.js';
import { hostText, withValuesAsCode } from '../text/exact-text.js';
import type { Palette } from '../text/palette.js';
import { textColumns, wrapped } from '../text/wrapped.js';
import { buildReportBody, type ReportSources } from './report-body.js';
import { outcomeWords, reportFacts, reportTopics } from './report-facts.js';
import { effectsSection } from './process-effects.js';
import { hostsSection } from './report-hosts.js';
import {
  availabilitySection,
  configurationSection,
  eventsSection,
  lostWritesSection,
  stagesSection,
  stepsSection,
  tasksSection,
} from './report-sections.js';
import type { RunReport } from './report.js';
import { backupSection, undoCommand } from './backup-section.js';
import { serverListLines, serverListSection } from './server-list-values.js';
import { recoverySections } from '../recovery/recovery-report.js';
import { toDoBlocks, toDoSections } from './to-do-sections.js';
import { restoreSections } from '../restore/restore-report.js';
import { isInShortReport, summaryOf, type ReportTopic, usualFactsOf } from './weights.js';

/** Puts the journal, its state and the measured figures together. */
export function buildReport(sources: ReportSources): RunReport {
  const [first] = sources.records;
  const plan = first?.kind === 'run-started' ? first.plan : sources.state.plan;
  return { ...buildReportBody(sources), plan: planFingerprint(plan) };
}

/** Markdown and HTML are for a ticket or a browser. With 30,000 steps, a page would have 37 MB. */
const stepsInFile = 1000;

/**
 * The answer and what to do, then the facts, then the reference. A short document has only what weights.ts asks for, and leaves
 * the way on after a stop to the last lines of the terminal.
 */
export function reportDocument(
  report: RunReport,
  extent: 'short' | 'full' = 'full',
  maxSteps: number = stepsInFile,
): Document {
  const topics = reportTopics(report);
  const isFull = extent === 'full';
  const has = (part: keyof typeof isInShortReport): boolean =>
    isFull || isInShortReport[part](report, topics);
  const document: Document = {
    title: reportHeadline(report),
    blocks: [
      ...(report.simulation === null ? [] : [paragraph(span('warn', simulationWords(report.simulation)))]),
      ...(report.simulation === null && report.purpose === 'rehearsal' && report.status === 'stopped'
        ? [paragraph('Only test servers on this machine ran. No cluster was touched.')]
        : []),
      { kind: 'facts', facts: isFull || !canGoOn(report) ? reportFacts(report) : summaryOf(topics) },
      ...toDoBlocks(report),
    ],
    sections: [
      ...(isFull ? failureSection(report) : []),
      ...toDoSections(report),
      ...lostWritesSection(report),
      ...recoverySections(report, extent),
      ...(report.restore === undefined ? [] : restoreSections(report, report.restore, extent)),
      ...(has('values') ? effectsSection(report) : []),
      ...(has('hosts') && report.restore === undefined ? hostsSection(report) : []),
      // The write probe of a recovery starts with the servers, so it has not measured the outage. A restore has none.
      ...(hasSteps(report) ? availabilitySection(report) : []),
      ...section(
        'Injected faults',
        list((report.simulation?.injected ?? []).map((line) => span('code', line))),
      ),
      ...backupSection(report, has('backup'), extent),
      ...(isFull ? [...usualFactsSection(report, topics), ...referenceSections(report, maxSteps)] : []),
    ],
  };
  return withValuesAsCode(document, report.settings ?? []);
}

/** Whether the run waits for `resume` or `rollback`. */
function canGoOn({ status }: RunReport): boolean {
  return status === 'stopped' || status === 'paused' || status === 'interrupted';
}

/** `Restart 3 of 3 servers on lab: finished`. */
function reportHeadline(report: RunReport): string {
  const { purpose, change } = report;
  return purpose === 'apply'
    ? `${reportTitle(report)}: ${outcomeWords(report)}`
    : `${capital(purpose)} ${outcomeWords(report)}: ${change}`;
}

function hasSteps({ recovery, restore }: RunReport): boolean {
  return recovery === undefined && restore === undefined;
}

function usualFactsSection(report: RunReport, topics: readonly ReportTopic[]): readonly Section[] {
  const rows = usualFactsOf(topics).map(([label, text], index, all) => [
    all[index - 1]?.[0] === label ? '' : label,
    text,
  ]);
  return section('Further facts', table(['about', 'fact'], rows), paragraph(span('dim', aboutRun(report))));
}

function referenceSections(report: RunReport, maxSteps: number): readonly Section[] {
  return reference(
    ...(hasSteps(report) ? stagesSection(report) : []),
    ...stepsSection(report, maxSteps),
    ...tasksSection(report),
    ...eventsSection(report),
    ...configurationSection(report),
    ...serverListSection(report),
  );
}

/** The report for a terminal, in pieces of whole lines. The way on comes last. */
export function* reportText(...args: Parameters<typeof reportTextAboveEnd>): Generator<string> {
  const [report, palette, columns = textColumns, extent = 'short'] = args;
  yield* reportTextAboveEnd(...args);
  const wrap: Wrap = (text, rest, first) => wrapped(text, rest, first, columns);
  const { run, failure, canRollBack = true } = report;
  if (failure !== null) yield `\n${joinLines(failureLines(failure, palette, openRunIn(report), wrap))}\n`;
  else if (extent === 'short' && canGoOn(report)) {
    const lines = commandLines(nextCommands({}, { run, canRollBack }), '  ', wrap);
    yield `\n${joinLines([`The run is ${report.status}.`, ...lines])}\n`;
  }
}

/** For the process of a run, which says by itself why it ends and what leads on. */
export function* reportTextAboveEnd(
  report: RunReport,
  palette: Palette,
  columns?: number,
  extent: 'short' | 'full' = 'short',
): Generator<string> {
  const { sections = [], ...document } = reportDocument(report, extent, Infinity);
  const above = sections.filter(({ picture }) => picture !== 'failure');
  yield* documentPieces({ ...document, sections: above }, palette, columns, extent);
  if (extent === 'full') return;
  const undo = undoCommand(report);
  if (undo !== null) yield `The way back to the former data: ${undo}\n`;
  yield `${restWords(report)}: ${spell({ kind: 'show', run: report.run })} --details\n`;
}

/** What only the full report has. It names the part that a reader will look for. */
function restWords({ status, purpose, recovery, tasks }: RunReport): string {
  if (status !== 'finished' || purpose !== 'apply' || recovery !== undefined) return 'Everything else';
  return serverListLines(tasks).length > 0 ? 'The server list, and everything else' : 'Everything else';
}

/** The whole report as Markdown, ending in a line break. */
export function reportMarkdown(report: RunReport): string {
  return documentMarkdown(reportDocument(report));
}

/** `Replace 5 of 5 masters on west-1`. The cluster of a rehearsal is gone. */
export function reportTitle({ change, purpose, cluster }: RunReport): string {
  return purpose === 'apply' ? `${capital(change)} on ${cluster}` : `${capital(purpose)}: ${change}`;
}

function simulationWords({ seed }: NonNullable<RunReport['simulation']>): string {
  return `Simulated with seed ${seed}: no ZooKeeper ran, and all figures follow from a model.`;
}

/** Which run it was, for what plan, and who started it. */
function aboutRun({ run, by, startedAt, zookeeper, program, commit }: RunReport): string {
  return `Run ${run}, started by ${by} at ${moment(startedAt)}, ZooKeeper ${zookeeper}, ${programWords(program, commit)}.`;
}

/** What to correct, and the commands that help. HTML has buttons and colours for it. */
function failureSection(report: RunReport): readonly Section[] {
  const { failure } = report;
  if (failure === null) return [];
  const commands = commandsAfterFailure(failure, openRunIn(report));
  const failed = section(
    span('bad', 'What to do now'),
    list(corrections(failure, openRunIn(report)).map(capital)),
    ...commandBlocks(commands),
    paragraph([span('strong', 'Expected'), `: ${failure.expected}`]),
    { kind: 'details', title: 'Seen', blocks: [list(seenLines(failure).map(hostText))] },
  );
  return pictured('failure', failed);
}
