// The table of docs/benchmarks.md, one row at a time.

import { duration } from '../../../src/model/duration.js';
import type { DownTime } from './down-times.js';
import { type JobName, type MesosLeader, type Way, ways } from './jobs.js';
import type { Outcome } from './workplace.js';
import { median, ratioWithRange } from '../rounds.js';

/** The measurements of one run. */
export interface JobFigures {
  readonly acknowledged: number;
  readonly lost: number;
  readonly longestGapMs: number;
  readonly withoutWritesMs: number;
  readonly withoutMesosMs: number;
  /** The longest time in which no new task started. */
  readonly longestTaskGapMs: number;
  readonly registry: { readonly acknowledged: number; readonly lost: number; readonly longestGapMs: number };
  /** How long ZooKeeper was down in each upgrade of a master. */
  readonly downTimes: readonly DownTime[];
  readonly tookMs: number;
}

const columns = [
  'job',
  'Mesos leader',
  'by',
  'writes',
  'lost',
  'longest gap',
  'without writes',
  'without a Mesos leader',
  'longest without a new task',
  'registry writes lost',
  'ZooKeeper down',
  'until it serves',
  'duration',
];

const line = (cells: readonly (string | number)[]): string => `| ${cells.join(' | ')} |\n`;

export const tableHead: string = line(columns) + line(columns.map(() => '---'));

export function tableRow(
  job: JobName,
  mesosLeader: MesosLeader,
  figures: JobFigures,
  outcome: Outcome,
): string {
  const { downTimes, registry } = figures;
  const notes = notesOf(outcome);
  return line([
    `\`${job}\``,
    mesosLeader,
    outcome.way === 'runbook' ? 'runbook' : '`succession`',
    figures.acknowledged,
    figures.lost,
    duration(figures.longestGapMs),
    duration(figures.withoutWritesMs) + notes.withoutWrites,
    duration(figures.withoutMesosMs) + notes.withoutMesos,
    duration(figures.longestTaskGapMs),
    `${registry.lost} of ${registry.acknowledged}`,
    medianAndMaximum(downTimes.map(({ closedMs }) => closedMs)),
    medianAndMaximum(downTimes.map(({ notServingMs }) => notServingMs)),
    duration(figures.tookMs) + notes.took,
  ]);
}

function medianAndMaximum(timesMs: readonly number[]): string {
  return timesMs.length === 0
    ? '–'
    : `${duration(median(timesMs))}, at most ${duration(Math.max(...timesMs))}`;
}

/** What stands in parentheses after a measured figure. */
function notesOf(outcome: Outcome): Readonly<Record<'withoutWrites' | 'withoutMesos' | 'took', string>> {
  if (outcome.way === 'runbook') {
    const took = outcome.waitsGivenUp === 0 ? '' : ` (waits given up: ${outcome.waitsGivenUp})`;
    return { withoutWrites: '', withoutMesos: '', took };
  }
  const { expected } = outcome;
  return {
    withoutWrites: planned(expected.unavailableMs),
    withoutMesos: planned(expected.withoutMesosLeaderMs),
    took: planned(outcome.expectedMs),
  };
}

function planned(ms: number | undefined): string {
  return ms === undefined ? '' : ` (plan: ${duration(ms)})`;
}

/** The line below the table for one job. `gapsMs`: the longest time without a new task in each round; null if the run failed. */
export function ratioLine(
  job: JobName,
  mesosLeader: MesosLeader,
  gapsMs: (way: Way) => readonly (number | null)[],
): string {
  const isComplete = ways.every((way) => !gapsMs(way).includes(null));
  const measured = (way: Way): readonly number[] => gapsMs(way).filter((ms) => ms !== null);
  const ratio = isComplete
    ? ratioWithRange(measured('succession'), measured('runbook'))
    : 'unknown, because a run has not finished';
  return `\n${job}, Mesos leader ${mesosLeader}: longest time without a new task, succession / runbook: ${ratio}\n`;
}
