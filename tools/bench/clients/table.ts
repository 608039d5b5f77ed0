// The figures of all runs as two tables: what the clients saw, and what the plan predicted.

import { duration } from '../../../src/model/duration.js';
import { timetable } from '../../../src/output/plan/timetable.js';
import { markdownTable } from '../../../src/output/text/document-markdown.js';
import { applicationGapsMs } from '../../../src/planner/client-impact.js';
import type { Plan } from '../../../src/planner/plan.js';
import type { SessionFigures } from '../../clients/session-figures.js';
import { median } from '../measure.js';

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
const withoutWritesMs = (runs: readonly MeasuredRun[]): number =>
  median(runs.map((run) => meanGapsMs(sessionsOf(run))));

/** Times are medians of the runs; expired sessions and lost writes are sums. */
export function tables(all: readonly MeasuredRun[]): string {
  const seen = [
    ['change', 'by', 'kazoo', 'Curator', 'ratio', 'longest gap', 'elections', 'expired', 'lost', 'duration'],
  ];
  const predicted = [['change', 'ensemble: plan', 'clients: plan', 'measured', 'duration: plan', 'measured']];
  for (const job of new Set(all.map((run) => run.job))) {
    const names = [...new Set(all.map(({ way }) => way))];
    const runsBy = (way: string) => all.filter((run) => run.job === job && run.way === way);
    const bestOtherMs = Math.min(
      ...names.filter((way) => !way.startsWith('succession')).map((way) => withoutWritesMs(runsBy(way))),
    );
    for (const way of names) {
      const runs = runsBy(way);
      const time = (read: (run: MeasuredRun) => number): string => duration(median(runs.map(read)));
      const sessions = runs.flatMap(sessionsOf);
      const expired = sessions.filter((session) => session.expired).length;
      const lost = sum(sessions.map((session) => (session.lost === 'unknown' ? NaN : session.lost)));
      seen.push([
        job,
        way,
        time(({ kazoo }) => meanGapsMs(kazoo)),
        time(({ curator }) => meanGapsMs(curator)),
        Number.isFinite(bestOtherMs) ? (withoutWritesMs(runs) / bestOtherMs).toFixed(2) : '',
        time((run) => Math.max(...sessionsOf(run).map(({ longestGapMs }) => longestGapMs))),
        String(median(runs.map(({ elections }) => elections))),
        String(expired + sum(runs.map(({ expiredInBackground }) => expiredInBackground))),
        Number.isNaN(lost) ? 'unknown' : String(lost),
        time(({ tookMs }) => tookMs),
      ]);
      // The tree grows with the writes of the clients, so the plans of later runs differ.
      const plans = runs.flatMap(({ plan }) => plan ?? []);
      if (plans.length > 0)
        predicted.push([
          job,
          duration(median(plans.map(({ expected }) => expected.unavailableMs))),
          duration(median(plans.map(applicationGapsMs))),
          duration(withoutWritesMs(runs)),
          duration(median(plans.map((plan) => timetable(plan, null).totalMs))),
          time(({ tookMs }) => tookMs),
        ]);
    }
  }
  return [...markdownTable(seen), '', ...markdownTable(predicted), ''].join('\n');
}
