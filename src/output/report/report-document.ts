// The report of a run as a document. Text, Markdown and HTML are views of it.

import { capital, moment } from '../../model/wording.js';
import { planFingerprint } from '../plan/fingerprint.js';
import { programWords, seenLines } from '../../engine/journal/event-wording.js';
import { commandBlocks, commandsAfterFailure, corrections, openRunIn } from '../status/failure-text.js';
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
} from '../text/document.js';
import { hostText, withValuesAsCode } from '../text/exact-text.js';
import type { Palette } from '../text/palette.js';
import { buildReportBody, type ReportSources } from './report-body.js';
import { reportFacts } from './report-facts.js';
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
import { backupSection } from './backup-section.js';
import { serverListSection } from './server-list-values.js';
import { recoverySections } from '../recovery/recovery-report.js';
import { connectionStringSection } from './client-facts.js';
import { operatorSection } from './paused-operator.js';
import { restoreSections } from '../restore/restore-report.js';

/** Puts the journal, its state and the measured figures together. */
export function buildReport(sources: ReportSources): RunReport {
  const [first] = sources.records;
  const plan = first?.kind === 'run-started' ? first.plan : sources.state.plan;
  return { ...buildReportBody(sources), plan: planFingerprint(plan) };
}

/** Markdown and HTML are for a ticket or a browser. With 30,000 steps, a page would have 37 MB. */
const stepsInFile = 1000;

/** First what every reader needs, then the reference. A short document has none: in a long run it takes seconds. */
export function reportDocument(
  report: RunReport,
  extent: 'short' | 'full' = 'full',
  maxSteps: number = stepsInFile,
): Document {
  const { purpose, status, change } = report;
  const document: Document = {
    title:
      purpose === 'apply' ? `${reportTitle(report)}: ${status}` : `${capital(purpose)} ${status}: ${change}`,
    blocks: [
      ...(report.simulation === null ? [] : [paragraph(span('warn', simulationWords(report.simulation)))]),
      { kind: 'facts', facts: reportFacts(report) },
      paragraph(span('dim', aboutRun(report))),
    ],
    sections: [
      ...failureSection(report),
      ...lostWritesSection(report),
      ...effectsSection(report),
      ...(report.restore === undefined
        ? hostsSection(report)
        : restoreSections(report, report.restore, extent)),
      ...recoverySections(report),
      // The write probe of a recovery starts with the servers, so it has not measured the outage. A restore has none.
      ...(hasSteps(report) ? availabilitySection(report) : []),
      ...section(
        'Injected faults',
        list((report.simulation?.injected ?? []).map((line) => span('code', line))),
      ),
      ...backupSection(report),
      ...(extent === 'full' ? referenceSections(report, maxSteps) : []),
      ...connectionStringSection(report),
      ...repairSection(report),
      ...operatorSection(report),
    ],
  };
  return withValuesAsCode(document, report.settings ?? []);
}

function hasSteps({ recovery, restore }: RunReport): boolean {
  return recovery === undefined && restore === undefined;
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

/** The report for a terminal, in pieces of whole lines. */
export function reportText(
  report: RunReport,
  palette: Palette,
  columns?: number,
  extent: 'short' | 'full' = 'short',
): Iterable<string> {
  return documentPieces(reportDocument(report, extent, Infinity), palette, columns, extent);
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

/** It comes last, where a terminal shows it when the run ends. */
function repairSection({ status, lost }: RunReport): readonly Section[] {
  const commands = status === 'finished' ? (lost?.commands ?? []) : [];
  return section(span('warn', 'Make the ensemble complete'), ...commandBlocks(commands));
}

/** What to correct, and the commands that help. HTML has buttons and colours for it. */
function failureSection(report: RunReport): readonly Section[] {
  const { failure } = report;
  if (failure === null) return [];
  const commands = commandsAfterFailure(failure, openRunIn(report));
  const failed = section(
    span('bad', 'What to do now'),
    list(corrections(failure).map(capital)),
    ...commandBlocks(commands),
    paragraph([span('strong', 'Expected'), `: ${failure.expected}`]),
    { kind: 'details', title: 'Seen', blocks: [list(seenLines(failure).map(hostText))] },
  );
  return pictured('failure', failed);
}
