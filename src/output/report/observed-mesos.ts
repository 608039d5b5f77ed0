// What a run has observed of Mesos: the sum of its records, and the words for it.

import type { DependentTimes } from '../../engine/contract/dependent.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { compact } from '../../model/compact.js';
import { duration } from '../../model/duration.js';
import { countWords } from '../../model/wording.js';
import { gapTime } from '../plan/time-wording.js';
import type { RunReport } from './report.js';
import { said, type ReportStatement } from './weights.js';

/** Null if the run has not observed Mesos. */
export function observedMesos(records: readonly JournalRecord[]): DependentTimes | null {
  const times = records.flatMap((record) => timesIn(record) ?? []);
  if (times.length === 0) return null;
  const sum = (field: keyof DependentTimes): number => times.reduce((all, one) => all + (one[field] ?? 0), 0);
  const leaderlessMs = sum('leaderlessMs');
  if (times.some(({ watchedMs }) => watchedMs !== undefined)) {
    const unknownMs = sum('unknownMs') + unwatchedMs(records);
    const [watchedMs, belowQuorumMs, leaderChanges] = [
      sum('watchedMs'),
      sum('belowQuorumMs'),
      sum('leaderChanges'),
    ];
    return { leaderlessMs, unknownMs, watchedMs, belowQuorumMs, leaderChanges };
  }
  // An earlier release has asked only during the steps, or not at all.
  const steps = records.filter((record) => record.kind === 'step-done');
  return {
    leaderlessMs,
    unknownMs: steps.reduce((all, { mesos, tookMs }) => all + (mesos?.unknownMs ?? tookMs), 0),
  };
}

function timesIn(record: JournalRecord): DependentTimes | undefined {
  return 'mesos' in record ? record.mesos : undefined;
}

/** The time from the last figures of each process, or else from its first stage, until the next process continued the run. */
function unwatchedMs(records: readonly JournalRecord[]): number {
  let [totalMs, openMs, lastAt] = [0, 0, 0];
  let hasBegun = false;
  for (const record of records) {
    const at = Date.parse(record.at);
    if (hasBegun) openMs += Math.max(0, at - lastAt - (record.clockSetMs ?? 0));
    lastAt = at;
    hasBegun ||= record.kind === 'stage-started';
    if (record.kind === 'run-resumed' || record.kind === 'rollback-started')
      [totalMs, openMs] = [totalMs + openMs, 0];
    if (timesIn(record) !== undefined) openMs = 0;
  }
  return totalMs;
}

/** Shorter times are the uncertainty of a sample. */
const leastMs = 1000;

/** Empty if the run has not observed Mesos. */
export function mesosStatements({ mesos, expected, status }: RunReport): readonly ReportStatement[] {
  if (mesos === undefined) return [];
  const { leaderlessMs, unknownMs, watchedMs, belowQuorumMs = 0, leaderChanges = 0 } = mesos;
  const { withoutMesosLeaderMs: plannedMs } = expected;
  const seen = compact([
    said(
      'time-without-mesos',
      leaderlessMs === 0
        ? 'The run never saw Mesos without a leading master.'
        : `No Mesos master led for about ${duration(leaderlessMs)}.`,
    ),
    plannedMs !== undefined &&
      said(
        leaderlessMs > plannedMs ? 'worse-than-planned' : 'as-planned',
        `The plan expected about ${gapTime(plannedMs)} without a leading master.`,
      ),
    unknownMs >= (watchedMs === undefined ? 1 : leastMs) &&
      said(
        'not-observed',
        `For ${leaderlessMs === 0 ? '' : 'another '}${duration(unknownMs)} it is not known whether one led.`,
      ),
  ]);
  if (watchedMs === undefined) {
    const steps = status === 'finished' ? 'steps' : 'finished steps';
    return [...seen, said('method', `Only the gates of the ${steps} asked Mesos.`)];
  }
  return compact([
    ...seen,
    said('method', `The run has watched Mesos for ${duration(watchedMs)}.`),
    unknownMs >= leastMs &&
      said(
        'caveat',
        'The leader is not known while a master does not answer, or no process works on the run.',
      ),
    said('figure', `Mesos had ${countWords(leaderChanges, 'failover')}.`),
    belowQuorumMs === 0
      ? said('as-planned', 'Mesos was never seen with fewer replicas than its quorum.')
      : said('warning', `Mesos had fewer replicas than its quorum for ${duration(belowQuorumMs)}.`),
  ]);
}
