// The table of docs/benchmarks.md, one row at a time.

import { duration } from '../../../src/model/duration.js';
import type { DownTime } from './down-times.js';
import type { JobName, MesosLeader } from './jobs.js';
import type { Outcome } from './workplace.js';
import { median } from '../rounds.js';

/** The measurements of one run. */
export interface JobFigures {
  readonly acknowledged: number;
  readonly lost: number;
  readonly longestGapMs: number;
  readonly withoutWritesMs: number;
  readonly withoutMesosMs: number;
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
