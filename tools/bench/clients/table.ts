// The figures of all runs as two tables: what the clients saw, and the ratios.

import { duration } from '../../../src/model/duration.js';
import { timetable } from '../../../src/output/plan/timetable.js';
import { markdownTable } from '../../../src/output/text/document-markdown.js';
import { applicationGapsMs } from '../../../src/planner/client-impact.js';
import type { Plan } from '../../../src/planner/plan.js';
import type { SessionFigures } from '../../clients/session-figures.js';
import { median, ratioWithRange } from '../rounds.js';

/** One change, made in one way. */
export interface MeasuredRun {
  /** The size of the tree and the kind of the change. */
  readonly job: string;
  readonly way: string;
  readonly kazoo: readonly SessionFigures[];
  readonly curator: readonly SessionFigures[];
  readonly expiredInBackground: number;
  readonly elections: number;
  readonly tookMs: number;
  readonly plan: Plan | null;
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const sessionsOf = ({ kazoo, curator }: MeasuredRun): readonly SessionFigures[] => [...kazoo, ...curator];
const meanGapsMs = (sessions: readonly SessionFigures[]): number =>
  Math.round(sum(sessions.map(({ withoutWritesMs }) => withoutWritesMs)) / sessions.length);
const gapsMs = (run: MeasuredRun): number => meanGapsMs(sessionsOf(run));
const durationMs = ({ tookMs }: MeasuredRun): number => tookMs;

/** NaN if a session could not look its writes up. */
export function lostWrites(runs: readonly MeasuredRun[]): number {
  return sum(runs.flatMap(sessionsOf).map(({ lost }) => (lost === 'unknown' ? NaN : lost)));
}

/** A run without a change shows the gaps that the machine causes by itself. It lasts as long as the longest of these runs. */
export function idleMs(runs: readonly MeasuredRun[]): number {
  return Math.max(...runs.map(durationMs));
}

/** What the clients saw in these runs of one way. Times are medians; expired sessions and lost writes are sums. */
export function seenRow(runs: readonly MeasuredRun[]): readonly string[] {
  const time = (read: (run: MeasuredRun) => number): string => duration(median(runs.map(read)));
  const expired = runs.flatMap(sessionsOf).filter((session) => session.expired).length;
  return [
    runs[0]?.job ?? '',
    runs[0]?.way ?? '',
    time(gapsMs),
    time((run) => Math.max(...sessionsOf(run).map(({ longestGapMs }) => longestGapMs))),
    String(median(runs.map(({ elections }) => elections))),
    String(expired + sum(runs.map(({ expiredInBackground }) => expiredInBackground))),
    Number.isNaN(lostWrites(runs)) ? 'unknown' : String(lostWrites(runs)),
    time(durationMs),
  ];
}

function ratios(runs: readonly MeasuredRun[], byHand: readonly MeasuredRun[]): readonly string[] {
  const plans = runs.flatMap(({ plan }) => plan ?? []);
  return [
    ratioWithRange(runs.map(gapsMs), byHand.map(gapsMs)),
    ratioWithRange(runs.map(durationMs), byHand.map(durationMs)),
    ratioWithRange(runs.map(gapsMs), plans.map(applicationGapsMs)),
    ratioWithRange(
      runs.map(durationMs),
      plans.map((plan) => timetable(plan, null).totalMs),
    ),
  ];
}

/** `all`: in the order in which they ran. */
export function tables(all: readonly MeasuredRun[]): string {
  const seen: (readonly string[])[] = [
    ['change', 'by', 'without writes', 'longest gap', 'elections', 'expired', 'lost', 'duration'],
  ];
  const compared = [
    [
      'change',
      'by',
      'rounds',
      'without writes : by hand',
      'duration : by hand',
      'without writes : plan',
      'duration : plan',
    ],
  ];
  for (const job of new Set(all.map((run) => run.job))) {
    const ofJob = all.filter((run) => run.job === job);
    const byHand = ofJob.filter((run) => run.way === 'hand');
    for (const way of new Set(ofJob.map((run) => run.way))) {
      const runs = ofJob.filter((run) => run.way === way);
      seen.push(seenRow(runs));
      const cells = ratios(runs, byHand);
      if (way !== 'hand' && cells.some((cell) => cell !== ''))
        compared.push([job, way, `${runs.length}`, ...cells]);
    }
  }
  return [...markdownTable(seen), '', ...markdownTable(compared), ''].join('\n');
}
