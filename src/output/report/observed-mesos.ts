// What a run has observed of Mesos: the sum of its records, and the words for it.

import type { DependentTimes } from '../../engine/contract/dependent.js';
import type { JournalRecord } from '../../engine/journal/events.js';
import { duration } from '../../model/duration.js';
import { countWords } from '../../model/wording.js';
import { gapTime } from '../plan/time-wording.js';
import type { RunReport } from './report.js';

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

/** Sentences, each with a blank before it. Empty if the run has not observed Mesos. */
export function mesosWords({ mesos, expected, status }: RunReport): string {
  if (mesos === undefined) return '';
  const { leaderlessMs, unknownMs, watchedMs, belowQuorumMs = 0, leaderChanges = 0 } = mesos;
  const { withoutMesosLeaderMs: plannedMs } = expected;
  const planned = plannedMs === undefined ? '' : ` (the plan expected about ${gapTime(plannedMs)})`;
  const seen =
    leaderlessMs === 0
      ? `the run never saw Mesos without a leading master${planned}.`
      : `no Mesos master led for about ${duration(leaderlessMs)}${planned}.`;
  const unknown = `For ${leaderlessMs === 0 ? '' : 'another '}${duration(unknownMs)} it is not known whether one led`;
  if (watchedMs === undefined) {
    const steps = status === 'finished' ? 'During the steps' : 'During the finished steps';
    return ` ${steps}, ${seen}${unknownMs === 0 ? '' : ` ${unknown}: only the gates between the actions asked Mesos.`}`;
  }
  const quorum =
    belowQuorumMs === 0
      ? 'and was never seen with fewer replicas than its quorum'
      : `and ${duration(belowQuorumMs)} with fewer replicas than its quorum`;
  return [
    ` In ${duration(watchedMs)} of watching, ${seen}`,
    ` Mesos had ${countWords(leaderChanges, 'failover')}, ${quorum}.`,
    unknownMs < leastMs ? '' : ` ${unknown}: a master did not answer, or no process worked on the run.`,
  ].join('');
}
