// The report of a run, from its journal and the ledger of the write probe.

import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import { injectedFaultsIn } from '../../migrations/run-files.js';
import { readLedger } from '../../clients/write-probe/ledger.js';
import {
  type LedgerFigures,
  windowFigures,
  windowSamples,
} from '../../clients/write-probe/ledger-figures.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { type JournalFault, readJournal } from '../../engine/journal/read-journal.js';
import { isWorkedOn } from '../../engine/lock/process-lock.js';
import type { RunFolder } from '../../engine/journal/run-folder.js';
import { foldJournal } from '../../engine/journal/fold-journal.js';
import type { RunState } from '../../engine/journal/run-state.js';
import { buildReport } from '../../output/report/report-document.js';
import type { Measured } from '../../output/report/report-body.js';
import type { RunReport, WriteFigures } from '../../output/report/report.js';
import { noticeableGapMs } from '../../clients/write-probe/gaps.js';
import { badInput, type ProblemError } from '../problem.js';

/** The state of a run. Throws bad input when its journal is missing or damaged. */
export async function readRun(folder: RunFolder): Promise<RunState> {
  const state = foldJournal(await readRecords(folder.journal));
  if (state === null) throw noSuchRunError(folder.run);
  return state;
}

/** No records if the file is missing. Throws bad input when it is damaged, with `more` as its last lines. */
export async function readRecords(
  journal: string,
  ...more: readonly string[]
): Promise<readonly JournalRecord[]> {
  const reading = await readJournal(journal);
  if (reading.kind === 'damaged') throw damagedJournalError(journal, reading.fault, more);
  return reading.kind === 'read' ? reading.records : [];
}

export function noSuchRunError(run: string): ProblemError {
  return badInput(`There is no run ${run}.`, '  `succession runs` lists them.');
}

export function damagedJournalError(
  journal: string,
  { line, message, remedy }: JournalFault,
  more: readonly string[] = [],
): ProblemError {
  return badInput(`${journal}, line ${line}: ${message}`, `  ${remedy}`, ...more);
}

/** The report at this moment. */
export async function reportOfRun(folder: RunFolder, state: RunState): Promise<RunReport> {
  const records = (await readRecords(folder.journal)).slice(0, state.records);
  const measured = await measure(folder, state);
  const report = buildReport({ state, records, measured, injected: await injectedIn(folder, state) });
  // The journal does not show that its process was killed; the lock of the process does.
  return report.status === 'running' && !(await isWorkedOn(folder.path))
    ? { ...report, status: 'interrupted' }
    : report;
}

/** At most the pixels of a chart. Below half a second a few clients give only noise. */
function bucketsFor(spanMs: number): number {
  return Math.min(240, Math.max(10, Math.floor(spanMs / 500)));
}

async function measure({ ledger }: RunFolder, state: RunState): Promise<Measured> {
  if (!existsSync(ledger))
    return { total: { acknowledged: 0, longestGapMs: 0, unavailableMs: 0 }, stages: new Map() };
  const stages = state.stages.map(
    ({ number, startedAt, endedAt }) =>
      [number, windowFigures({ fromMs: startedAt, toMs: endedAt ?? state.lastAt })] as const,
  );
  // The ledger has only this run. No limits, so that a clock that was set back loses no write.
  const total = windowFigures({ fromMs: 0, toMs: Number.POSITIVE_INFINITY });
  const window = { fromMs: state.startedAt, toMs: Math.max(state.lastAt, state.startedAt + 1) };
  const samples = windowSamples(window, bucketsFor(window.toMs - window.fromMs));
  const readers = [total, samples, ...stages.map(([, figures]) => figures)];
  for await (const entry of readLedger(ledger)) for (const reader of readers) reader.add(entry);
  return {
    total: reportedFigures(total.read()),
    stages: new Map(stages.map(([number, figures]) => [number, reportedFigures(figures.read())])),
    samples: { fromMs: window.fromMs, ...samples.read() },
  };
}

/** Without the periods that nobody notices. */
export function reportedFigures({
  acknowledged,
  longestGapMs,
  unavailableMs,
  cutOffMs,
  absentMs,
}: Omit<LedgerFigures, 'unknown' | 'readsMissing'>): WriteFigures {
  return {
    acknowledged,
    longestGapMs,
    unavailableMs,
    ...(cutOffMs > noticeableGapMs && { cutOffMs }),
    ...(absentMs > noticeableGapMs && { absentMs }),
  };
}

/** The injected faults of a simulation; empty for a real run. */
async function injectedIn(folder: RunFolder, state: RunState): Promise<readonly string[]> {
  if (state.simulation === null) return [];
  const text = await readFile(folder.faults, 'utf8').catch(() => null);
  if (text === null) return injectedFaultsIn(await readFile(folder.events, 'utf8').catch(() => ''));
  return text.split('\n').filter((line) => line !== '');
}

/**
 * Keeps the report of a finished run for later plans, which use its durations. Without it they lose only an
 * estimate.
 */
export async function keepReport(folder: RunFolder, report: RunReport): Promise<void> {
  if (report.status !== 'finished') return;
  await writeFile(folder.report, `${JSON.stringify(report)}\n`).catch(() => undefined);
}
